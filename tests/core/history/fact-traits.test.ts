import { describe, expect, it } from 'vitest';
import { factTrait } from '../../../src/core/history/fact-traits.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { findServer } from '../../../src/core/simulation/world.js';
import { playEvents } from '../../support/random-runs.js';

const entriesOf = (fact: Fact) => factTrait(fact, 'entries');

describe('The entry range of a fact', () => {
  it('lies within the node’s log after the event', () => {
    const run = playEvents(
      {
        seed: 5,
        settings: { loss: 0.1 },
        agenda: [300, 400, 500, 600].map((at) => ({
          at,
          command: { do: 'request', to: 'leader', command: `SET x = ${at}` },
        })),
      },
      400,
    );
    const kinds = new Set<string>();
    for (const { event, fact } of run.branch(0).tip.feed) {
      const range = entriesOf(fact);
      if (range === null || fact.kind === 'append-refused') continue;
      const { node, from, to } = range;
      const log = findServer(run.at(0, event).world, node)!.node.log;
      kinds.add(fact.kind);
      expect(from).toBeGreaterThan(0);
      expect(to).toBeGreaterThanOrEqual(from);
      expect(to).toBeLessThanOrEqual(log.length);
    }
    expect([...kinds].sort()).toEqual([
      'append-accepted',
      'commit-learned',
      'committed',
      'entry-stored',
    ]);
  });

  it('covers only the new entries of a request that repeats old ones', () => {
    expect(
      entriesOf({
        kind: 'append-accepted',
        rule: 'append-entries-4',
        node: 'S2',
        leader: 'S1',
        term: 1,
        prevLogIndex: 3,
        entries: 4,
        from: 6,
        stored: 2,
      }),
    ).toEqual({ node: 'S2', from: 6, to: 7 });
  });

  it('is the missing or conflicting index for a rejection, and null if no index is involved', () => {
    const refusal = { kind: 'append-refused', node: 'S2', leader: 'S1', term: 2 } as const;
    expect(
      entriesOf({
        ...refusal,
        rule: 'append-entries-2',
        reason: 'no-entry',
        prevLogIndex: 4,
        prevLogTerm: 1,
        lastLogIndex: 2,
        ownTerm: null,
      }),
    ).toEqual({ node: 'S2', from: 4, to: 4 });
    expect(
      entriesOf({ ...refusal, rule: 'append-entries-1', reason: 'stale-term', currentTerm: 3 }),
    ).toBeNull();
    expect(
      entriesOf({ kind: 'heartbeat-sent', rule: 'leaders-1', node: 'S1', term: 1 }),
    ).toBeNull();
  });
});
