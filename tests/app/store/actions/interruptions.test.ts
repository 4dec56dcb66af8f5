import { describe, expect, it } from 'vitest';
import { explainEntry } from '../../../../src/app/features/controls/why/explain-actions.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, isolate, restart, setTimer } from '../../../support/short-runs.js';

type Move = (page: Raftarium) => void;

const drag: Move = (page) => [290, 280].forEach((position) => page.seekPosition(position));
const crashLeader: Move = (page) => page.dispatch(crash('S3'));

/** Returns whether a playing run still plays after some moves. */
function playsAfter(...moves: readonly Move[]): boolean {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  page.seekBy(260);
  page.sendClientRequest('SET x = 1');
  page.seekBy(100);
  page.play();
  for (const move of moves) move(page);
  return page.store.getState().playing;
}

describe('A run that was playing before a drag of the timeline', () => {
  it.each<[string, Move]>([
    ['a crash', crashLeader],
    ['a restart', (page) => page.dispatch(restart('S1'))],
    ['a write', (page) => page.sendClientRequest('SET x = 2')],
    ['a partition', (page) => page.dispatch(isolate('S3'))],
    ['a new cluster', (page) => page.startNewRun({ seed: 2 })],
    ['Start over', (page) => page.startOver()],
  ])('resumes with %s', (_, action) => {
    expect([playsAfter(drag), playsAfter(drag, action)]).toEqual([false, true]);
  });

  it.each<[string, readonly Move[]]>([
    ['after Pause', [(page) => page.togglePlayback(), drag, crashLeader]],
    ['after a step', [drag, (page) => page.stepOver(1), crashLeader]],
    ['after a timer was set', [drag, (page) => page.dispatch(setTimer('S1', 5)), crashLeader]],
    ['in presenter mode', [(page) => page.setPresenting(true), drag, crashLeader]],
    ['with reduced motion', [(page) => page.resumeForActionsWhile(() => false), drag, crashLeader]],
    ['after a program’s command', [drag, (page) => page.forPrograms.dispatch(crash('S3'))]],
    ['after a program’s seek', [(page) => page.forPrograms.seekTime(280), crashLeader]],
  ])('stays paused %s', (_, moves) => {
    expect(playsAfter(...moves)).toBe(false);
  });
});

it.each<[string, Move]>([
  ['a click on an entry', (page) => explainEntry(page, 'S3', 1)],
  ['a hidden tab', (page) => page.pauseWhileHidden()],
])('An action resumes a run that %s has paused', (_, pause) => {
  expect([playsAfter(pause), playsAfter(pause, crashLeader)]).toEqual([false, true]);
});
