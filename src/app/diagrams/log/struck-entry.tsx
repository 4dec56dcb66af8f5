import { shownEntryOf } from '../../../core/history/placeholder-command.js';
import { useInitialDisks } from '../../ui/use-shown-values.js';
import { useWords } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import type { PlacedStruckOutEntry } from './struck-layout.js';

interface Props extends PlacedStruckOutEntry {
  /** True while this deletion is being animated. It is false during later animations in the same row. */
  readonly isMoving: boolean;
}

/** A deleted entry: crossed out in its slot, then pushed aside by the entry that replaces it. */
export function StruckOutEntry({ index, entry, box, form, text, taken, isMoving }: Props) {
  const words = useWords().log;
  const phase = isMoving ? 'phase' : '';
  const label = words.cell(
    index,
    shownEntryOf(entry, index, useInitialDisks()).command,
    entry.term,
    words.deleted,
  );
  return (
    <div
      className={`struck ${form} ${phase}`}
      style={{ ...box, '--taken': `${taken}px` }}
      role="img"
      aria-label={label}
      title={label}
    >
      <div className={`log-entry ${termColorClass(entry.term)}`}>
        <code>{text}</code>
        <svg className={`strike-line ${phase}`}>
          <line x1="4%" y1="88%" x2="96%" y2="12%" />
        </svg>
      </div>
      {form === 'marked' && (
        <svg className="replaced-corner" viewBox="0 0 10 10">
          <path d="M0,0H10L0,10Z" />
        </svg>
      )}
    </div>
  );
}
