import { isAside } from './detour.js';
import type { Here } from './run-cursor.js';
import { lessonToolOf, type Tool } from './state.js';

/** Null clears the tool. A lesson is suspended while another tool is active, and resumes afterwards. */
export function hold({ store: { getState, setState: set } }: Here, tool: Tool | null): void {
  const { tool: held, beneath } = getState();
  const over = lessonToolOf(held);
  if (over === undefined || tool?.name === 'lesson') set({ tool });
  else if (tool !== null) {
    const { stopAt, command } = over;
    set({ tool: { stopAt, command, ...tool, over } });
  } else set({ tool: over, ...(beneath === 'tool' && { tab: 'subject', beneath: 'subject' }) });
}

/**
 * Lets the active tool handle play or a step, and returns whether it did. If it did not, a tool that hides a lesson's
 * step or a lecture's headline is cleared, and the lesson gets its chance.
 */
export function offer(here: Here, handles: (tool: Tool) => boolean | undefined): boolean {
  const state = { ...here.store.getState(), branch: here.branch };
  const { tool, presenting } = state;
  if (tool === null) return false;
  if (handles(tool) === true) return true;
  const coversStep =
    tool.name !== 'lesson' && tool.over !== undefined && tool.name !== 'predict' && !isAside(state);
  const coversHeadline = presenting && (tool.name === 'cut' || tool.name === 'partition');
  if (!coversStep && !coversHeadline) return false;
  hold(here, null);
  return offer(here, handles);
}
