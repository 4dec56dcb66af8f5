import type { Words } from '../../../i18n/en/words.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { shownEntryOf } from '../../../core/history/placeholder-command.js';
import type { Entry } from '../../../core/raft/node.js';
import { isServerRunning, type RaftServer } from '../../../core/server/raft-server.js';
import { partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { buttonPressProps } from '../../ui/button-press-props.js';
import { termColorClass } from '../../ui/formatting.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import type { LogColumns } from './log-columns.js';
import { layOutCellInColumn, type CellLayout, type CellSpace } from './cell-layout.js';
import type { EntryAppearance } from './entry-appearance.js';
import { useDiagramLayers } from '../diagram-layers.js';
import { useInitialDisks } from '../../ui/use-shown-values.js';

export type CellState = keyof Words['log']['states'];

interface Props {
  readonly node: string;
  readonly entry: Entry;
  readonly index: number;
  readonly state: CellState;
  readonly room: CellSpace;
  readonly columns: LogColumns;
  readonly appearance?: EntryAppearance | undefined;
}

export function logCellState(server: RaftServer, index: number): CellState {
  if (server.status === 'down') return 'kept';
  if (!isServerRunning(server)) return 'seen';
  return index <= server.node.commitIndex ? 'committed' : 'stored';
}

/** Renders the command and the term inside a cell. */
export function CellText({ lines, term }: Pick<CellLayout, 'lines'> & Pick<Entry, 'term'>): Markup {
  const [first, second] = lines;
  return (
    <>
      <code className={second === undefined ? undefined : 'first-line'}>{first}</code>
      {second !== undefined && <code>{second}</code>}
      <small>
        <i>t</i>
        {term}
      </small>
    </>
  );
}

/** An entry in a log. Pressing it highlights its causes, unless the active tool handles the press. */
export function LogCell({ node, entry, index, state, room, columns, appearance }: Props) {
  const words = useWords();
  const { raftarium } = useApp();
  const { loadCauses } = useDiagramLayers();
  const { command } = shownEntryOf(entry, index, useInitialDisks());
  const text = appearance?.text ?? shortCommand(command);
  const { className, lines } = layOutCellInColumn(text, entry.term, index, room, columns);
  const hidesCommit = useAppState((app) => partsHiddenByLesson(app).includes('commit'));
  const states = hidesCommit ? { ...words.log.states, ...words.log.looks } : words.log.states;
  const label = words.log.cell(
    index,
    appearance?.description ?? command,
    entry.term,
    states[state],
  );
  const pressProps = buttonPressProps(() => {
    if (raftarium.store.getState().tool?.onEntryPress?.(node, index)) return;
    void loadCauses().then(({ explainEntry }) => explainEntry(raftarium, node, index));
  });
  return (
    <span
      className={`cell ${state} ${termColorClass(entry.term)} ${className} ${appearance?.className ?? ''}`}
      role="button"
      tabIndex={-1}
      aria-label={words.log.cellOf(node, label)}
      title={label}
      {...pressProps}
    >
      {entry.term < 0 ? (
        // Only the position of this entry is known.
        <b>?</b>
      ) : (
        <CellText lines={lines} term={entry.term} />
      )}
    </span>
  );
}
