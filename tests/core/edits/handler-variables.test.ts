import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  EDITABLE_LINES,
  lineVariablesOf,
  variablesOfEditableLine,
  type EditableLineName,
  type LineEdits,
} from '../../../src/core/edits/editable-lines.js';
import { ETCD_CAPABILITIES } from '../../../src/core/raft/capabilities.js';
import { diskWithTerms } from '../../../src/teaching/bug-lab/repro-builders.js';
import { driveRandomly } from '../../../src/teaching/model-check/driver/drive-randomly.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import { StillRun } from '../../support/still-run.js';

const LINES = Object.keys(EDITABLE_LINES) as EditableLineName[];

/** The values that are computed for a single line. */
const LOCAL_VARIABLES: Partial<Record<EditableLineName, readonly string[]>> = {
  'vote-resets-timer': ['voteGranted'],
  'hears-leader': ['ago', 'electionTimeout'],
  'first-match': ['oldMatchIndex', 'ledBefore'],
  conflict: ['i', 'new'],
  'delete-to': ['i', 'new'],
  append: ['i', 'new'],
  'after-hint': ['hint'],
};

it('offers each line of a handler the variables that the docs list for that handler', () => {
  const [, table = ''] = readFileSync('docs/reference/editable-lines.md', 'utf8').split(
    '## Variables of a handler',
  );
  const listed: string[] = [];
  for (const row of table.match(/^\|.*`.*/gm) ?? []) {
    const [lines = [], variables = []] = row
      .split('|')
      .slice(2)
      .map((cell) => cell.match(/[\w-]+/g) ?? []);
    listed.push(...lines);
    for (const line of lines as EditableLineName[])
      expect(
        variablesOfEditableLine(line)
          .map(([name]) => name)
          .toSorted(),
      ).toEqual([...variables, ...(LOCAL_VARIABLES[line] ?? []), 'n'].toSorted());
  }
  expect(listed).toEqual(
    expect.arrayContaining(LINES.filter((line) => EDITABLE_LINES[line].handler)),
  );
});

/** Plays random runs, and returns the kinds of facts in each. */
const runsWith = (edits: LineEdits): readonly string[] =>
  Array.from({ length: 100 }, (_, seed) => {
    const capabilities = [[], ['snapshots'] as const, ETCD_CAPABILITIES][seed % 3]!;
    const run = driveRandomly(new DrivenRun({ seed, capabilities, edits }, () => () => null), seed);
    return run.playedSteps.flatMap(({ after }) => after.event.facts.map(({ kind }) => kind)).join();
  });

describe('a shared variable', { timeout: 60_000 }, () => {
  it('can be read wherever its line is evaluated', { tags: 'slow' }, () => {
    const texts = LINES.map((line) => {
      const { text, type, handler } = EDITABLE_LINES[line];
      const numbers = lineVariablesOf(line)
        .filter((one) => one.type === 'number')
        .map(({ name }) => name);
      // This is 0, unless a variable is undefined.
      const zero = `max(0, min(${[0, ...numbers].join()}))`;
      if (handler === undefined) return [line, text];
      return [line, type === 'number' ? `${text} + ${zero}` : `(${text}) = (${zero} = 0)`];
    });
    expect(runsWith(Object.fromEntries(texts) as LineEdits)).toEqual(runsWith({}));
  });

  it.each<[EditableLineName, EditableLineName]>([
    ['vote', 'up-to-date'],
    ['up-to-date', 'vote'],
  ])('lets %s take over the condition of %s', { tags: 'slow' }, (line, other) => {
    const edits = {
      [line]: `(${EDITABLE_LINES[line].text}) and (${EDITABLE_LINES[other].text})`,
      [other]: 'true',
    };
    for (let seed = 1; seed <= 100; seed++) {
      const [actual, expected] = [edits, {}].map(
        (lines) =>
          driveRandomly(new DrivenRun({ seed, edits: lines }, () => () => null), seed).origin
            .agenda,
      );
      expect(actual).toEqual(expected);
    }
  });

  it.each<[LineEdits, LineEdits]>([
    [{ vote: 'votedFor = null and term = currentTerm' }, { vote: 'votedFor = null' }],
    [
      {
        'count-vote':
          'voter ∉ votes and voteGranted and requestTerm = currentTerm and not isPreVote',
      },
      {},
    ],
    [{ 'follower-commit': 'max(commitIndex, min(leaderCommit, lastNewIndex))' }, {}],
    [{ 'next-index': 'prevLogIndex' }, {}],
    [{ 'first-entry': 'currentTerm * (nextIndex - lastLogIndex)' }, {}],
    [{ 'ready-to-change': 'committedTerm = currentTerm and changed ≤ 1 and not isChanging' }, {}],
  ])('gives %j the same runs as %j', { tags: 'slow' }, (edits, reference) => {
    expect(runsWith(edits)).toEqual(runsWith(reference));
  });

  it.each([
    ['term = 2 and currentTerm = 1', 1],
    ['term = currentTerm', 2],
  ])('tells a pre-vote’s term from the receiver’s, in %s', (refusal, termAfterwards) => {
    const run = new StillRun(['pre-vote'], { edits: { 'hears-leader': refusal } });
    run.timeOut('S2');
    expect(run.world.servers[1]!.node.currentTerm).toBe(termAfterwards);
  });

  it('still applies to a server that also has a bug', () => {
    const run = new StillRun([], { edits: { vote: 'term = 1' } });
    run.do({ do: 'mistake', mistake: 'one-timer', node: null });
    run.timeOut('S2');
    expect(run.factsOfKind('vote-refused')).toHaveLength(2);
  });

  it('is not read while a bug is added to the edits', () => {
    const run = new StillRun(['fast-backup'], { edits: { 'tells-conflict': 'term > 1' } });
    run.do({ do: 'mistake', mistake: 'one-timer', node: null });
    run.timeOut('S2');
    expect(run.world.servers[1]!.node.leadership).not.toBeNull();
  });

  it('leaves the explanation of a crash intact', () => {
    const edits = { 'log-matches': 'log[prevLogIndex].term = term' };
    const run = new StillRun([], { edits, nodes: 2, disks: [diskWithTerms(1), diskWithTerms()] });
    expect(run.factsOfKind('panicked')).toMatchObject([{ cause: { during: 'consistency-check' } }]);
  });
});
