import { describe, expect, it } from 'vitest';
import {
  OUTCOMES_BY_DECISION,
  type DecisionOutcome,
} from '../../../../../src/teaching/explain/predictions/prediction-question.js';
import { loadScenario } from '../../../../../src/teaching/scenarios/load-scenario.js';
import { findLeader, nextEventAt } from '../../../../../src/core/simulation/world.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import {
  submitPrediction,
  togglePredictionMode,
} from '../../../../../src/app/features/controls/predict/prediction-mode.js';
import { predictionAtPlayhead } from '../../../../../src/app/store/state/prediction-at-playhead.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { predictionStateOf } from '../../../../../src/app/store/state/app-state.js';

/** A run at real speed with predictions switched on. */
function startPredicting(): Raftarium {
  const raftarium = createRaftarium(
    { ...DEFAULT_RUN_ORIGIN, agenda: [] },
    { ...returningVisitorPreferences, skipQuiet: false },
  );
  raftarium.setSpeed(1);
  togglePredictionMode(raftarium);
  return raftarium;
}

/** Plays frame by frame until the run stops. */
function playUntilStopped(raftarium: Raftarium): void {
  for (let now = 0; state(raftarium).playing && now < 5000; now += 16) raftarium.tick(16, now);
}

const state = ({ store }: Raftarium) => store.getState();
const pending = (raftarium: Raftarium) => predictionAtPlayhead(state(raftarium));
const score = (raftarium: Raftarium) => {
  const { answerCount, correctCount } = predictionStateOf(state(raftarium).tool) ?? {
    answerCount: NaN,
    correctCount: NaN,
  };
  return [correctCount, answerCount];
};
const events = (raftarium: Raftarium) => state(raftarium).moment.world.events;

/** A wrong answer to the current question. */
function wrongAnswer(raftarium: Raftarium): DecisionOutcome {
  const question = pending(raftarium)!.question;
  const all: readonly DecisionOutcome[] = OUTCOMES_BY_DECISION[question.decision];
  return all.find((outcome) => outcome !== question.outcome)!;
}

/**
 * Counts the questions about votes until one of five nodes is leader. The first is answered wrongly, and the others
 * correctly.
 */
function countVoteQuestions(raftarium: Raftarium): number {
  const nodes: string[] = [];
  raftarium.startNewRun({ seed: 1, nodes: 5 });
  while (findLeader(state(raftarium).moment.world) === null) {
    raftarium.play();
    playUntilStopped(raftarium);
    const question = pending(raftarium)?.question;
    if (pending(raftarium)?.answer !== null || question === undefined) continue;
    if (question.decision === 'vote') nodes.push(question.node);
    submitPrediction(raftarium, nodes.length === 1 ? wrongAnswer(raftarium) : question.outcome);
  }
  return nodes.length;
}

