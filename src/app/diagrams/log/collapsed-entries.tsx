import type { Log } from '../../../core/raft/log.js';
import { useWords } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import { buttonPressProps } from '../../ui/button-press-props.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import type { CellState } from './log-cell.js';
import type { IndexRange } from './log-columns.js';

interface Props extends IndexRange {
  readonly node: string;
  readonly log: Log;
  /** The state of the last entry, so that the range looks committed only if all of its entries are. */
  readonly state: CellState;
  /** True if the log ends before the fold's column does. */
  readonly endsEarly: boolean;
  readonly widthEm: number;
  readonly onOpen: ((index: number) => void) | undefined;
}

/** Renders collapsed entries as one box. It is grey if they are from several terms. */
export function CollapsedEntries({
  node,
  log,
  from,
  to,
  state,
  endsEarly,
  widthEm,
  onOpen,
}: Props) {
  const words = useWords().log;
  const [first, last] = [log.at(from).term, log.at(to).term];
  const count = to - from + 1;
  const terms = first === last ? `t${last}` : `t${first}–${last}`;
  // A count always has its noun, because a number alone would read as a term.
  const texts = endsEarly
    ? [words.endsAt(to), words.endsAtShort(to)]
    : [...(first < 0 ? [] : [`${words.folded(count)}, ${terms}`]), words.folded(count), '···'];
  const label = words.fold(from, to);
  return (
    <span
      className={`cell fold ${state} ${termColorClass(first === last ? last : 0)}`}
      role="button"
      tabIndex={-1}
      aria-label={words.cellOf(node, label)}
      title={label}
      {...buttonPressProps(() => onOpen?.(from))}
    >
      <small>
        {texts.find((text) => textWidth(text, SMALL_TEXT_EM, 'bold') + 0.6 <= widthEm) ??
          texts.at(-1)}
      </small>
    </span>
  );
}
