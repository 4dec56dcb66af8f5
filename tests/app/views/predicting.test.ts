import { describe, expect, it } from 'vitest';
import { OUTCOMES, type Outcome } from '../../../src/teaching/explain/question.js';
import { scenarioCalled } from '../../../src/teaching/scenarios/library.js';
import { leaderOf, nextEventAt } from '../../../src/core/simulation/world.js';
import { opening } from '../../../src/app/store/default-run.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { say, togglePredicting, turnHere } from '../../../src/app/features/predict/predicting.js';
import { preferences } from '../../support/preferences.js';
import { predictionOf } from '../../../src/app/store/state.js';

/** A run at real speed with predictions switched on. */
function predicting(): Raftarium {
  const raftarium = createRaftarium(
    { ...opening, agenda: [] },
    { ...preferences, skipQuiet: false },
  );
  raftarium.setSpeed(1);
  togglePredicting(raftarium);
  return raftarium;
}

/** Plays frame by frame until the run stops. */
function untilStopped(raftarium: Raftarium): void {
  for (let now = 0; state(raftarium).playing && now < 5000; now += 16) raftarium.tick(16, now);
}

const state = ({ store }: Raftarium) => store.getState();
const turn = (raftarium: Raftarium) => turnHere(state(raftarium));
const score = (raftarium: Raftarium) => {
  const { answers, right } = predictionOf(state(raftarium).tool) ?? { answers: NaN, right: NaN };
  return [right, answers];
};
const events = (raftarium: Raftarium) => state(raftarium).moment.world.events;

/** A wrong answer to the current question. */
function wrong(raftarium: Raftarium): Outcome {
  const question = turn(raftarium)!.question;
  const all: readonly Outcome[] = OUTCOMES[question.decision];
  return all.find((outcome) => outcome !== question.outcome)!;
}

/**
 * Counts the questions about votes until one of five nodes is leader. The first is answered wrongly, and the others
 * correctly.
 */
function votersAskedOf(raftarium: Raftarium): number {
  const nodes: string[] = [];
  raftarium.begin({ seed: 1, nodes: 5 });
  while (leaderOf(state(raftarium).moment.world) === null) {
    raftarium.play();
    untilStopped(raftarium);
    const question = turn(raftarium)?.question;
    if (turn(raftarium)?.said !== null || question === undefined) continue;
    if (question.decision === 'vote') nodes.push(question.node);
    say(raftarium, nodes.length === 1 ? wrong(raftarium) : question.outcome);
  }
  return nodes.length;
}

