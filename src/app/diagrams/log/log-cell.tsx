import type { Words } from '../../../i18n/en/words.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import type { Entry } from '../../../core/raft/node.js';
import { isServerRunning, type RaftServer } from '../../../core/server/raft-server.js';
import { useApp, useWords } from '../../ui/app-context.js';
import { buttonPressProps } from '../space-time/button-press-props.js';
import { termColorClass } from '../../ui/formatting.js';
import { textWidthInChars } from '../../ui/text-width.js';
import type { EntryAppearance } from './entry-appearance.js';
import { loadCauses } from '../../features/causes/lazy.js';

export type CellState = keyof Words['log']['states'];

/** The room in a cell. */
export interface CellSpace {
  readonly widthEm: number;
  readonly isTall: boolean;
}

interface Props {
  readonly node: string;
  readonly entry: Entry;
  readonly index: number;
  readonly state: CellState;
  readonly room: CellSpace;
  readonly appearance?: EntryAppearance | undefined;
}

export function logCellState(server: RaftServer, index: number): CellState {
  if (server.status === 'down') return 'kept';
  if (!isServerRunning(server)) return 'seen';
  return index <= server.node.commitIndex ? 'committed' : 'stored';
}

/* In em: a character of the smallest text, and the narrowest cell of each form. */
const CHAR_EM = 0.5;
const MIN_WIDTH_EM = { beside: 4.25, above: 2, term: 1.6 } as const;

/** The CSS class for a cell's form: the request beside the term, above it, the term alone, or only its number. */
export function cellLayoutClassOf(text: string, { widthEm, isTall }: CellSpace): string {
  const textEm = textWidthInChars(text) * CHAR_EM;
  if (widthEm >= MIN_WIDTH_EM.beside) return isTall && textEm + 2.6 > widthEm ? 'above' : 'beside';
  if (isTall && widthEm >= Math.max(MIN_WIDTH_EM.above, textEm + 0.4)) return 'above';
  if (textEm + 1.9 <= widthEm) return 'beside small-text';
  return widthEm >= MIN_WIDTH_EM.term ? 'term-only' : 'term-only number-only';
}

/** An entry in a log. Pressing it highlights its causes. */
export function LogCell({ node, entry, index, state, room, appearance }: Props) {
  const words = useWords();
  const { raftarium } = useApp();
  const text = appearance?.text ?? shortCommand(entry.command);
  const label = words.log.cell(
    index,
    appearance?.description ?? entry.command,
    entry.term,
    words.log.states[state],
  );
  const pressProps = buttonPressProps(() => {
    void loadCauses().then(({ explainEntry }) => explainEntry(raftarium, node, index));
  });
  return (
    <span
      className={`cell ${state} ${termColorClass(entry.term)} ${cellLayoutClassOf(text, room)} ${appearance?.className ?? ''}`}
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
        <>
          <code>{text}</code>
          <small>
            <i>t</i>
            {entry.term}
          </small>
        </>
      )}
    </span>
  );
}
