import { useEffect } from 'react';
import { hintWords } from '../../../i18n/catalogs/hints.js';
import { plannedGroupsOf, type Tool } from '../../store/state.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { useFaultWords } from './words.js';

/** Explains what a press in the diagram does with the cut or partition tool, and offers to end the tool. */
export function ToolCard() {
  const words = useFaultWords().tool;
  const { raftarium } = useApp();
  const hints = useWordsOf(hintWords);
  const tool = useSlice((state) => state.tool);
  const name = tool?.name;
  useEffect(() => goToStage(name), [name]);
  if (tool?.name !== 'cut' && tool?.name !== 'partition') return null;
  const groups = plannedGroupsOf(tool);
  if (groups === undefined) {
    return (
      <Said title={words[tool.name]} isAloud>
        <button type="button" onClick={() => raftarium.hold(null)}>
          {words.done}
        </button>
      </Said>
    );
  }
  return (
    <Said title={words[tool.name]} isAloud>
      <b aria-hidden={groups.length > 1}>
        {groups.length < 2 ? words.oneGroup : words.groups(groups)}
      </b>
      {groups.length > 1 && <span className="in-words">{hints.groups(groups, words.split)}</span>}{' '}
      <button
        type="button"
        className="primary"
        disabled={groups.length < 2}
        onClick={() => {
          raftarium.hold(null);
          raftarium.dispatch({ do: 'partition', groups });
        }}
      >
        {words.split}
      </button>{' '}
      <button type="button" onClick={() => raftarium.hold(null)}>
        {words.cancel}
      </button>
    </Said>
  );
}

/** Brings a keyboard user to the first element that the tool can be used on. */
function goToStage(tool: Tool['name'] | undefined): void {
  if (document.activeElement?.matches(':focus-visible, body') !== true) return;
  const first = tool === 'cut' ? '.pressable-link[tabindex="0"]' : '.node > [data-node]';
  document.querySelector<SVGElement>(first)?.focus();
}
