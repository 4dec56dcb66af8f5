import type { Moment } from '../../../core/history/moment.js';
import type { Highlight } from '../../../teaching/annotations/annotation-types.js';
import { commandsBySpelling } from '../../ui/commands-in-text.js';
import { annotatedIndexesOf } from '../log/annotation-geometry.js';

/** The parts of the logs that a text is about. */
export interface LogSubject {
  /** The indexes that the highlight marks. */
  readonly indexes: readonly number[];
  /** The commands that the text names. */
  readonly commands: readonly string[];
}

export function logSubjectOf(
  text: string,
  highlight: Highlight | null,
  moment: Moment,
): LogSubject {
  return {
    indexes: highlight === null ? [] : annotatedIndexesOf(highlight),
    commands: [...new Set(commandsBySpelling(text, moment).values())],
  };
}
