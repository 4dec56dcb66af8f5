import { describe, expect, it } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import {
  checkSafety,
  EMPTY_SAFETY_CHECKER_STATE,
  initialSafetyState,
} from '../../../src/core/safety/check-safety.js';
import {
  checkedProperties,
  logContainsEntry,
  wasEverCommitted,
} from '../../../src/core/safety/safety-state.js';
import { worldWithNodes } from '../../support/manual-cluster.js';
import { entriesFrom, entryAt, leaderWith, logOf, nodeWith } from '../../support/nodes.js';
import { applied, checkEvents, compacted, type HandMadeEvent } from './hand-made-events.js';

const follower = (id: string, log = Log.empty) => nodeWith({ id, log });
const leader = (id: string, currentTerm: number, log = Log.empty, commitIndex = 0) =>
  leaderWith({ id, currentTerm, log, commitIndex });
const violations = (...events: HandMadeEvent[]) => checkEvents(events).violations;
const broken = (...events: HandMadeEvent[]) =>
  violations(...events).map(({ property }) => property);
const OTHER = { term: 1, command: 'SET x = other' };

it('A guarantee for clients is listed only with its capability', () => {
  expect(checkedProperties(['sessions']).slice(5)).toEqual(['exactly-once']);
  expect(checkedProperties(['read-index']).slice(5)).toEqual(['fresh-reads']);
});

describe('The first state', () => {
  it('records each committed or applied entry once, with the first node that has it', () => {
    const world = worldWithNodes(
      applied('S1', logOf(1)).node,
      follower('S2', logOf(1, 2, 2)),
      follower('S3', logOf(1)),
    );
    const safety = initialSafetyState(world, [{ committed: 1 }, { committed: 2 }]);
    const first = { node: 'S1', entry: entryAt(1, 1) };
    expect([...safety.committed]).toMatchObject([first, { node: 'S2', entry: entryAt(2, 2) }]);
    expect([...safety.applied]).toMatchObject([first]);
  });

  it('records a server that starts as leader', () => {
    const event = { kind: 'start', leader: 'S1', facts: [] } as const;
    const { leaders } = initialSafetyState({ ...worldWithNodes(leader('S1', 2)), event });
    expect([...leaders]).toMatchObject([{ node: 'S1', term: 2 }]);
  });
});

it('A server that appears in an event is not yet checked', () => {
  const cluster = { time: 0, events: 0, servers: [{ node: leader('S1', 1) }] };
  const safety = checkSafety(EMPTY_SAFETY_CHECKER_STATE, { ...cluster, servers: [] }, cluster);
  expect(safety).toBe(EMPTY_SAFETY_CHECKER_STATE);
});

describe('An election', () => {
  it('may have the same winner twice in a term', () => {
    expect(broken(leader('S1', 1), follower('S1'), leader('S1', 1))).toEqual([]);
  });

  it('is noticed if a leader is next seen leading a later term', () => {
    expect(broken(leader('S1', 1), leader('S2', 2), leader('S1', 2))).toEqual(['election-safety']);
  });

  it('for a term that is over is no violation, and is recorded in term order', () => {
    const safety = checkEvents([leader('S1', 1), leader('S2', 3), leader('S3', 2)]);
    expect(Array.from(safety.leaders, ({ term }) => term)).toEqual([1, 2, 3]);
    expect(safety.violations).toEqual([]);
  });

  it('does not require entries that were committed in its own term', () => {
    expect(broken(leader('S1', 1, logOf(1), 1), leader('S2', 1))).toEqual(['election-safety']);
  });

  it('does not blame the winner for entries that it lost as a follower', () => {
    expect(broken(follower('S1', logOf(1)), leader('S1', 2))).toEqual([]);
  });
});

describe('A commit', () => {
  const log = logOf(1);

  it('is remembered by its index and term', () => {
    const safety = checkEvents([leader('S1', 1, logOf(1, 1), 1)]);
    expect(wasEverCommitted(safety, 1, entryAt(1, 1))).toBe(true);
    expect(wasEverCommitted(safety, 1, entryAt(1, 2))).toBe(false);
    expect(wasEverCommitted(safety, 2, entryAt(2, 1))).toBe(false);
  });

  it.each([
    ['counts if the leader resigns in the same event', leader('S1', 1, log), null, 1],
    ['does not count if a leader learns it from a rival', leader('S1', 1, log), 'S2', 0],
    ['does not count at a follower', follower('S1', log), null, 0],
  ])('%s', (_, before, leaderId, count) => {
    const after = nodeWith({ currentTerm: 1, log, commitIndex: 1, leaderId });
    expect(checkEvents([before, after]).committed.length).toBe(count);
  });

  it('is not credited to a leader that knew of it before its election', () => {
    const events = [nodeWith({ log, commitIndex: 1 }), leader('S1', 2, log, 1)];
    expect(checkEvents(events).committed.length).toBe(0);
  });

  it('by an old leader is safe if the later leader has the entry', () => {
    expect(broken(leader('S2', 2, log), leader('S1', 1, log, 1))).toEqual([]);
  });
});

