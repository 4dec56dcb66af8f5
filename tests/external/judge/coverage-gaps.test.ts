import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { UncheckedAspect } from '../../../src/external/judge/coverage-gaps.js';
import { judgeTexts, summarizeFindings } from '../../support/traces.js';

/** A line as an object, with its server's whole state. */
type Line = Readonly<Record<string, unknown>> & {
  readonly state: Readonly<Record<string, unknown>>;
};

/** A sample with the whole state in every line, so that leaving out lines loses nothing else. */
function sample(name: string): readonly Line[] {
  const states = new Map<string, Readonly<Record<string, unknown>>>();
  const text = readFileSync(`tests/external/judge/samples/${name}.ndjson`, 'utf8').trim();
  return text.split('\n').map((json) => {
    const line = JSON.parse(json) as Line & { readonly boot: number };
    const known = states.get(`${line.boot}`) ?? {};
    const {
      from = 1,
      log = [],
      ...changes
    } = { ...line.state } as { from?: number; log?: unknown[] };
    const before = (known['log'] ?? []) as readonly unknown[];
    const isRewritten = line.state !== undefined && 'log' in line.state;
    const fullLog = isRewritten ? [...before.slice(0, from - 1), ...log] : before;
    const state = { ...known, ...changes, log: fullLog };
    states.set(`${line.boot}`, state);
    return { ...line, state };
  });
}

const toNdjson = (lines: readonly object[]) => lines.map((line) => JSON.stringify(line)).join('\n');

const withoutField = (lines: readonly Line[], field: string) =>
  toNdjson(lines.map((line) => ({ ...line, state: { ...line.state, [field]: undefined } })));

const gapsOf = (text: string) => judgeTexts(text).gaps.map(({ aspect }): UncheckedAspect => aspect);

const KINDS = ['start', 'timeout', 'send', 'request', 'reply', 'command', 'stop'] as const;

describe('an incomplete trace', () => {
  const correct = sample('right');

  it.each(KINDS)(
    'has no findings when %s lines are missing, or are the only lines',
    { tags: 'slow' },
    (kind) => {
      expect(
        summarizeFindings(judgeTexts(toNdjson(correct.filter(({ ev }) => ev !== kind)))),
      ).toEqual([]);
      expect(
        summarizeFindings(judgeTexts(toNdjson(correct.filter(({ ev }) => ev === kind)))),
      ).toEqual([]);
    },
  );

  it.each(['role', 'currentTerm', 'votedFor', 'log', 'commitIndex', 'matchIndex', 'deadline'])(
    'has no findings when the field %s is missing',
    { tags: 'slow' },
    (field) => {
      expect(summarizeFindings(judgeTexts(withoutField(correct, field)))).toEqual([]);
    },
  );

  it('lists the aspects that could not be checked', { tags: 'slow' }, () => {
    expect(gapsOf(toNdjson(correct))).toEqual([]);
    expect(gapsOf(withoutField(correct, 'log'))).toEqual(['logs']);
    expect(gapsOf(toNdjson(correct.filter(({ ev }) => ev !== 'reply')))).toEqual(['answers']);
    expect(gapsOf(withoutField(correct, 'currentTerm'))).toEqual(['everything']);
  });

  it('hides a bug only when its evidence is missing', () => {
    const wrong = sample('half');
    expect(summarizeFindings(judgeTexts(withoutField(wrong, 'log')))[0]).toBe('25 S0 candidates-2');
    const unanswered = wrong.filter(({ ev }) => ev !== 'reply');
    expect(summarizeFindings(judgeTexts(toNdjson(unanswered.slice(0, 24))))).toEqual([]);
  });

  it('shows two leaders that appear only when they send', () => {
    const unanswered = sample('half').filter(({ ev }) => ev !== 'reply');
    expect(judgeTexts(toNdjson(unanswered)).violations).toMatchObject([
      { property: 'election-safety', step: { event: 'send' } },
    ]);
  });
});