describe('Prediction mode', () => {
  it('pauses right before a decision, without adding that event to the branch', () => {
    const raftarium = startPredicting();
    expect(state(raftarium).playing).toBe(true);
    playUntilStopped(raftarium);
    const { moment, branch, playing } = state(raftarium);
    expect(playing).toBe(false);
    expect(pending(raftarium)).toMatchObject({
      answer: null,
      question: { decision: 'vote', outcome: 'granted' },
    });
    expect(raftarium.playhead()).toEqual({ moment, time: nextEventAt(moment.world) });
    expect(branch.tip).toBe(moment);
    expect(raftarium.branch().tip).toBe(moment);
  });

  it('plays the event and updates the score after a prediction, then stays paused', () => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    const before = events(raftarium);
    submitPrediction(raftarium, 'granted');
    expect(events(raftarium)).toBe(before + 1);
    expect(pending(raftarium)?.answer).toBe('granted');
    expect(score(raftarium)).toEqual([1, 1]);
    expect(state(raftarium).playing).toBe(false);

    raftarium.play();
    playUntilStopped(raftarium);
    expect(pending(raftarium)?.answer).toBeNull();
    submitPrediction(raftarium, wrongAnswer(raftarium));
    expect(score(raftarium)).toEqual([1, 2]);
  });

  it.each([
    ['pressing the button for it', (raftarium: Raftarium) => submitPrediction(raftarium, 'shown')],
    ['pressing play', (raftarium: Raftarium) => raftarium.play()],
    ['stepping forward', (raftarium: Raftarium) => raftarium.stepEvent()],
  ])('reveals the outcome without scoring it after %s', (_, goOn) => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    const before = events(raftarium);
    goOn(raftarium);
    playUntilStopped(raftarium);
    expect(events(raftarium)).toBe(before + 1);
    expect(pending(raftarium)?.answer).toBe('shown');
    expect(score(raftarium)).toEqual([0, 0]);
  });

  it('also asks when stepping: one step goes to the event’s time, and the next plays it', () => {
    const raftarium = startPredicting();
    raftarium.pause();
    for (let i = 0; i < 100 && pending(raftarium) === null; i++) raftarium.stepEvent();
    expect(pending(raftarium)?.answer).toBeNull();
    const before = events(raftarium);
    expect(raftarium.playhead().time).toBe(nextEventAt(state(raftarium).moment.world));
    raftarium.stepEvent();
    expect(events(raftarium)).toBe(before + 1);
  });

  it('drops the question without starting a branch when the user acts instead', () => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    raftarium.dispatch({ do: 'kill', node: pending(raftarium)!.question.node });
    expect(pending(raftarium)).toBeNull();
    expect(state(raftarium).branches).toHaveLength(1);
  });

  it('asks the same question again after stepping back', () => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    const { time } = raftarium.playhead();
    raftarium.stepBackEvent();
    expect(pending(raftarium)).toBeNull();
    raftarium.play();
    playUntilStopped(raftarium);
    expect(raftarium.playhead().time).toBe(time);
    expect(pending(raftarium)?.answer).toBeNull();
  });

  it('leaves the question on a step back, even to the event just before it', () => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    const asked = events(raftarium);
    raftarium.stepOver(-1);
    expect([events(raftarium), pending(raftarium)]).toEqual([asked, null]);
  });

  it('drops the question when another run starts', () => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    const { question } = pending(raftarium)!;
    raftarium.startNewRun(loadScenario('figure-8').run.origin);
    expect(pending(raftarium)).toBeNull();
    raftarium.play();
    playUntilStopped(raftarium);
    expect(pending(raftarium)?.answer).toBeNull();
    expect(pending(raftarium)?.question.exchange).not.toBe(question.exchange);
  });

  it('does not repeat a correctly answered question for other nodes, but does in a new run', () => {
    const raftarium = startPredicting();
    // Of the four voters, only two are asked about: the first answer is wrong, and the second is right.
    expect(countVoteQuestions(raftarium)).toBe(2);
    expect(countVoteQuestions(raftarium)).toBe(2);
  });

  it('accepts a number key only for an option of an open question', () => {
    const raftarium = startPredicting();
    const choose = (digit: number) => state(raftarium).tool?.actionForDigit?.(digit) ?? null;
    expect(choose(1)).toBeNull();
    playUntilStopped(raftarium);
    expect(choose(5)).toBeNull();
    choose(1)!();
    expect(pending(raftarium)?.answer).toBe('granted');
    expect(choose(1)).toBeNull();
  });

  it('counts correct Raft’s outcome as right when a bug causes another', () => {
    const raftarium = startPredicting();
    raftarium.startNewRun(loadScenario('figure-8-mistake').run.origin);
    for (let i = 0; i < 60 && pending(raftarium)?.question.outcome !== 'commits'; i++) {
      raftarium.play();
      playUntilStopped(raftarium);
    }
    expect(pending(raftarium)).toMatchObject({
      answer: null,
      question: { outcome: 'commits', byPaper: 'earlier-term', fact: { despite: 'earlier-term' } },
    });
    const [right, answers] = score(raftarium);
    submitPrediction(raftarium, 'earlier-term');
    expect(score(raftarium)).toEqual([right! + 1, answers! + 1]);
  });

  it('asks nothing while only heartbeats are sent', { tags: 'slow' }, () => {
    const raftarium = startPredicting();
    for (let i = 0; i < 40 && findLeader(state(raftarium).moment.world) === null; i++) {
      raftarium.play();
      playUntilStopped(raftarium);
    }
    // Each follower hears its leader for the first time once.
    for (let i = 0; i < 20 && !state(raftarium).playing; i++) {
      raftarium.play();
      playUntilStopped(raftarium);
    }
    const { time } = raftarium.playhead();
    playUntilStopped(raftarium);
    expect(raftarium.playhead().time).toBeGreaterThan(time + 1000);
    expect(pending(raftarium)).toBeNull();
  });

  it(
    'counts every actual outcome as right, and keeps the score across scenarios',
    { tags: 'slow' },
    () => {
      const raftarium = startPredicting();
      for (const name of ['figure-8', 'conflicting-tail'] as const) {
        const before = score(raftarium)[1]!;
        const { run, view } = loadScenario(name);
        raftarium.startNewRun(run.origin);
        expect(view.branch).toBe(0);
        for (let i = 0; i < 20; i++) {
          raftarium.play();
          playUntilStopped(raftarium);
          if (pending(raftarium)?.answer === null)
            submitPrediction(raftarium, pending(raftarium)!.question.outcome);
        }
        const [right, answers] = score(raftarium);
        expect(right).toBe(answers);
        expect(answers).toBeGreaterThan(before + 5);
      }
    },
  );

  it('lets the run play without pausing once it is turned off', () => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    togglePredictionMode(raftarium);
    expect(state(raftarium).tool).toBeNull();
    raftarium.play();
    playUntilStopped(raftarium);
    expect(state(raftarium).playing).toBe(true);
  });
});

describe('The selection of a question', () => {
  it.each<[string, (raftarium: Raftarium) => void]>([
    ['answered', (raftarium) => submitPrediction(raftarium, wrongAnswer(raftarium))],
    ['skipped', (raftarium) => raftarium.stepEvent()],
    ['left', togglePredictionMode],
  ])('is cleared when the question is %s, so that no menu opens', (_, endQuestion) => {
    const raftarium = startPredicting();
    playUntilStopped(raftarium);
    raftarium.select({ kind: 'node', id: pending(raftarium)!.question.node });
    endQuestion(raftarium);
    expect(state(raftarium).selection).toBeNull();
  });
});
