import { axisOf } from '../../../../core/history/run-axis.js';
import type { PictureExportWords } from '../../../../i18n/en/picture-export.js';
import type { Words } from '../../../../i18n/en/words.js';
import { nameMoment } from '../../../diagrams/headline/name-moment.js';
import type { TimeWindow } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';

/** Describes a part of the current branch's axis by what happens at its two ends. */
export function describeClipRange(
  raftarium: Raftarium,
  [from, to]: TimeWindow,
  { between }: PictureExportWords['clip'],
  words: Words,
): string {
  const branch = raftarium.branch();
  const nameAt = (position: number): string =>
    nameMoment(raftarium.runSource(), branch.id, axisOf(branch).pointAt(position), words);
  return between(nameAt(from), nameAt(to));
}
