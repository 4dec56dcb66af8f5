import { axisOf } from '../../../../core/history/run-axis.js';
import type { PictureExportWords } from '../../../../i18n/en/picture-export.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { Raftarium } from '../../../store/store.js';
import { stillFramesOf, type ClipFrame, type ClipTimeRange } from './clip-timing.js';
import { pictureHeadlineOf } from './picture-headline.js';
import { copyRun, showClipFrame } from './run-copy.js';

/** Describes a part of the current branch's axis by the headlines of its clip's first and last frames. */
export function describeClipRange(
  raftarium: Raftarium,
  range: ClipTimeRange,
  { between }: PictureExportWords['clip'],
  words: Words,
): string {
  const { branch, preferences } = raftarium.store.getState();
  const copy = copyRun(raftarium, { ...preferences, subject: 'all' });
  function nameAt(frame: ClipFrame): string {
    showClipFrame(copy, frame);
    const state = copy.store.getState();
    if (state.moment.world.events === 0) return words.headline.start;
    return `“${pictureHeadlineOf(state, words).title.replace(/\.$/, '')}”`;
  }
  const [start, end] = stillFramesOf(axisOf(branch), range);
  return between(nameAt(start), nameAt(end));
}
