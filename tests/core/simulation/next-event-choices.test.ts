import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  listNextEventChoices,
  type NextEventChoices,
} from '../../../src/core/simulation/next-event-choices.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { formatMessageEnds, TestRun } from '../../support/test-run.js';

const choices = (run: TestRun) => listNextEventChoices(run.world);

const summarize = ({ messages, timers }: NextEventChoices) => ({
  messages: messages.map(({ id }) => id),
  timers: timers.map(({ node, kind }) => `${node} ${kind}`),
});

/** The commands for all possible events. */
const commandsOf = ({ messages, timers }: NextEventChoices): readonly SimulationCommand[] => [
  ...messages.map(({ id }): SimulationCommand => ({ do: 'deliver', exchange: id })),
  ...timers.map(({ command }) => command),
  ...messages.map(({ id }): SimulationCommand => ({ do: 'drop', exchange: id })),
];

describe('the possible next events', () => {
  it('are the election timers in a new cluster, the earliest first (§5.2)', () => {
    const run = new TestRun({ seed: 1 });
    const order = run.world.servers
      .toSorted((a, b) => a.node.electionTimer!.deadline - b.node.electionTimer!.deadline)
      .map(({ id }) => `${id} election`);
    expect(summarize(choices(run))).toEqual({ messages: [], timers: order });
    const first = choices(run).timers[0]!.node;
    run.next();
    expect(run.world.event).toMatchObject({ kind: 'timer', node: first });
  });

  it('include a candidate’s requests, its retry and its election timeout', () => {
    const run = new TestRun({ seed: 1 });
    run.do({ do: 'time-out', node: 'S2' });
    const { messages, timers } = choices(run);
    expect(messages.map(formatMessageEnds)).toEqual(run.world.exchanges.map(formatMessageEnds));
    expect(messages).toHaveLength(2);
    expect(timers.filter(({ node }) => node === 'S2')).toMatchObject([
      { kind: 'retry', command: { do: 'beat', node: 'S2' } },
      { kind: 'election', command: { do: 'time-out', node: 'S2' } },
    ]);
  });

  it('include no retry once all voters have replied', () => {
    const run = new TestRun({ seed: 1, nodes: 5 });
    run.do({ do: 'time-out', node: 'S1' });
    for (const node of ['S2', 'S3', 'S4', 'S5']) run.do({ do: 'time-out', node });
    // All four have voted for themselves, and refuse.
    for (let i = 0; i < 8; i++) {
      const message = choices(run).messages.find(({ from }) => from === 'S1')!;
      run.do({ do: 'deliver', exchange: message.id });
    }
    expect(summarize(choices(run)).timers).not.toContain('S1 retry');
    expect(summarize(choices(run)).timers).toContain('S1 election');
  });

  it('include a leader’s heartbeat, but no election timeout for it', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    const timers = choices(run).timers.filter(({ node }) => node === run.leader);
    expect(timers).toMatchObject([{ kind: 'heartbeat', command: { do: 'beat' } }]);
  });

  it('are empty for a leader without followers', () => {
    const run = new TestRun({ seed: 1, nodes: 1 }).untilLeader();
    expect(choices(run)).toEqual({ messages: [], timers: [] });
  });

  it('exclude timers of crashed or frozen nodes, and lost or held messages', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    const [down = '', frozen = ''] = run.others;
    run.do({ do: 'kill', node: down });
    run.do({ do: 'freeze', node: frozen });
    for (const { id, to } of choices(run).messages) {
      run.do({ do: to === down ? 'drop' : 'deliver', exchange: id });
    }
    expect(summarize(choices(run))).toEqual({ messages: [], timers: [`${run.leader} heartbeat`] });
  });
});

describe('a run in which the user picks each event', { timeout: 600_000 }, () => {
  it('elects a leader and commits an entry without any time passing', () => {
    const run = new TestRun({ seed: 1 });
    run.do({ do: 'time-out', node: 'S3' });
    const deliver = (from: string, to: string) => {
      const found = choices(run).messages.find(
        (message) => formatMessageEnds(message) === `${from} → ${to}`,
      );
      return run.do({ do: 'deliver', exchange: found?.id ?? -1 });
    };
    deliver('S3', 'S1');
    deliver('S1', 'S3');
    expect(run.leader).toBe('S3');
    run.do({ do: 'request', to: 'S3', command: 'SET x = 1' });
    for (let i = 0; i < 4 && run.node('S3').commitIndex === 0; i++) {
      deliver('S3', 'S2');
      deliver('S2', 'S3');
    }
    expect(run.node('S3').commitIndex).toBe(1);
    expect(run.answers).toMatchObject([{ index: 1, result: '1' }]);
    expect(run.world.time).toBe(0);
  });

  it('never has a choice refused, and never violates safety', { tags: 'slow' }, async () => {
    const picks = fc.array(fc.nat(1000), { minLength: 60, maxLength: 120, size: 'max' });
    await fc.assert(
      fc.property(fc.nat(), fc.constantFrom(3, 5), picks, (seed, nodes, picks) => {
        const run = new TestRun({ seed, nodes });
        picks.forEach((pick, i) => {
          if (i % 20 === 19) run.do({ do: 'request', to: 'leader', command: `SET x = ${i}` });
          const commands = commandsOf(choices(run));
          const facts = run.do(commands[pick % commands.length]!);
          expect(facts[0]?.kind).not.toBe('command-refused');
        });
        expect(run.world.time).toBe(0);
        expect(run.safety.violations).toEqual([]);
      }),
      { numRuns: 30, seed: 1 },
    );
  });
});
