import { isAside } from './detour.js';
import type { Here } from './run-cursor.js';
import { lessonToolOf, type Tool } from './state.js';

/** Takes a tool, or puts it away with null. A lesson stays beneath any other tool, and returns afterwards. */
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
 * Offers play or a step to the tool, and returns whether it was handled. Otherwise, a tool that covers a lesson's step
 * or a lecture's headline is put away first.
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
