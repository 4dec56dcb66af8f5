import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  EDITABLE_LINES,
  type LineEdits,
  type EditableLineName,
} from '../../../src/core/edits/editable-lines.js';
import { validateEditedLine } from '../../../src/core/edits/validate-line.js';
import { compileEditedRules } from '../../../src/core/edits/compile-rules.js';
import { MAX_EXPRESSION_LENGTH } from '../../../src/core/edits/tokenize.js';
import { BUG_EDITS } from '../../../src/core/edits/bugs.js';
import { createWorld, rulesOf } from '../../../src/core/simulation/world.js';
import { entriesFrom, logOf, termsOf } from '../../support/nodes.js';

const names = Object.keys(EDITABLE_LINES) as readonly EditableLineName[];

/** The kind of the error in a line, and the text that it marks. */
function errorIn(name: EditableLineName, typed: string) {
  const read = validateEditedLine(name, typed);
  if (read.ok) throw new Error(`${typed} was read as ${read.text}`);
  const { from, to, reason } = read.error;
  return [reason.kind, typed.slice(from, to)];
}

/** The terms of a log with entries 1 to 4 from term 1 that gets entries 2 and 3 from term 2. */
const termsAfterStore = (edits: LineEdits) =>
  termsOf(compileEditedRules(edits).store?.(logOf(1, 1, 1, 1), 1, entriesFrom(2, 2, 2)) ?? logOf());

describe('an editable line', () => {
  it('is listed in the docs with its current text', () => {
    const page = readFileSync('docs/reference/editable-lines.md', 'utf8').replaceAll('\\|', '|');
    const rows = names.map(
      (name) => new RegExp(`^\\| \`${name}\` +\\| \`(.*?)\` `, 'm').exec(page)?.[1],
    );
    expect(rows).toEqual(names.map((name) => EDITABLE_LINES[name].text));
  });

  it.each(names)('is already in formatted form: %s', (name) => {
    expect(validateEditedLine(name, EDITABLE_LINES[name].text)).toEqual({
      ok: true,
      text: EDITABLE_LINES[name].text,
    });
  });

  it.each(Object.entries(BUG_EDITS))('is already in formatted form in the bug %s', (_, edits) => {
    for (const [name, text] of Object.entries(edits))
      expect(validateEditedLine(name as EditableLineName, text)).toEqual({ ok: true, text });
  });

  it.each([
    ['majority', 'floor( n/2 )+1', '⌊n / 2⌋ + 1'],
    ['majority', '⌊(n + 1) / 2⌋', '⌊(n + 1) / 2⌋'],
    ['majority', 'n - (1 - 1) - 1', 'n - (1 - 1) - 1'],
    ['majority', '(n - 1) - 1', 'n - 1 - 1'],
    ['majority', 'ceil(n / -2)', '⌈n / -2⌉'],
    ['vote', 'votedFor == null || votedFor == candidateId', EDITABLE_LINES.vote.text],
    ['vote', 'votedFor in {null, candidateId}', 'votedFor ∈ {null, candidateId}'],
    ['vote', 'not (votedFor != null)', 'not votedFor ≠ null'],
    ['vote', '(votedFor = null) = true', '(votedFor = null) = true'],
    ['vote', 'true and (false or true)', 'true and (false or true)'],
    ['count-vote', 'voter not in votes', 'voter ∉ votes'],
    [
      'up-to-date',
      '(lastLogTerm, lastLogIndex) >= (myLastTerm, myLastIndex)',
      EDITABLE_LINES['up-to-date'].text,
    ],
    [
      'commit',
      'count(matchIndex[i] >= N) >= majority && log[N].term == currentTerm',
      EDITABLE_LINES.commit.text,
    ],
  ] as const)('is converted from ASCII to the paper’s notation: %s = %s', (name, typed, text) => {
    expect(validateEditedLine(name, typed)).toEqual({ ok: true, text });
    expect(validateEditedLine(name, text)).toEqual({ ok: true, text });
  });

  it.each([
    ['vote', '', 'empty', ''],
    ['vote', ' ', 'empty', ' '],
    ['vote', 'votedFor < candidateId', 'no-order', 'votedFor < candidateId'],
    ['vote', 'votedFor = 3', 'type-mismatch', '3'],
    ['vote', 'votedfor = null', 'unknown', 'votedfor'],
    ['vote', 'votedFor', 'type', 'votedFor'],
    ['vote', 'votedFor = ', 'value-missing', ''],
    ['vote', 'true true', 'unexpected', 'true'],
    ['vote', '(true', 'unclosed', '('],
    ['vote', 'true; false', 'unknown-symbol', ';'],
    ['vote', 'constructor', 'unknown', 'constructor'],
    ['vote', '__proto__ = null', 'unknown', '__proto__'],
    ['vote', 'votedFor.length > 0', 'unexpected', '.'],
    ['majority', 'n / 2 < 3 < 4', 'one-comparison', '<'],
    ['majority', 'true', 'type', 'true'],
    ['majority', 'count(true)', 'unknown', 'true'],
    ['majority', 'floor(n, 2)', 'unexpected', '2'],
    ['log-matches', 'log[1].constructor = 1', 'unknown', 'log[1].constructor'],
    ['log-matches', 'log = 1', 'type-mismatch', '1'],
    ['commit', 'matchIndex[N] > 1', 'type', 'matchIndex[N]'],
  ] as const)(
    'reports the kind and the position of an error: %s = %s',
    (name, typed, kind, marked) => {
      expect(errorIn(name, typed)).toEqual([kind, marked]);
    },
  );

  it.each(names)('never throws while it is half typed: %s', { tags: 'slow' }, (name) => {
    const { text } = EDITABLE_LINES[name];
    for (let at = 0; at <= text.length; at++) {
      const [before, after] = [text.slice(0, at), text.slice(at)];
      for (const typed of [before, after, before + after.slice(1)])
        expect(() => validateEditedLine(name, typed)).not.toThrow();
    }
  });

  it('is rejected when it is too long', () => {
    expect(errorIn('vote', `${'('.repeat(MAX_EXPRESSION_LENGTH)}true`)[0]).toBe('too-long');
    expect(errorIn('vote', '('.repeat(MAX_EXPRESSION_LENGTH))[0]).toBe('value-missing');
  });

  it('treats the properties of Object.prototype as unknown names', () => {
    for (const name of ['toString', 'valueOf', 'hasOwnProperty', 'constructor', '__proto__'])
      expect(errorIn('majority', name)).toEqual(['unknown', name]);
  });
});

