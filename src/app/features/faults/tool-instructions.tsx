import { useEffect } from 'react';
import { announcementWords } from '../../../i18n/catalogs/announcements.js';
import { plannedGroupsOf, type Tool } from '../../store/app-state.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { useFaultWords } from './words.js';

/** Explains what a press in the diagram does with the cut or partition tool, and offers to end the tool. */
export function FaultToolInstructions() {
  const words = useFaultWords().tool;
  const { raftarium } = useApp();
  const hints = useCatalogWords(announcementWords);
  const tool = useAppState((state) => state.tool);
  const name = tool?.name;
  useEffect(() => focusFirstTarget(name), [name]);
  if (tool?.name !== 'cut' && tool?.name !== 'partition') return null;
  const groups = plannedGroupsOf(tool);
  if (groups === undefined) {
    return (
      <HeadlineText title={words[tool.name]} isAnnounced>
        <button type="button" onClick={() => raftarium.setTool(null)}>
          {words.done}
        </button>
      </HeadlineText>
    );
  }
  return (
    <HeadlineText title={words[tool.name]} isAnnounced>
      <b aria-hidden={groups.length > 1}>
        {groups.length < 2 ? words.oneGroup : words.groups(groups)}
      </b>
      {groups.length > 1 && <span className="in-words">{hints.groups(groups, words.split)}</span>}{' '}
      <button
        type="button"
        className="primary"
        disabled={groups.length < 2}
        onClick={() => {
          raftarium.setTool(null);
          raftarium.dispatch({ do: 'partition', groups });
        }}
      >
        {words.split}
      </button>{' '}
      <button type="button" onClick={() => raftarium.setTool(null)}>
        {words.cancel}
      </button>
    </HeadlineText>
  );
}

/** Brings a keyboard user to the first element that the tool can be used on. */
function focusFirstTarget(tool: Tool['name'] | undefined): void {
  if (document.activeElement?.matches(':focus-visible, body') !== true) return;
  const selector = tool === 'cut' ? '.pressable-link[tabindex="0"]' : '.node > [data-node]';
  document.querySelector<SVGElement>(selector)?.focus();
}
