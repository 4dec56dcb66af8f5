import { axisOf } from '../../../../core/history/run-axis.js';
import type { PictureExportWords } from '../../../../i18n/en/picture-export.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { TimeWindow } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { stillFrameAt } from './clip-timing.js';
import { pictureHeadlineOf } from './picture-headline.js';
import { copyRun, showClipFrame } from './run-copy.js';

/** Describes a part of the current branch's axis by the headlines of its clip's first and last frames. */
export function describeClipRange(
  raftarium: Raftarium,
  [from, to]: TimeWindow,
  { between }: PictureExportWords['clip'],
  words: Words,
): string {
  const { branch, preferences, speed } = raftarium.store.getState();
  const copy = copyRun(raftarium, { ...preferences, subject: 'all' });
  function nameAt(position: number): string {
    showClipFrame(copy, stillFrameAt(axisOf(branch), position, speed));
    const state = copy.store.getState();
    if (state.moment.world.events === 0) return words.headline.start;
    return `“${pictureHeadlineOf(state, words).title.replace(/\.$/, '')}”`;
  }
  return between(nameAt(from), nameAt(to));
}