describe('rules compiled from edited lines', () => {
  it('replace only the rules whose lines were edited', () => {
    const rules = compileEditedRules({ stale: 'term ≠ currentTerm' });
    expect(Object.keys(rules)).toEqual(['isStale']);
    expect(rules.isStale?.(1, 1)).toBe(false);
    expect(rules.isStale?.(2, 1)).toBe(true);
  });

  it.each(names)('can use n in the line %s', (name) => {
    const { text, type } = EDITABLE_LINES[name];
    const typed = { number: 'n', boolean: 'n > 3', node: text }[type];
    expect(validateEditedLine(name, typed)).toMatchObject({ ok: true });
  });

  it('take n from the cluster that they run in', () => {
    const edits = { 'election-term': 'currentTerm + n', 'newer-reply': 'n = 7' };
    const [three, seven] = [3, 7].map((nodes) => rulesOf(createWorld({ seed: 1, nodes, edits })));
    expect([three?.electionTerm(1), seven?.electionTerm(1)]).toEqual([4, 8]);
    expect(seven?.replyHasNewerTerm(1, 1, '/request_vote')).toBe(true);
  });

  it('compare pairs from the left', () => {
    const { isNewer } = compileEditedRules({ 'newer-request': '(term, currentTerm) > (2, 1)' });
    expect([isNewer?.(2, 1), isNewer?.(2, 2), isNewer?.(1, 9), isNewer?.(3, 0)]).toEqual([
      false,
      true,
      false,
      true,
    ]);
  });

  it('count the servers that satisfy a condition', () => {
    const { leaderCommit } = compileEditedRules({ commit: 'count(matchIndex[i] ≥ N) ≥ majority' });
    expect(leaderCommit?.(0, [3, 2, 1], 2, logOf(1, 1, 1), 2)).toBe(2);
  });

  it('count all servers if the condition does not name matchIndex', () => {
    const { leaderCommit } = compileEditedRules({ commit: 'N ≤ count(true)' });
    expect(leaderCommit?.(0, [3, 0], 2, logOf(1, 1, 1), 1)).toBe(2);
  });

  it('round terms down and keep timers between 10 ms and 60 s', () => {
    const rules = compileEditedRules({
      'election-term': 'currentTerm / 2',
      'election-timeout': '0 / 0',
    });
    expect(rules.electionTerm?.(5)).toBe(2);
    expect(rules.electionTimeout?.(200, 100)).toBe(10);
    expect(compileEditedRules({ 'heartbeat-interval': '1 / 0' }).heartbeatInterval?.(1, 1)).toBe(
      60_000,
    );
  });

  it('delete and append entries as each line says', () => {
    expect(termsAfterStore({ append: 'i > lastLogIndex' })).toEqual([1, 2, 2]);
    expect(termsAfterStore({ 'delete-to': 'i' })).toEqual([1, 2, 2, 1]);
    expect(termsAfterStore({ conflict: 'false' })).toEqual([1, 1, 1, 1]);
    expect(termsAfterStore({ conflict: 'false', append: 'true' })).toEqual([1, 1, 1, 1, 2, 2]);
  });
});

it('rejects a count inside a count, whose cost would be exponential', () => {
  expect(errorIn('commit', 'count(count(true) > 0) > 0')).toEqual(['unexpected', 'true']);
});

it.each(['0.0000001', '1'.padEnd(30, '0'), `n${'+1'.repeat(90)}`])(
  'accepts its own formatted output for %s',
  (typed) => {
    const read = validateEditedLine('majority', typed);
    expect(read.ok && validateEditedLine('majority', read.text)).toEqual(read);
  },
);

it.each([
  ['majority', `${'-'.repeat(150)}n`],
  ['majority', `${'⌊'.repeat(90)}n${'⌋'.repeat(90)}`],
  ['vote', `${'not '.repeat(45)}true`],
  ['vote', `${'1=1||'.repeat(38)}true`],
  ['vote', `${'('.repeat(27)}true${'=true)'.repeat(27)}`],
] as const)('accepts a deeply nested line: %s = %s', (name, typed) => {
  expect(validateEditedLine(name, typed).ok).toBe(true);
});

it.each([
  [{ 'next-index': '1' }, false],
  [{ 'next-index': 'matchIndex + 1' }, true],
])('Whether the rules of %j must be built again for each step is %s', (edits, isRebuilt) => {
  expect(compileEditedRules(edits).inStep !== undefined).toBe(isRebuilt);
});