describe('Log Matching', () => {
  it('remembers every term that was stored at an index', () => {
    const events = [
      follower('S1', logOf(2)),
      follower('S2', logOf(1)),
      follower('S3', Log.of([OTHER])),
    ];
    expect(violations(...events)).toMatchObject([{ nodes: ['S2', 'S3'], index: 1 }]);
    expect(violations(...events)[0]).not.toHaveProperty('earlierLog');
  });

  it('reports an entry only once while the log changes after it', () => {
    const log = Log.of([OTHER]);
    const versions = [log, log.append(entryAt(2, 2)), log.append(entryAt(2, 3))];
    expect(broken(follower('S1', logOf(1)), ...versions.map((one) => follower('S2', one)))).toEqual(
      ['log-matching'],
    );
  });

  it.each([
    ['command', Log.of([entryAt(1, 1), { ...OTHER, term: 3 }]), null],
    ['previous term', logOf(2, 3), [1, 2]],
    ['previous term through a snapshot', compacted(1, 2, entriesFrom(2, 3)), [1, 2]],
  ])('refers to a node’s earlier log if an entry gets another %s', (_, log, previousTerms) => {
    expect(violations(follower('S1', logOf(1, 3)), follower('S1', log))).toMatchObject([
      { property: 'log-matching', index: 2, earlierLog: { previousTerms } },
    ]);
  });
});

describe('A snapshot', () => {
  it.each([
    [1, 1, false],
    [1, 2, true],
    [1, 3, false],
    [2, 1, false],
    [2, 2, true],
    [2, 3, true],
  ])('up to index %i and term %i can hold entry 1 from term 2: %s', (index, term, canHold) => {
    expect(
      logContainsEntry(compacted(index, term), 1, { entry: entryAt(1, 2), node: 'S1', term: 2 }),
    ).toBe(canHold);
  });

  it('must end with the entry that was applied at its index', () => {
    const first = applied('S1', logOf(1, 1));
    expect(violations(first, applied('S2', compacted(2, 1)))).toEqual([]);
    expect(violations(first, applied('S2', compacted(2, 3)))).toMatchObject([
      { property: 'state-machine-safety', nodes: ['S1', 'S2'], index: 2, term: 3 },
    ]);
  });

  it('of unseen entries exempts those entries from the checks', () => {
    const events = [
      applied('S1', compacted(1, 1)),
      applied('S2', logOf(1)),
      applied('S3', Log.of([OTHER])),
    ];
    expect(broken(...events, leader('S2', 2, logOf(1)))).toEqual([]);
    expect(wasEverCommitted(checkEvents(events), 1, OTHER)).toBe(false);
  });

  it('of unseen entries does not exempt the entries after it', () => {
    const first = applied('S1', compacted(1, 1, [OTHER]));
    expect(broken(first, applied('S2', logOf(1, 1)))).toEqual([
      'log-matching',
      'state-machine-safety',
    ]);
  });

  it('of millions of unseen entries takes no memory, and elections are still checked', () => {
    const log = compacted(2_000_001, 1);
    expect(initialSafetyState(worldWithNodes(follower('S1', log))).stored.length).toBe(0);
    const safety = checkEvents([leader('S1', 1, log), leader('S2', 1, log)]);
    expect(safety.stored.length).toBe(0);
    expect(safety.violations).toMatchObject([{ property: 'election-safety' }]);
  });
});

describe('A wrong entry that a node applies', () => {
  const log = logOf(2);

  it('is not reported again with the next entry', () => {
    const next = applied('S2', log.append(entryAt(2, 2)));
    expect(broken(applied('S1', logOf(1)), applied('S2', log), next)).toHaveLength(1);
  });

  it.each([1, 2])('is reported again after a restart with %i entries', (length) => {
    const last = applied('S2', log.append(entryAt(2, 2)).truncate(length));
    const restart = follower('S2', last.node.log);
    expect(broken(applied('S1', logOf(1)), applied('S2', log), last, restart, last)).toHaveLength(
      2,
    );
  });

  it('is reported if the first node applied past the end of its log', () => {
    expect(broken(nodeWith({ lastApplied: 1 }), applied('S2', log))).toEqual([
      'state-machine-safety',
    ]);
  });
});
