import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  PSEUDOCODE_PROCEDURES,
  proceduresForCapabilities,
} from '../../../../src/teaching/explain/pseudocode/pseudocode-procedures.js';
import { lineExecutionForFacts } from '../../../../src/teaching/explain/pseudocode/pseudocode-line.js';
import {
  PAPER_SECTION_BY_RULE,
  type RaftFact,
  type RuleId,
} from '../../../../src/core/raft/facts.js';
import { advanceWorldOneEvent } from '../../../../src/core/simulation/advance-world.js';
import { createWorld, type World } from '../../../../src/core/simulation/world.js';
import { arbitraryDocument } from '../../../support/random-documents.js';
import { SavedRunReplayer } from '../../../../src/core/history/saved-run-replayer.js';
import {
  appendEntries,
  DEADLINE,
  leaderWith,
  logOf,
  nodeWith,
  requestVote,
  stepNode,
} from '../../../support/nodes.js';

const LINES = PSEUDOCODE_PROCEDURES.flatMap(({ lines }) => lines);

/** The lines executed according to these facts, with their values. */
function markedLines(facts: readonly RaftFact[]): readonly string[] {
  return LINES.flatMap((line) => {
    const mark = lineExecutionForFacts(line, facts);
    return mark === null ? [] : [`${line.text} ${mark.values}`.trim()];
  });
}

/** Facts that mark no line, and marked lines without a fact of their rule. */
function disagreements({ event: { facts } }: World): readonly string[] {
  const citing = facts.filter((fact) => 'rule' in fact);
  const unmarked = citing.filter((fact) =>
    LINES.every((line) => lineExecutionForFacts(line, [fact]) === null),
  );
  const unfounded = LINES.filter((line) => {
    const mark = lineExecutionForFacts(line, facts);
    if (mark === null) return false;
    const founded = citing.some(({ rule }) => line.rules.includes(rule));
    return !founded || /undefined|NaN|\[object/.test(mark.values);
  });
  return [
    ...unmarked.map(({ kind, rule }) => `${kind}, ${rule}`),
    ...unfounded.map(({ text }) => text),
  ];
}

describe('the pseudocode', () => {
  it(
    'highlights a line exactly when a fact cites a rule, in runs of all kinds',
    { tags: 'slow' },
    async () => {
      await fc.assert(
        fc.property(arbitraryDocument, ({ run: data }) => {
          const run = SavedRunReplayer.of(data).run;
          for (const { id, tip } of run.branches) {
            for (let events = 0; events <= tip.world.events; events++) {
              expect(disagreements(run.at(id, events).world)).toEqual([]);
            }
          }
        }),
        { numRuns: 30 },
      );
    },
  );

  it(
    'highlights a line exactly when a fact cites a rule, in long runs with message loss',
    { tags: 'slow' },
    async () => {
      await fc.assert(
        fc.property(fc.nat(9999), fc.constantFrom(0, 0.2), (seed, loss) => {
          const agenda = [500, 600, 700].map((at) => ({
            at,
            command: { do: 'request', to: 'leader', command: 'SET x = 1' } as const,
          }));
          let world = createWorld({ seed, nodes: 5, settings: { loss }, agenda });
          for (let events = 0; events < 600; events++) {
            world = advanceWorldOneEvent(world);
            expect(disagreements(world)).toEqual([]);
          }
        }),
        { numRuns: 20 },
      );
    },
  );

  it('does not show fast backup as a deviation from the pseudocode', () => {
    const fact = {
      kind: 'next-index-lowered',
      rule: 'leaders-3',
      node: 'S1',
      follower: 'S2',
      before: 9,
      nextIndex: 2,
    } as const;
    const marks = proceduresForCapabilities(['fast-backup']).flatMap(({ lines }) =>
      lines.flatMap((line) => lineExecutionForFacts(line, [fact]) ?? []),
    );
    expect(marks.map(({ asWritten }) => asWritten)).toEqual([true, true]);
  });

  it('has a line for every rule', () => {
    const known = new Set(LINES.flatMap(({ rules }) => rules));
    expect([...known].sort()).toEqual((Object.keys(PAPER_SECTION_BY_RULE) as RuleId[]).sort());
  });

  it('shows the values that each executed line compared', () => {
    expect(
      markedLines(stepNode(nodeWith({ currentTerm: 4 }), requestVote({ term: 2 })).facts),
    ).toEqual(['if term < currentTerm: 2 < 4', 'return (currentTerm, false)']);
    const follower = nodeWith({ currentTerm: 4, leaderId: 'S2', log: logOf(1, 1, 3) });
    const ahead = appendEntries({ term: 4, prevLogIndex: 5, prevLogTerm: 4 });
    expect(markedLines(stepNode(follower, ahead).facts)).toEqual([
      'if log[prevLogIndex].term ≠ prevLogTerm: 5 > 3',
      'return (currentTerm, false)',
    ]);
    const heartbeat = appendEntries({ term: 4, prevLogIndex: 3, prevLogTerm: 3, leaderCommit: 2 });
    expect(markedLines(stepNode(follower, heartbeat).facts)).toEqual([
      'if log[prevLogIndex].term ≠ prevLogTerm: false',
      'if leaderCommit > commitIndex: 2 > 0',
      'raise commitIndex to min(leaderCommit, last new index) commitIndex = 2',
      'return (currentTerm, true)',
      'while commitIndex > lastApplied: 2 > 0',
      'lastApplied ← lastApplied + 1 lastApplied = 2',
      'apply log[lastApplied] to state machine',
    ]);
    expect(markedLines(stepNode(leaderWith(), DEADLINE).facts)).toEqual([
      'send AppendEntries to all other servers',
    ]);
  });
});

it('A new leader appends its empty entry before the AppendEntries that carry it', () => {
  const lines = PSEUDOCODE_PROCEDURES.find(({ id }) => id === 'leader')!.lines.map(
    ({ text }) => text,
  );
  expect(lines.indexOf('append an empty entry of this term')).toBe(
    lines.indexOf('send AppendEntries to all other servers') - 1,
  );
});
