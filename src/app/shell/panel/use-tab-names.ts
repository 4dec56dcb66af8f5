import type { PanelTab } from '../../store/state/app-state.js';
import { useActivePanelToolName, useWords } from '../../ui/app-context.js';

/** Returns the names of the panel's tabs. A tool such as By hand takes the place of Story until it is closed. */
export function useTabNames(): Readonly<Record<PanelTab, string>> {
  const { tabs, modes } = useWords();
  const tool = useActivePanelToolName();
  return tool === null ? tabs : { ...tabs, story: tool === 'members' ? tabs.members : modes[tool] };
}
