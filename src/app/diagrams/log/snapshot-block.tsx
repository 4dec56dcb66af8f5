import { Archive } from 'lucide-react';
import type { Log } from '../../../core/raft/log.js';
import { stateInSnapshot } from '../../../core/server/state-machine-state.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { useShownValues } from '../../ui/use-shown-values.js';
import { useWords } from '../../ui/app-context.js';
import { termColorClass } from '../../ui/formatting.js';
import { useLogEm } from './use-log-em.js';
import { buttonPressProps } from '../../ui/button-press-props.js';

interface Props {
  readonly log: Log;
  /** The right edge of an index's column, in px. */
  readonly x: (index: number) => number;
  readonly press?: { readonly label: string; readonly action: () => void };
}

/** The minimum width of the block for each part of its label, in em. */
const MIN_WIDTH_EM = { name: 4.7, term: 6.8, range: 11 } as const;
/** The width of the icon with the block's padding, and the gap before the values, in em. */
const [ICON_WIDTH_EM, GAP_EM] = [2.3, 0.4];
/** No block is wide enough for this many values. */
const TOO_MANY_VALUES = 200;

/** Draws a snapshot as a book-shaped block, as wide as the entries that it replaces. Its values get room first, if all of them fit. */
export function SnapshotBlock({ log: { snapshot, start }, x, press }: Props) {
  const words = useWords().logAnnotations;
  const blockEm = x(start) / useLogEm();
  const values = useShownValues(stateInSnapshot(snapshot).machine)
    .slice(0, TOO_MANY_VALUES)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
  if (snapshot === null) return null;
  const valuesEm = textWidth(values, SMALL_TEXT_EM, 'mono') + GAP_EM;
  const showsValues = values !== '' && valuesEm + ICON_WIDTH_EM <= blockEm;
  const widthEm = blockEm - (showsValues ? valuesEm : 0);
  const button = press && {
    role: 'button',
    tabIndex: -1,
    'aria-label': press.label,
    title: press.label,
    ...buttonPressProps(press.action),
  };
  return (
    <span style={{ left: 0, width: x(start) }}>
      <span
        className={`cell snapshot committed ${termColorClass(snapshot.lastIncludedTerm)}`}
        {...button}
      >
        {widthEm >= MIN_WIDTH_EM.name ? <b>{words.snapshot}</b> : <Archive size="1.1em" />}
        {widthEm >= MIN_WIDTH_EM.range && start > 1 && <span>1–{start}</span>}
        {showsValues && <code>{values}</code>}
        {widthEm >= MIN_WIDTH_EM.term && <small>t{snapshot.lastIncludedTerm}</small>}
      </span>
    </span>
  );
}
