import { describe, expect, it } from 'vitest';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { timeOut, write } from '../../../support/short-runs.js';

const FRAME_MS = 20;

/** Five servers, of which S1 has just asked for votes. */
function pageInElection(): Raftarium {
  const page = createRaftarium({ seed: 1, nodes: 5 }, returningVisitorPreferences);
  page.dispatch(timeOut('S1'));
  page.animateStepsWhile(() => true);
  return page;
}

/** Takes a step. Returns what `read` gives in each frame, including the one with the result. */
function framesOfStep<Value>(page: Raftarium, read: () => Value): readonly Value[] {
  page.stepOver(1);
  const frames = [read()];
  while (page.store.getState().isAnimatingStep) {
    page.advanceStepAnimation(FRAME_MS);
    frames.push(read());
  }
  return frames;
}

const nodesOf = ({ moment }: AppState) => moment.world.servers.map(({ node }) => node);

describe('While a round plays,', () => {
  it('the diagrams count each vote as it arrives', () => {
    const page = pageInElection();
    page.stepOver(1);
    const votes = framesOfStep(page, () => {
      const { candidacy } = nodesOf(page.drawnStore.getState())[0]!;
      return candidacy?.granted.length ?? 'leader';
    });
    expect([...new Set(votes)]).toEqual([1, 2, 'leader']);
  });

  it('an entry is in the drawn log before its acknowledgement is on its way', () => {
    const page = pageInElection();
    while (!page.store.getState().isAtRest) framesOfStep(page, () => null);
    page.dispatchAll([write(1)]);
    const frames = framesOfStep(page, () => ({
      copies: nodesOf(page.drawnStore.getState()).filter(({ log }) => log.length > 0).length,
      replies: page.visiblePlayhead().moment.world.exchanges.filter(({ reply }) => reply).length,
    }));
    expect(new Set(frames.map(({ copies }) => copies)).size).toBeGreaterThan(2);
    expect(frames.filter(({ copies, replies }) => replies !== copies - 1)).toEqual([]);
  });

  it('the marks of the earlier step stay until the first server changes', () => {
    const page = pageInElection();
    const frames = framesOfStep(page, () => {
      const state = page.drawnStore.getState();
      const hasVote = nodesOf(state).filter(({ votedFor }) => votedFor !== null).length > 1;
      return `${hasVote ? 'a vote' : 'no vote'}, ${state.highlight?.latest.fact.kind ?? 'no marks'}`;
    });
    expect([...new Set(frames)]).toEqual([
      'no vote, election-started',
      'a vote, no marks',
      'a vote, vote-granted',
    ]);
  });

  it('backwards, the diagrams change only at the end', () => {
    const page = pageInElection();
    framesOfStep(page, () => null);
    page.stepOver(-1);
    page.advanceStepAnimation(450);
    expect(page.store.getState().isAnimatingStep).toBe(true);
    expect(page.drawnStore.getState()).toBe(page.store.getState());
  });

  it('the rest of the page changes only once, after about a second', () => {
    const page = pageInElection();
    const { span } = page.store.getState();
    const spans = framesOfStep(page, () => page.store.getState().span);
    expect(spans.findIndex((one) => one !== span)).toBe(spans.length - 1);
    expect((spans.length * FRAME_MS) / 1000).toBeCloseTo(1, 1);
  });

  it('a press finishes it, and takes the next step', () => {
    const [page, unhurried] = [pageInElection(), pageInElection()];
    page.stepOver(1);
    page.advanceStepAnimation(900);
    expect(page.drawnStore.getState().moment).not.toBe(page.store.getState().moment);
    page.stepOver(1);
    page.finishStepAnimation();
    for (const _ of [1, 2]) framesOfStep(unhurried, () => null);
    expect(page.drawnStore.getState()).toBe(page.store.getState());
    expect(page.playhead().time).toBe(unhurried.playhead().time);
  });
});

it('A step by one message takes half a second', () => {
  const page = pageInElection();
  page.updatePreferences({ stepSize: 'message' });
  const frames = framesOfStep(page, () => null);
  expect((frames.length * FRAME_MS) / 1000).toBeCloseTo(0.5, 1);
});
