/*
 * Divides the view's height. The logs come first: the key and the strip shrink until the rows have their room. Spare
 * room becomes margin, and then everything grows. The result does not depend on the run, so the rows never move.
 */
import type { CSSProperties } from 'react';
import { limitLogScale } from '../log/log-scale.js';

/** The heights of the parts other than the rows, in em. A hidden part has none. */
interface PartHeights {
  /** The line above the headings. In a wide view, the key shares the line of the tabs instead. */
  readonly key: number;
  readonly axis: number;
  /** The line under the rows, for the trail or the client. */
  readonly lane: number;
  /** The strip's own line for its title. Otherwise the title is beside the cells. */
  readonly title: number;
  readonly cells: number;
  readonly fields: number;
  readonly result: number;
}

interface Form extends PartHeights {
  readonly name: 'full' | 'compact' | 'minimal' | 'logs-alone';
  /** The lowest row with which this form is used. */
  readonly minRow: number;
}

const EMPTY_STRIP = { title: 0, cells: 0, fields: 0, result: 0 };
const NO_STRIP = { ...EMPTY_STRIP, key: 0, axis: 1.1, lane: 0 };
const LOGS_ALONE: Form = { ...NO_STRIP, name: 'logs-alone', minRow: 0 };
const MINIMAL: Form = { ...NO_STRIP, name: 'minimal', minRow: 1.1, cells: 1.5, result: 1.25 };

const WIDE_FORMS: readonly Form[] = [
  {
    ...NO_STRIP,
    name: 'full',
    minRow: 1.7,
    axis: 1.5,
    lane: 1.7,
    cells: 2.2,
    fields: 1.25,
    result: 2.8,
  },
  {
    ...NO_STRIP,
    name: 'compact',
    minRow: 1.1,
    axis: 1.2,
    lane: 1.6,
    cells: 1.5,
    fields: 1.15,
    result: 1.25,
  },
  MINIMAL,
];

const NARROW_FORMS: readonly Form[] = [
  {
    name: 'full',
    minRow: 1.9,
    key: 1.3,
    axis: 1.4,
    lane: 1.7,
    title: 1.3,
    cells: 2.3,
    fields: 1.25,
    result: 4.5,
  },
  {
    name: 'compact',
    minRow: 1.45,
    key: 1.3,
    axis: 1.2,
    lane: 1.6,
    title: 1.2,
    cells: 1.5,
    fields: 0,
    result: 2.4,
  },
  { ...MINIMAL, title: 1.1 },
];

/** Below this width in rem, the view uses its narrow forms. */
const NARROW_REM = 51;
/** The view grows only while it keeps rows of this height in em. */
const GROWN_ROW_EM = 3.3;
/** It also keeps this width in em. Any run needs a projector's width, but a lesson's logs are short. */
export const GROWN_WIDTH_EM = { anyRun: 58, lesson: 51, withoutRecords: 43 } as const;
/** The strip has a margin at its top, at its bottom and below it. These take a third of the spare height, up to a limit. */
const MARGINS = { count: 3, share: 1 / 3, maxRem: 0.75 } as const;
/** Higher rows would only move the logs apart. */
const MAX_ROW_EM = 4.2;
/** Margins never make a row lower than this, because its cells could then lose their second line. */
const TWO_LINE_ROW_EM = 2.2;
/** The room under the last row for its triangle, in em. */
const FOOT_EM = 0.1;

export interface ViewLayout {
  readonly form: Form;
  readonly isNarrow: boolean;
  readonly scale: number;
  /** The height of each of the strip's margins, in rem. */
  readonly margin: number;
}

const heightOf = (parts: PartHeights, servers: number, row: number): number =>
  parts.key +
  parts.axis +
  servers * row +
  FOOT_EM +
  parts.lane +
  parts.title +
  parts.cells +
  parts.fields +
  parts.result;

/**
 * Lays out the part of the view below its tabs. Its size is in rem, and is 0 before it has been measured. Without a
 * strip, the logs get its room.
 */
export function layOutView(
  width: number,
  height: number,
  servers: number,
  hasStrip = true,
  grownWidthEm: number = GROWN_WIDTH_EM.anyRun,
): ViewLayout {
  const isNarrow = width > 0 && width < NARROW_REM;
  const form =
    (isNarrow ? NARROW_FORMS : WIDE_FORMS)
      .map((one) => (hasStrip ? one : { ...one, ...EMPTY_STRIP }))
      .find((one) => width === 0 || heightOf(one, servers, one.minRow) <= height) ?? LOGS_ALONE;
  const spare =
    form.name === 'full' ? Math.max(0, height - heightOf(form, servers, TWO_LINE_ROW_EM)) : 0;
  const margin = Math.min(MARGINS.maxRem, (spare * MARGINS.share) / MARGINS.count);
  const room = Math.min(
    width / grownWidthEm,
    (height - MARGINS.count * margin) / heightOf(form, servers, GROWN_ROW_EM),
  );
  return { form, isNarrow, scale: limitLogScale(room), margin };
}

export function viewCssVariables(
  { form, scale, margin }: ViewLayout,
  servers: number,
): CSSProperties {
  const { name: _, minRow: __, ...parts } = form;
  const heights = Object.entries({ ...parts, rows: servers * MAX_ROW_EM + FOOT_EM });
  return {
    '--scale': scale,
    '--strip-margin': `${margin}rem`,
    ...Object.fromEntries(heights.map(([part, em]) => [`--${part}-height`, `${em * scale}rem`])),
  };
}
