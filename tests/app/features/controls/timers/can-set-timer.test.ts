import { expect, it } from 'vitest';
import {
  startManualMode,
  startPartitionTool,
} from '../../../../../src/app/features/controls/faults/fault-tools.js';
import { openLessonByName } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { canSetTimer } from '../../../../../src/app/features/controls/timers/can-set-timer.js';
import {
  openRecording,
  pageWith,
  worldOf,
  type RunMaker,
} from '../../../../support/kinds-of-run.js';

it.each<[string, number, RunMaker]>([
  ['at the start', 3, () => {}],
  ['by hand', 3, startManualMode],
  ['in presenter mode', 3, (page) => page.setPresenting(true)],
  ['with a leader', 2, (page) => void page.forPrograms.advanceTowards(400)],
  ['with a crashed server', 2, (page) => page.dispatch({ do: 'kill', node: 'S1' })],
  ['with a paused server', 2, (page) => page.dispatch({ do: 'freeze', node: 'S1' })],
  ['while planning a partition', 0, (page) => startPartitionTool(page, [['S1'], ['S2', 'S3']])],
  ['in an export', 0, (page) => page.store.setState({ isScratch: true })],
  [
    'in the first lesson',
    0,
    async (page) => {
      await openLessonByName(page, 'one-two');
    },
  ],
])('%s, %i timers can be set', async (_, count, makeRun) => {
  const page = await pageWith(makeRun);
  const state = page.store.getState();
  expect(worldOf(page).servers.filter(({ id }) => canSetTimer(state, id))).toHaveLength(count);
});

it('offers no timer in a recording', { tags: 'slow' }, async () => {
  const page = await pageWith(openRecording);
  const state = page.store.getState();
  expect(worldOf(page).servers.filter(({ id }) => canSetTimer(state, id))).toEqual([]);
});
