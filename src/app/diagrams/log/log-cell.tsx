import { range } from 'd3';
import type { Words } from '../../../i18n/en/words.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { placeholderCommandFor } from '../../../core/history/placeholder-command.js';
import type { Entry } from '../../../core/raft/node.js';
import { isServerRunning, type RaftServer } from '../../../core/server/raft-server.js';
import { useApp, useWords } from '../../ui/app-context.js';
import { buttonPressProps } from '../../ui/button-press-props.js';
import { termColorClass } from '../../ui/formatting.js';
import { shortenCommand } from '../../ui/shorten-command.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import type { EntryAppearance } from './entry-appearance.js';
import { CELL_WIDTH_EM } from './log-columns.js';
import { SIDE_BADGE_MIN_CELL_WIDTH_EM } from './annotation-geometry.js';
import { useDiagramLayers } from '../diagram-layers.js';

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

/* The largest font size, and the minimum width of each cell layout, in em. */
const LARGE_TEXT_EM = 1.1;
const MIN_WIDTH_EM = { beside: 4.25, above: 2, term: 1.6 } as const;
/**
 * The width in a cell that text cannot use: gap, border and padding, plus the term's “t” if it is beside the command. A
 * wide cell also reserves room for a tick.
 */
const SPARE_EM = { wide: 2, narrow: 1.45, above: 0.44 } as const;

const smallWidthEm = (text: string): number => textWidth(text, SMALL_TEXT_EM, 'mono');

/**
 * Chooses a cell's CSS class and command text. The command goes beside or above the term if there is room. Otherwise
 * the cell shows only the term, as "t2" or just "2".
 */
export function layOutCell(
  text: string,
  term: number,
  { widthEm, isTall }: CellSpace,
): { readonly className: string; readonly text: string } {
  const textEm = smallWidthEm(text);
  const isWide = widthEm >= MIN_WIDTH_EM.beside;
  const restEm = widthEm - smallWidthEm(`${term}`);
  const besideEm =
    restEm - (widthEm >= SIDE_BADGE_MIN_CELL_WIDTH_EM ? SPARE_EM.wide : SPARE_EM.narrow);
  const aboveEm = widthEm - SPARE_EM.above;
  const fitsBeside = textEm <= besideEm;
  const fitsAbove = isTall && widthEm >= MIN_WIDTH_EM.above && textEm <= aboveEm;
  if (isWide && textWidth(text, LARGE_TEXT_EM, 'mono') <= restEm - SPARE_EM.wide)
    return { className: 'beside', text };
  if (fitsAbove && !(isWide && fitsBeside)) return { className: 'above', text };
  if (fitsBeside) return { className: 'beside small-text', text };
  const fitsTerm = widthEm >= Math.max(MIN_WIDTH_EM.term, smallWidthEm(`t${term}`));
  if (!isWide) return { className: fitsTerm ? 'term-only' : 'term-only number-only', text };
  // Shorten only assignments here. Names such as “old+new” have narrower letters and no value, so CSS truncates them.
  const maxChars = text.includes('=')
    ? (isTall ? aboveEm : besideEm) / smallWidthEm('0')
    : Infinity;
  return {
    className: isTall ? 'above' : 'beside small-text',
    text: shortenCommand(text, maxChars),
  };
}

/** How many of each log's newest entries are measured. No picture has room for more commands in a row. */
const MEASURED_ENTRIES = 20;
const WIDTH_STEP_EM = 0.1;

/**
 * Returns the smallest cell width in em that shows the newest commands in full, capped at about the maximum cell width.
 */
export function cellWidthForCommands(servers: readonly RaftServer[], isTall: boolean): number {
  const entries = servers.flatMap(({ node: { log } }) =>
    log.slice(Math.max(log.start, log.length - MEASURED_ENTRIES) + 1),
  );
  const tooNarrow = range(CELL_WIDTH_EM.min, CELL_WIDTH_EM.max, WIDTH_STEP_EM).findLast((widthEm) =>
    entries.some(({ command, term }) => {
      const { className, text } = layOutCell(shortCommand(command), term, { widthEm, isTall });
      return className.includes('term-only') || text !== shortCommand(command);
    }),
  );
  return (tooNarrow ?? CELL_WIDTH_EM.min) + WIDTH_STEP_EM;
}

/** An entry in a log. Pressing it highlights its causes. */
export function LogCell({ node, entry, index, state, room, appearance }: Props) {
  const words = useWords();
  const { raftarium } = useApp();
  const { loadCauses } = useDiagramLayers();
  const { className, text } = layOutCell(
    appearance?.text ?? shortCommand(entry.command),
    entry.term,
    room,
  );
  // An entry that was specified only by its term has a placeholder command.
  const isBareTerm = entry.command === placeholderCommandFor(index, entry.term);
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
      className={`cell ${state} ${termColorClass(entry.term)} ${isBareTerm ? 'term-only number-only bare-term' : className} ${appearance?.className ?? ''}`}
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
