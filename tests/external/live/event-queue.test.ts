import { describe, expect, it } from 'vitest';
import { ClockAligner } from '../../../src/external/live/clock-aligner.js';
import { LiveEventQueue } from '../../../src/external/live/event-queue.js';
import type {
  NodeStepEvent,
  NodeStepEventInput,
  NodeStepEventRequest,
} from '../../../src/core/server/node-step-event.js';
import { appendEntries } from '../../support/nodes.js';

const HEARTBEAT = appendEntries();

const EMPTY: NodeStepEvent['state'] = {
  currentTerm: 1,
  votedFor: null,
  log: { length: 0, from: 1, entries: [] },
  commitIndex: 0,
  lastApplied: 0,
  leaderId: null,
  electionTimer: null,
  candidacy: null,
  leadership: null,
  machine: {},
  paused: false,
  cut: [],
};

function step(
  node: string,
  at: number,
  input: NodeStepEventInput,
  sends: readonly string[] = [],
  answers: readonly string[] = [],
): NodeStepEvent {
  if (HEARTBEAT.path !== '/append_entries') throw new Error('no heartbeat');
  const { path, body } = HEARTBEAT;
  return {
    seq: 1,
    boot: node,
    node,
    at,
    input,
    sends: sends.map((exchange): NodeStepEventRequest => ({ exchange, to: 'S9', path, body })),
    answers: answers.map((exchange) => ({
      exchange,
      status: 200,
      body: { term: 1, success: true, matchIndex: 0 },
    })),
    facts: [],
    state: EMPTY,
  };
}

const deadline: NodeStepEventInput = { kind: 'deadline' };
const request = (exchange: string): NodeStepEventInput => ({
  kind: 'command',
  exchange,
  from: 'S1',
  command: 'GET x',
});
const reply = (exchange: string): NodeStepEventInput => ({
  kind: 'reply',
  exchange,
  from: 'S2',
  status: 200,
  body: { term: 1, success: true, matchIndex: 0 },
});

/** The order and times of events from a queue: `S1 10`. */
function dequeueAll(
  steps: readonly NodeStepEvent[],
  clocks = new ClockAligner(),
): readonly string[] {
  const queue = new LiveEventQueue(clocks);
  for (const one of steps) queue.enqueue({ kind: 'step', step: one });
  const taken = [];
  for (let next = queue.dequeue(1e9); next !== null; next = queue.dequeue(1e9)) {
    const { event, at } = next;
    taken.push(
      `${event.kind === 'step' ? event.step.node : event.node} ${Math.round(at * 100) / 100}`,
    );
  }
  return taken;
}

describe('The queue of live events', () => {
  it('returns the events of all processes in order of time', () => {
    const steps = [step('S1', 10, deadline), step('S1', 30, deadline), step('S2', 20, deadline)];
    expect(dequeueAll(steps)).toEqual(['S1 10', 'S2 20', 'S1 30']);
  });

  it('holds an event until its time', () => {
    const queue = new LiveEventQueue(new ClockAligner());
    queue.enqueue({ kind: 'step', step: step('S1', 10, deadline) });
    expect(queue.dequeue(9.99)).toBeNull();
    expect(queue.dequeue(10)?.at).toBe(10);
    expect(queue.dequeue(1e9)).toBeNull();
  });

  it('returns a request’s arrival after its sending, and corrects the receiver’s clock', () => {
    const steps = [
      step('S2', 5, request('a')),
      step('S2', 25, deadline),
      step('S1', 10, deadline, ['a']),
    ];
    expect(dequeueAll(steps)).toEqual(['S1 10', 'S2 10.01', 'S2 30.01']);
  });

  it('returns a reply’s arrival after its sending', () => {
    const steps = [step('S1', 5, reply('a')), step('S2', 10, request('b'), [], ['a'])];
    expect(dequeueAll(steps)).toEqual(['S2 10', 'S1 10.01']);
  });

  it('corrects clocks that depend on each other', () => {
    const steps = [
      step('S2', 1, request('a'), ['b']),
      step('S3', 2, request('b')),
      step('S1', 50, deadline, ['a']),
    ];
    expect(dequeueAll(steps)).toEqual(['S1 50', 'S2 50.01', 'S3 50.02']);
  });

  it('returns all events when their causes form a cycle', () => {
    const steps = [
      step('S1', 1, request('b')),
      step('S1', 2, deadline, ['a']),
      step('S2', 1, request('a')),
      step('S2', 2, deadline, ['b']),
    ];
    expect(dequeueAll(steps)).toHaveLength(4);
  });

  it('looks ahead to the arrival and outcome of an exchange, and marks it finished afterwards', () => {
    const queue = new LiveEventQueue(new ClockAligner());
    queue.enqueue({ kind: 'step', step: step('S2', 20, request('a')) });
    queue.enqueue({ kind: 'step', step: step('S1', 30, reply('a')) });
    const failure = { kind: 'failure', exchange: 'b', from: 'S2', failure: 'timed-out' } as const;
    queue.enqueue({ kind: 'step', step: step('S1', 40, failure) });
    expect(queue.lookahead.arrivalOf('a')).toBe(20);
    expect(queue.lookahead.outcomeOf('a')).toEqual({ at: 30, answered: true });
    expect(queue.lookahead.outcomeOf('b')).toEqual({ at: 40, answered: false });
    expect(queue.lookahead.arrivalOf('b')).toBeNull();
    expect(queue.lookahead.isFinished('a')).toBe(false);
    queue.dequeue(100);
    expect(queue.lookahead.arrivalOf('a')).toBeNull();
    expect(queue.lookahead.isFinished('a')).toBe(true);
  });
});

describe('A process’s clock', () => {
  it('is aligned as if its fastest event took no time', () => {
    const clocks = new ClockAligner();
    clocks.recordArrival('a', 1000, 57);
    clocks.recordArrival('a', 1010, 65);
    clocks.recordArrival('a', 1020, 90);
    expect(clocks.toPageTime('a', 1010)).toBe(65);
    expect(clocks.toPageTime('a', 1000)).toBe(55);
  });

  it('only moves forward once it has been used', () => {
    const clocks = new ClockAligner();
    clocks.recordArrival('a', 1000, 60);
    clocks.fixOffset('a');
    clocks.recordArrival('a', 1010, 65);
    expect(clocks.toPageTime('a', 1000)).toBe(60);
    clocks.setForward('a', 1000, 70);
    expect(clocks.toPageTime('a', 1000)).toBe(70);
    clocks.setForward('a', 1000, 50);
    expect(clocks.toPageTime('a', 1000)).toBe(70);
  });

  it('is set back when slow first events put it far ahead, and then moves forward by 250 ms at most', () => {
    const clocks = new ClockAligner();
    clocks.recordArrival('a', 1000, 4060);
    clocks.fixOffset('a');
    clocks.recordArrival('a', 1100, 1165);
    expect(clocks.toPageTime('a', 1100)).toBe(1165);
    expect(clocks.setForward('a', 1100, 1170)).toBe(true);
    expect(clocks.setForward('a', 1100, 4000)).toBe(true);
    expect(clocks.toPageTime('a', 1100)).toBe(1165 + 250);
    expect(clocks.setForward('a', 1100, 4000)).toBe(false);
  });
});
