import type { FigureName } from '../teaching/comparison/measurements.js';
import { formatMs } from './format-ms.js';

export const isTimeFigure = (figure: FigureName): boolean => figure.endsWith('Ms');

/** Formats a comparison's figure with its unit, for example `1,486 ms` for a time and `2` for a count. */
export const formatFigure = (figure: FigureName, value: number): string =>
  `${formatMs(value)}${isTimeFigure(figure) ? ' ms' : ''}`;
