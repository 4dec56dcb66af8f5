import type { Ignored, Place } from '../../core/history/schema.js';
import type { Difference } from '../../core/history/replay.js';
import type { StepFault } from './validate-lesson.js';

/** Warnings about a file or link that could be opened nevertheless. */
export interface Notes {
  readonly ignored: readonly Ignored[];
  readonly difference: Difference | null;
  /** The first character that could not be decoded. */
  readonly garbled?: Place | null;
  /** Problems with the steps of a lesson. */
  readonly faults?: readonly StepFault[];
}
