import { describe, expect, it } from 'vitest';
import { startFirstVisitGreeting } from '../../../src/app/diagrams/headline/start-greeting.js';
import { suggestedAction } from '../../../src/app/features/controls/actions/action-bar-actions.js';
import {
  DEFAULT_RUN_ORIGIN,
  GREETING_RUN_ORIGIN,
} from '../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { currentGreetingStep } from '../../../src/app/store/state/current-episode.js';
import type { GreetingStep } from '../../../src/teaching/episodes/greeting-step.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const FRAME_MS = 50;
const CRASH_LEADER = { do: 'kill', node: 'S3' } as const;

/** The time of the frames in ms, which must never go back. */
let clock = 0;

function openAsNewcomer(): Raftarium {
  const preferences = { ...returningVisitorPreferences, newcomer: true, skipQuiet: true };
  const raftarium = createRaftarium(GREETING_RUN_ORIGIN, preferences);
  startFirstVisitGreeting(raftarium);
  raftarium.play();
  return raftarium;
}

const stepOf = ({ store }: Raftarium) => currentGreetingStep(store.getState())?.kind ?? null;

/** Returns the real time that this took, in ms. Gives up after a minute. */
function playUntil(raftarium: Raftarium, isDone: () => boolean): number {
  let realMs = 0;
  for (; !isDone() && realMs < 60_000; realMs += FRAME_MS)
    raftarium.tick(FRAME_MS, (clock += FRAME_MS));
  return realMs;
}

const playTo = (raftarium: Raftarium, step: GreetingStep['kind']) =>
  playUntil(raftarium, () => stepOf(raftarium) === step);

const suggestionOf = ({ store }: Raftarium) => suggestedAction(store.getState());

describe('The greeting', () => {
  it('opens one or two seconds before the first timeout', () => {
    const raftarium = openAsNewcomer();
    const realMs = playUntil(raftarium, () => raftarium.playhead().moment.world.events > 0);
    expect(realMs).toBeGreaterThanOrEqual(1000);
    expect(realMs).toBeLessThanOrEqual(2000);
  });

  it('asks for a crash once every server knows of the commit', { tags: 'slow' }, () => {
    const raftarium = openAsNewcomer();
    const electionMs = playTo(raftarium, 'write');
    expect(suggestionOf(raftarium)).toBeNull();
    const realMs = electionMs + playTo(raftarium, 'question');
    expect(realMs).toBeGreaterThan(7000);
    expect(realMs).toBeLessThan(18_000);
    expect(suggestionOf(raftarium)).toBe('crashLeader');
  });

  it('keeps asking until the visitor acts', { tags: 'slow' }, () => {
    const raftarium = openAsNewcomer();
    playTo(raftarium, 'question');
    playUntil(raftarium, () => stepOf(raftarium) !== 'question');
    expect(stepOf(raftarium)).toBe('question');
  });

  it('explains the crash and its outcome, and ends with the next action', { tags: 'slow' }, () => {
    const raftarium = openAsNewcomer();
    playTo(raftarium, 'question');
    raftarium.dispatch(CRASH_LEADER);
    expect([stepOf(raftarium), suggestionOf(raftarium)]).toEqual(['crash', null]);
    expect(playTo(raftarium, 'answer')).toBeLessThan(15_000);
    expect(suggestionOf(raftarium)).toBe('restart');
    raftarium.dispatch({ do: 'restart', node: 'S3' });
    expect(stepOf(raftarium)).toBeNull();
  });

  it('also explains an early crash, and then asks for a write', () => {
    const raftarium = openAsNewcomer();
    playTo(raftarium, 'write');
    raftarium.dispatch(CRASH_LEADER);
    playTo(raftarium, 'answer');
    expect([stepOf(raftarium), suggestionOf(raftarium)]).toEqual(['answer', 'send']);
  });

  it.each<[string, (raftarium: Raftarium) => void]>([
    ['a follower’s crash', (page) => page.dispatch({ do: 'kill', node: 'S1' })],
    ['a crash that loses the log', (page) => page.dispatch({ ...CRASH_LEADER, loses: 1 })],
    ['a wiped disk', (page) => page.dispatch({ do: 'wipe', node: 'S3' })],
    ['a step', (page) => page.stepOver(1)],
    ['a step back', (page) => page.stepOver(-1)],
    ['a jump', (page) => page.seekTime(0)],
    ['a new run', (page) => page.startNewRun(DEFAULT_RUN_ORIGIN)],
  ])('ends with %s', { tags: 'slow' }, (_, act) => {
    const raftarium = openAsNewcomer();
    playTo(raftarium, 'question');
    act(raftarium);
    expect(stepOf(raftarium)).toBeNull();
  });
});
