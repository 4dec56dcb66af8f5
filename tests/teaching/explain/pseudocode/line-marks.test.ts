import { describe, expect, it } from 'vitest';
import { CAPABILITY_NAMES } from '../../../../src/core/raft/capabilities.js';
import type { Fact } from '../../../../src/core/simulation/facts.js';
import { lineExecutionForFacts } from '../../../../src/teaching/explain/pseudocode/pseudocode-line.js';
import { proceduresForCapabilities } from '../../../../src/teaching/explain/pseudocode/pseudocode-procedures.js';

/** How a fact marks the line that begins with a text: as written, as a deviation, or not at all. */
function markOf(start: string, fact: object): 'as written' | 'deviates' | null {
  const line = proceduresForCapabilities(CAPABILITY_NAMES)
    .flatMap(({ lines }) => lines)
    .find(({ text }) => text.startsWith(start));
  const execution = lineExecutionForFacts(line!, [fact as Fact]);
  if (execution === null) return null;
  return execution.asWritten ? 'as written' : 'deviates';
}

const JOINT = { voters: [['S1'], ['S2']], learners: [] };

describe.each<[string, object, readonly (readonly [object, string | null])[]]>([
  [
    'return yes; keep term',
    { kind: 'pre-vote-granted', rule: 'pre-vote' },
    [
      [{}, 'as written'],
      [{ resetsTimer: true }, 'deviates'],
      [{ despite: 'has-leader' }, 'deviates'],
    ],
  ],
  [
    'if term = currentTerm: start election',
    { kind: 'timeout-now-ignored', rule: 'transfer', currentTerm: 2 },
    [
      [{ kind: 'election-started', term: 2 }, 'as written'],
      [{ term: 1 }, 'as written'],
      [{ term: 2 }, 'deviates'],
    ],
  ],
  [
    'if votes ≥ majority: become leader',
    { kind: 'vote-counted', rule: 'candidates-2', granted: true, needed: 2 },
    [
      [{ votes: 1 }, 'as written'],
      [{ votes: 2 }, 'deviates'],
    ],
  ],
  [
    'if voteGranted for the first time',
    { kind: 'vote-counted', rule: 'candidates-2', granted: true, votes: 2 },
    [
      [{ again: true }, 'as written'],
      [{ again: true, despite: 'twice' }, 'deviates'],
    ],
  ],
  [
    'if votes ≥ majority',
    { kind: 'became-leader', rule: 'candidates-2', votes: 2, clusterSize: 3 },
    [
      [{ old: { count: 2, needed: 2, size: 3 } }, 'as written'],
      [{ old: { count: 1, needed: 2, size: 3 } }, 'deviates'],
      [{ votes: 1 }, 'deviates'],
    ],
  ],
  [
    'if log[prevLogIndex].term',
    { kind: 'append-accepted', rule: 'append-entries-2', prevLogIndex: 2 },
    [
      [{ despite: 'no-match' }, 'deviates'],
      [{ despite: 'stored-already' }, 'as written'],
      [{ uncompared: true }, null],
      [{ snapshot: 3 }, null],
      [{ snapshot: 2 }, 'as written'],
    ],
  ],
  [
    'a majority (self included)',
    { kind: 'committed', rule: 'leaders-4' },
    [
      [{ despite: 'too-few' }, 'deviates'],
      [{ despite: 'earlier-term' }, 'as written'],
    ],
  ],
  [
    'raise matchIndex to prevLogIndex',
    { kind: 'append-acknowledged', rule: 'leaders-3', before: 2, despite: { vouched: 1 } },
    [
      [{ matchIndex: 2 }, 'as written'],
      [{ matchIndex: 3 }, 'deviates'],
    ],
  ],
  [
    'if lastIncludedIndex ≤ commitIndex',
    { kind: 'snapshot-ignored', rule: 'snapshots', commitIndex: 2 },
    [
      [{ lastIncludedIndex: 2 }, 'as written'],
      [{ lastIncludedIndex: 3 }, 'deviates'],
    ],
  ],
  [
    'append the new configuration',
    { kind: 'configured', rule: 'members', how: 'appended' },
    [
      [{ configuration: { ...JOINT, voters: [['S2']] } }, 'as written'],
      [{ configuration: JOINT }, null],
    ],
  ],
])('The line “%s…”', (start, fact, cases) => {
  it.each(cases)('with %j is marked %j', (changes, mark) => {
    expect(markOf(start, { ...fact, ...changes })).toBe(mark);
  });
});
