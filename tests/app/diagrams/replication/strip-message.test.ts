import { expect, it, vi } from 'vitest';
import { createStripMessageFinder } from '../../../../src/app/diagrams/replication/strip-message.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import type { RunSource } from '../../../../src/core/history/run-source.js';
import { Run } from '../../../../src/core/history/run.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { timeOut, write } from '../../../support/short-runs.js';

/** S1 sends an entry at 50 ms, which arrives at 60 ms. The strip has shown the request to S2 at 65 ms. */
function start() {
  const agenda = [
    { at: 0, command: timeOut('S1') },
    { at: 50, command: write(1) },
  ];
  const run = new Run({ seed: 1, settings: { latency: [10, 10] }, agenda });
  while (run.nextAt(0, run.branch(0).tip) <= 100) run.next(0, run.branch(0).tip);
  const blank = createRaftarium({ seed: 1 }, returningVisitorPreferences).store.getState();
  const sourceOf = vi.fn<() => RunSource>(() => run);
  const find = createStripMessageFinder(sourceOf);
  const [toS2, toS3] = run.atTime(0, 50).world.exchanges;
  const show = (time: number, change: Partial<AppState> = {}, exchange = toS2!) =>
    find({
      ...blank,
      moment: run.atTime(0, time),
      playing: true,
      selection: { kind: 'message', exchange, hasEnded: false },
      ...change,
    });
  return { run, sourceOf, show, toS3, first: show(65) };
}

it('shows no earlier message if the text is about none', () => {
  expect(start().show(66, { selection: null })).toBeNull();
});

it('goes on following its message during playback', () => {
  const { show, first } = start();
  expect(show(66)).toBe(first);
  expect(show(70)?.isAnswered).toBe(true);
});

it('follows a new subject at once', () => {
  const { show, toS3 } = start();
  expect(show(66, {}, toS3)?.exchange.to).toBe('S3');
});

it('starts afresh when the playhead goes back', () => {
  expect(start().show(55)?.receipt).toBeNull();
});

it('starts afresh on another branch', () => {
  const { show, run, first } = start();
  const branch = run.fork(0, run.atTime(0, 66).world.events);
  expect(show(66, { branch })).not.toBe(first);
});

it('starts afresh in another run', () => {
  const { show, run, sourceOf, first } = start();
  sourceOf.mockReturnValue(run.copy());
  expect(show(66)).not.toBe(first);
});
