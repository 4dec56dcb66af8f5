import type { IgnoredField } from '../../core/history/validation.js';
import type { LineAndColumn } from '../../core/history/validation-problem.js';
import type { ReplayEventCountMismatch } from '../../core/history/saved-run-replayer.js';
import type { LessonStepProblem } from './validate-lesson.js';
import type { DiskProblem } from '../../core/safety/disk-problems.js';

/** The two titles of one item in a class file. */
export interface DoubleTitle {
  readonly ofItem: string;
  readonly ofRun: string;
}

/** Warnings about a file or link that could be opened nevertheless. */
export interface LoadWarnings {
  readonly ignored: readonly IgnoredField[];
  readonly difference: ReplayEventCountMismatch | null;
  /** The first character that could not be decoded. */
  readonly garbled?: LineAndColumn | null;
  readonly disks?: readonly DiskProblem[];
  readonly doubleTitles?: readonly DoubleTitle[] | undefined;
  /** Problems with the steps of a lesson. */
  readonly faults?: readonly LessonStepProblem[];
}
