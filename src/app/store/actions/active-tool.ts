import { isOnDetour } from '../modes/detour.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { byHandToolOf, lessonToolOf, predictionStateOf, type Tool } from '../state/app-state.js';

/**
 * Activates a tool, or clears it if `requested` is null. A lesson is suspended while another tool is active, and resumes
 * afterwards.
 */
export function setActiveTool(
  { store: { getState, setState: set } }: PlayheadController,
  requested: Tool | null,
): void {
  const { tool: current, playing } = getState();
  const tool = playing ? requested : keepByHand(current, requested);
  // Clear the selection that a Predict question made. Otherwise, the selected element's action menu would open.
  if (predictionStateOf(current)?.pending?.answer === null) set({ selection: null });
  const baseTool = lessonToolOf(current);
  if (baseTool === undefined || tool?.name === 'lesson') set({ tool });
  else if (tool !== null) {
    const { stopAt, onCommand } = baseTool;
    set({ tool: { stopAt, onCommand, ...tool, suspendedLesson: baseTool } });
  } else set({ tool: baseTool });
}

/** Returns the tool to activate. By hand is suspended while a partition or a membership change is planned. */
function keepByHand(current: Tool | null, requested: Tool | null): Tool | null {
  const byHand = byHandToolOf(current);
  if (byHand === undefined) return requested;
  if (requested === null) return current === byHand ? null : byHand;
  const isPlan = requested.name === 'partition' || requested.name === 'members';
  return isPlan ? { ...requested, suspendedByHand: byHand } : requested;
}

/**
 * Offers a Play or Step press to the active tool, and returns whether the press was handled. If the tool declines and
 * is hiding a lesson's step or a class's headline, the tool is closed. The press is then offered to the lesson.
 */
export function delegateToTool(
  controller: PlayheadController,
  handles: (tool: Tool) => boolean | undefined,
): boolean {
  const state = { ...controller.store.getState(), branch: controller.branch };
  const { tool, presenting } = state;
  if (tool === null) return false;
  if (handles(tool) === true) return true;
  const coversStep =
    tool.name !== 'lesson' &&
    tool.suspendedLesson !== undefined &&
    tool.name !== 'predict' &&
    !isOnDetour(state);
  const coversHeadline = presenting && tool.name === 'partition';
  if (!coversStep && !coversHeadline) return false;
  setActiveTool(controller, null);
  return delegateToTool(controller, handles);
}
