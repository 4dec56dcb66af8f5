import { describe, expect, it } from 'vitest';
import { startManualMode } from '../../../../src/app/features/controls/faults/fault-tools.js';
import { openScenario } from '../../../../src/app/features/course/scenarios/open-scenario.js';
import { planCounterexample } from '../../../../src/app/features/panels/violations/counterexample-plan.js';
import { handleEscapeKey } from '../../../../src/app/shell/escape-key.js';
import { runSetupOfRepro } from '../../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../../src/teaching/bug-lab/repros.js';
import {
  explainCurrentEvent,
  explainEntry,
} from '../../../../src/app/features/controls/why/explain-actions.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, isolate, restart, setTimer } from '../../../support/short-runs.js';

type Move = (page: Raftarium) => void;

const drag: Move = (page) => [290, 280].forEach((position) => page.seekPosition(position));
const crashLeader: Move = (page) => page.dispatch(crash('S3'));
const explain: Move = (page) => explainEntry(page, 'S3', 1);
const undo: Move = (page) => page.undo();
const reopenFirst: Move = (page) => page.reopenBranch(0);
const setS1Timer: Move = (page) => page.dispatch(setTimer('S1', 5));

const visitScenario: Move = (page) => {
  openScenario(page, 'leader-crash');
  page.stepByStop(1);
  page.togglePlayback();
  page.exit();
};

const bug = 'reply-success-ignored';
const buggyRun = runSetupOfRepro(bug, BUG_REPROS[bug]);
const breakSafety: Move = (page) => page.startNewRun(buggyRun);
const showBug: Move = (page) =>
  page.showCounterexample(buggyRun, planCounterexample(buggyRun, { kind: 'bug', bug }));

const playToPause: Move = (page) => {
  for (let now = 0; now < 600_000 && page.store.getState().playing; now += 50) page.tick(50, now);
  expect(page.store.getState().playing).toBe(false);
};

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
    ['after a step back', [(page) => page.stepOver(-1), drag, crashLeader]],
    ['after a step of 10 ms', [(page) => page.seekBy(-10), crashLeader]],
    ['after Pause and Undo', [crashLeader, (page) => page.togglePlayback(), undo, crashLeader]],
    ['while a timer is set', [drag, (page) => page.dispatch(setTimer('S1', 5))]],
    ['at the start of a scenario', [(page) => openScenario(page, 'leader-crash'), crashLeader]],
    ['after a stop', [showBug, playToPause, crashLeader]],
    ['after a violation', [breakSafety, playToPause, drag, crashLeader]],
    ['after a program’s pause', [(page) => page.forPrograms.pause(), crashLeader]],
    ['in presenter mode', [(page) => page.setPresenting(true), drag, crashLeader]],
    ['with reduced motion', [(page) => page.resumeForActionsWhile(() => false), drag, crashLeader]],
    ['after a program’s command', [drag, (page) => page.forPrograms.dispatch(crash('S3'))]],
    ['after a program’s seek', [(page) => page.forPrograms.seekTime(280), crashLeader]],
  ])('stays paused %s', (_, moves) => {
    expect(playsAfter(...moves)).toBe(false);
  });
});

it.each<[string, Move]>([
  ['a click on an entry', explain],
  ['Why?', explainCurrentEvent],
  ['a hidden tab', (page) => page.pauseWhileHidden()],
  ['a dot under the timeline', (page) => page.seekStep(3)],
  ['To the start', (page) => page.seekStart()],
  ['a jump to the last election', (page) => page.jumpToLandmark('election', -1)],
  ['Undo', (page) => [crashLeader, undo].forEach((move) => move(page))],
  ['Undo of a new cluster', (page) => [() => page.startOver(), undo].forEach((move) => move(page))],
  ['another branch', (page) => [drag, crashLeader, reopenFirst].forEach((move) => move(page))],
  ['a timer', (page) => [drag, setS1Timer].forEach((move) => move(page))],
  ['an unused By hand', (page) => [startManualMode, () => page.exit()].forEach((go) => go(page))],
  ['a drag before a scenario', (page) => [drag, visitScenario].forEach((move) => move(page))],
])('An action resumes a run that was paused by %s', (_, pause) => {
  expect([playsAfter(pause), playsAfter(pause, crashLeader)]).toEqual([false, true]);
});

it('Escape continues a run that was paused only to explain an entry', () => {
  expect(playsAfter(explain, explain, handleEscapeKey)).toBe(true);
  expect(playsAfter(drag, explain, handleEscapeKey)).toBe(false);
});
