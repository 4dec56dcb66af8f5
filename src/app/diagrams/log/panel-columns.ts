import { max, range } from 'd3';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { isLongCommand, shortestCommand } from '../../ui/shorten-command.js';
import { cellLabelsAt, distinctLabels, type CellLabel } from './cell-labels.js';
import { CELL_WIDTH_EM, cellWidthsFor, type CellWidths } from './cell-layout.js';
import {
  chooseColumns,
  chooseWholeColumns,
  SHORT_LOG_LENGTH,
  sizeColumns,
  type ColumnNeeds,
  type LogPanelSpace,
} from './column-rule.js';
import type { LogColumns } from './log-columns.js';
import { findLogLandmarks } from './log-landmarks.js';
import type { CellHeight } from './row-layout.js';

/** What a panel of logs shows. */
export interface LogPanelContent {
  readonly servers: readonly RaftServer[];
  /** Returns the different cells at an index. By default, these show the plain commands. */
  readonly labelsAt?: (index: number) => readonly CellLabel[];
  /** The cells that each index, from 1, has at any time in the open scenario. */
  readonly scripted?: readonly (readonly CellLabel[])[];
  /** The number of columns to keep, even if the logs are shorter. */
  readonly minSlots?: number;
  /** The first index of a recent repair. Its entries do not yet count as a part of the shared beginning. */
  readonly repairedFrom?: number;
  /** The indexes that the text or the highlight refers to. */
  readonly mentioned?: readonly number[];
  /** The first index of the fold that the user has opened. */
  readonly opened?: number | null;
  readonly showsTermsAlone?: boolean;
}

export interface PanelColumns extends LogColumns {
  /** The last index in use. Later columns only fill the row. */
  readonly slots: number;
  /** The number of entries in the longest log, without those in a snapshot. */
  readonly entries: number;
  /** True if long commands need more room: those of a short log, or the two newest. */
  readonly isCrowded: boolean;
}

/** The share of a row that the entries of an opened fold may take. */
const OPENED_SHARE = 0.4;

/** Measures the entries, and applies the rule for the columns. A scenario that fits whole keeps one set of columns. */
export function layOutPanelColumns(content: LogPanelContent, space: LogPanelSpace): PanelColumns {
  const { servers, scripted = [], minSlots = 0, mentioned = [], opened = null } = content;
  const { labelsAt = (index: number) => cellLabelsAt(servers, index) } = content;
  const roomEm = space.width / space.em;
  const landmarks = findLogLandmarks(servers, mentioned);
  const measure = (cellsAt: typeof labelsAt) =>
    content.showsTermsAlone ? null : createColumnMeasure(cellsAt, space);
  const current: ColumnNeeds = {
    ...landmarks,
    shared: Math.min(landmarks.shared, (content.repairedFrom ?? Infinity) - 1),
    slots: Math.max(landmarks.length, minSlots),
    opened:
      opened === null ? [] : range(opened, opened + (OPENED_SHARE * roomEm) / CELL_WIDTH_EM.min),
    widthsAt: measure(labelsAt),
  };
  const ofScenario: ColumnNeeds = {
    ...current,
    length: Math.max(current.length, scripted.length),
    slots: Math.max(current.slots, scripted.length),
    compacted: 0,
    highestTerm: Math.max(current.highestTerm, ...scripted.flat().map(({ term }) => term)),
    widthsAt: measure((index) =>
      distinctLabels([...(scripted[index - 1] ?? []), ...labelsAt(index)]),
    ),
  };
  const fixed = scripted.length > 0 ? chooseWholeColumns(ofScenario, roomEm) : undefined;
  const needs = fixed ? ofScenario : current;
  const choice = fixed ?? chooseColumns(current, roomEm);
  const columns = sizeColumns(choice, needs, space);

  const { length, compacted } = landmarks;
  const textsAt = (index: number) => labelsAt(index).map(({ text }) => text);
  const rivals = range(
    Math.min(length + 1, Math.max(compacted + 1, choice.commandsFrom)),
    length + 1,
  )
    .map((index) => [index, textsAt(index)] as const)
    .filter(([, texts]) => texts.length > 1);
  const wantedFrom = length - compacted <= SHORT_LOG_LENGTH ? compacted + 1 : length - 1;
  return {
    ...columns,
    key: `${columns.key} ${JSON.stringify(rivals)}`,
    rivals: new Map(rivals),
    slots: needs.slots,
    entries: length - compacted,
    isCrowded:
      needs.widthsAt !== null &&
      (choice.commandsFrom > wantedFrom || choice.detail !== 'entry') &&
      range(wantedFrom, length + 1)
        .flatMap(textsAt)
        .some(isLongCommand),
  };
}

/** Returns a function that measures the cells at an index, once for each index. */
function createColumnMeasure(
  labelsAt: (index: number) => readonly CellLabel[],
  height: CellHeight,
): (index: number) => CellWidths {
  const measured = new Map<number, CellWidths>();
  return (index) => {
    const widths = measured.get(index) ?? measureColumn(labelsAt(index), height);
    measured.set(index, widths);
    return widths;
  };
}

function measureColumn(labels: readonly CellLabel[], height: CellHeight): CellWidths {
  const all = labels.map(({ text, term }) => cellWidthsFor(text, term, height));
  const widest = (detail: keyof CellWidths) => max(all, (one) => one[detail]) ?? 0;
  // Rival entries need their terms, which decide between them. With equal values, they also need their keys.
  const values = new Set(labels.map(({ text }) => shortestCommand(text)));
  return {
    value: widest(values.size < labels.length ? 'command' : 'value'),
    command: widest(labels.length > 1 ? 'entry' : 'command'),
    entry: widest('entry'),
  };
}
