import { describe, expect, it } from 'vitest';
import { BUG_EDITS } from '../../../src/core/edits/bugs.js';
import { CAPABILITY_EDITABLE_LINES } from '../../../src/core/edits/capability-editable-lines.js';
import { EDITABLE_LINES, type LineEdits } from '../../../src/core/edits/editable-lines.js';
import { validateEditedLine } from '../../../src/core/edits/validate-line.js';
import { driveRandomly } from '../../../src/teaching/model-check/driver/drive-randomly.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import { createFigure3Judge, type Figure3Finding } from '../../support/figure-3-judge.js';
import { mechanicalEdits, mechanicalEditsOfLine, REPORTED_EDITS } from './mechanical-edits.js';

describe('mechanical edits', () => {
  it.each([
    ['commit', 'log[N].term = currentTerm'],
    ['stale', 'term ≤ currentTerm'],
    ['majority', '⌊n / 2⌋'],
    ['next-index', 'nextIndex - 2'],
    ['disk-log', 'commitIndex'],
    ['follower-commit', 'max(commitIndex, leaderCommit)'],
    ['checked', '|entries| > 0'],
    ['leader-timer', 'false'],
  ] as const)('of the line %s include %s', (line, text) => {
    expect(mechanicalEditsOfLine(line)).toContain(text);
  });

  it(
    'begin with 300 different edits that the editor accepts, and that cover all of Figure 2',
    { tags: 'slow' },
    () => {
      const edits = mechanicalEdits().slice(0, 300);
      expect(new Set(edits.map(({ line, text }) => `${line} ${text}`)).size).toBe(300);
      for (const { line, text } of edits) {
        expect(validateEditedLine(line, text)).toEqual({ ok: true, text });
        expect(text).not.toBe(EDITABLE_LINES[line].text);
      }
      const figure2 = Object.entries(EDITABLE_LINES).filter(([, { needs }]) => needs.length === 0);
      expect(new Set(edits.map(({ line }) => line))).toEqual(
        new Set(figure2.map(([line]) => line)),
      );
    },
  );

  it(
    'cover every line of the capabilities, and include the reported edits',
    { tags: 'slow' },
    () => {
      const edits = mechanicalEdits('capabilities');
      expect(new Set(edits.map(({ line }) => line))).toEqual(
        new Set(Object.keys(CAPABILITY_EDITABLE_LINES)),
      );
      expect(edits).toEqual(expect.arrayContaining([...REPORTED_EDITS]));
    },
  );
});

const findingsOf = (edits: LineEdits): (Figure3Finding | null)[] =>
  Array.from(
    { length: 100 },
    (_, seed) => driveRandomly(new DrivenRun({ seed, edits }, createFigure3Judge), seed).finding,
  );

describe('the judge of Figure 3', { tags: 'slow' }, () => {
  it.each<[Figure3Finding, LineEdits]>([
    ['election-safety', { vote: 'true' }],
    ['log-matching', BUG_EDITS['appends-blindly']],
    ['leader-completeness', { 'up-to-date': 'true' }],
    ['state-machine-safety', { 'follower-commit': 'lastLogIndex' }],
    ['panic', { 'log-matches': 'log[prevLogIndex + 1].term = prevLogTerm' }],
  ])('finds a failure of the kind %s', (kind, edits) => {
    expect(findingsOf(edits)).toContain(kind);
  });

  it('finds nothing if an edit is safe, although the edit breaks a finer invariant', () => {
    expect(new Set(findingsOf({ 'vote-after-yielding': 'null' }))).toEqual(new Set([null]));
  });
});