describe('Prediction mode', () => {
  it('pauses right before a decision, without adding that event to the branch', () => {
    const raftarium = predicting();
    expect(state(raftarium).playing).toBe(true);
    untilStopped(raftarium);
    const { moment, branch, playing } = state(raftarium);
    expect(playing).toBe(false);
    expect(turn(raftarium)).toMatchObject({
      said: null,
      question: { decision: 'vote', outcome: 'granted' },
    });
    expect(raftarium.playhead()).toEqual({ moment, time: nextEventAt(moment.world) });
    expect(branch.tip).toBe(moment);
    expect(raftarium.branch().tip).toBe(moment);
  });

  it('plays the event and updates the score after a prediction, then stays paused', () => {
    const raftarium = predicting();
    untilStopped(raftarium);
    const before = events(raftarium);
    say(raftarium, 'granted');
    expect(events(raftarium)).toBe(before + 1);
    expect(turn(raftarium)?.said).toBe('granted');
    expect(score(raftarium)).toEqual([1, 1]);
    expect(state(raftarium).playing).toBe(false);

    raftarium.play();
    untilStopped(raftarium);
    expect(turn(raftarium)?.said).toBeNull();
    say(raftarium, wrong(raftarium));
    expect(score(raftarium)).toEqual([1, 2]);
  });

  it.each([
    ['pressing the button for it', (raftarium: Raftarium) => say(raftarium, 'shown')],
    ['pressing play', (raftarium: Raftarium) => raftarium.play()],
    ['stepping forward', (raftarium: Raftarium) => raftarium.step()],
  ])('reveals the outcome without scoring it after %s', (_, goOn) => {
    const raftarium = predicting();
    untilStopped(raftarium);
    const before = events(raftarium);
    goOn(raftarium);
    untilStopped(raftarium);
    expect(events(raftarium)).toBe(before + 1);
    expect(turn(raftarium)?.said).toBe('shown');
    expect(score(raftarium)).toEqual([0, 0]);
  });

  it('also asks when stepping: one step goes to the event’s time, and the next plays it', () => {
    const raftarium = predicting();
    raftarium.pause();
    for (let i = 0; i < 100 && turn(raftarium) === null; i++) raftarium.step();
    expect(turn(raftarium)?.said).toBeNull();
    const before = events(raftarium);
    expect(raftarium.playhead().time).toBe(nextEventAt(state(raftarium).moment.world));
    raftarium.step();
    expect(events(raftarium)).toBe(before + 1);
  });

  it('drops the question without starting a branch when the user acts instead', () => {
    const raftarium = predicting();
    untilStopped(raftarium);
    raftarium.dispatch({ do: 'kill', node: turn(raftarium)!.question.node });
    expect(turn(raftarium)).toBeNull();
    expect(state(raftarium).branches).toHaveLength(1);
  });

  it('asks the same question again after stepping back', () => {
    const raftarium = predicting();
    untilStopped(raftarium);
    const { time } = raftarium.playhead();
    raftarium.stepBack();
    expect(turn(raftarium)).toBeNull();
    raftarium.play();
    untilStopped(raftarium);
    expect(raftarium.playhead().time).toBe(time);
    expect(turn(raftarium)?.said).toBeNull();
  });

  it('drops the question when another run starts', () => {
    const raftarium = predicting();
    untilStopped(raftarium);
    const { question } = turn(raftarium)!;
    raftarium.begin(scenarioCalled('figure-8').run.origin);
    expect(turn(raftarium)).toBeNull();
    raftarium.play();
    untilStopped(raftarium);
    expect(turn(raftarium)?.said).toBeNull();
    expect(turn(raftarium)?.question.exchange).not.toBe(question.exchange);
  });

  it('does not repeat a correctly answered question for other nodes, but does in a new run', () => {
    const raftarium = predicting();
    // Of the four voters, only two are asked about: the first answer is wrong, and the second is right.
    expect(votersAskedOf(raftarium)).toBe(2);
    expect(votersAskedOf(raftarium)).toBe(2);
  });

  it('accepts a number key only for an option of an open question', () => {
    const raftarium = predicting();
    const choose = (digit: number) => state(raftarium).tool?.choice?.(digit) ?? null;
    expect(choose(1)).toBeNull();
    untilStopped(raftarium);
    expect(choose(5)).toBeNull();
    choose(1)!();
    expect(turn(raftarium)?.said).toBe('granted');
    expect(choose(1)).toBeNull();
  });

  it('counts correct Raft’s outcome as right when a bug causes another', () => {
    const raftarium = predicting();
    raftarium.begin(scenarioCalled('figure-8-mistake').run.origin);
    for (let i = 0; i < 60 && turn(raftarium)?.question.outcome !== 'commits'; i++) {
      raftarium.play();
      untilStopped(raftarium);
    }
    expect(turn(raftarium)).toMatchObject({
      said: null,
      question: { outcome: 'commits', byPaper: 'earlier-term', fact: { despite: 'earlier-term' } },
    });
    const [right, answers] = score(raftarium);
    say(raftarium, 'earlier-term');
    expect(score(raftarium)).toEqual([right! + 1, answers! + 1]);
  });

  it('asks nothing while only heartbeats are sent', () => {
    const raftarium = predicting();
    for (let i = 0; i < 40 && leaderOf(state(raftarium).moment.world) === null; i++) {
      raftarium.play();
      untilStopped(raftarium);
    }
    // Each follower hears its leader for the first time once.
    for (let i = 0; i < 20 && !state(raftarium).playing; i++) {
      raftarium.play();
      untilStopped(raftarium);
    }
    const { time } = raftarium.playhead();
    untilStopped(raftarium);
    expect(raftarium.playhead().time).toBeGreaterThan(time + 1000);
    expect(turn(raftarium)).toBeNull();
  });

  it('counts every actual outcome as right, and keeps the score across scenarios', () => {
    const raftarium = predicting();
    for (const name of ['figure-8', 'conflicting-tail'] as const) {
      const before = score(raftarium)[1]!;
      const { run, view } = scenarioCalled(name);
      raftarium.begin(run.origin);
      expect(view.branch).toBe(0);
      for (let i = 0; i < 20; i++) {
        raftarium.play();
        untilStopped(raftarium);
        if (turn(raftarium)?.said === null) say(raftarium, turn(raftarium)!.question.outcome);
      }
      const [right, answers] = score(raftarium);
      expect(right).toBe(answers);
      expect(answers).toBeGreaterThan(before + 5);
    }
  });

  it('lets the run play without pausing once it is turned off', () => {
    const raftarium = predicting();
    untilStopped(raftarium);
    togglePredicting(raftarium);
    expect(state(raftarium).tool).toBeNull();
    raftarium.play();
    untilStopped(raftarium);
    expect(state(raftarium).playing).toBe(true);
  });
});
