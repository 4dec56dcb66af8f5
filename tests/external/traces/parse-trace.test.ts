import * as fc from 'fast-check';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { judgeTrace } from '../../../src/external/judge/judge-trace.js';
import { parseTrace } from '../../../src/external/traces/parse-trace.js';
import { UNKNOWN_LOG_ENTRY, type TraceNodeState } from '../../../src/external/traces/trace.js';
import { judgeTexts, parseTraceTexts, summarizeFindings } from '../../support/traces.js';

/** Lines in our own format. */
const lines = (...all: readonly object[]) => all.map((line) => JSON.stringify(line)).join('\n');

const statesIn = (text: string): readonly TraceNodeState[] =>
  parseTraceTexts(text).recordings.flatMap(({ steps }) => steps.map(({ state }) => state));

/** The states after these lines of a server that starts first. */
function states(...all: readonly object[]): readonly TraceNodeState[] {
  const text = lines(
    { node: 1, ev: 'start' },
    ...all.map((state) => ({ node: 1, ev: 'other', state })),
  );
  return statesIn(text);
}

const logOf = (state: TraceNodeState | undefined) =>
  [...(state?.log ?? [])].map(({ term, command }) => `${term}:${command}`);

/** The lines of a cluster whose servers all start first, before one reaches a term. */
const cluster = (nodes: readonly number[], boot: number, term: number) =>
  nodes
    .flatMap((node) => [
      { node, boot: boot + node, ev: 'start', cluster: boot, state: { currentTerm: 0, log: [] } },
    ])
    .concat([{ node: 0, boot, ev: 'other', cluster: boot, state: { currentTerm: term, log: [] } }]);

const parseWithCommand = (value: string) =>
  parseTraceTexts(
    `${lines({ node: 1, ev: 'start' })}\n{"node":1,"ev":"command","req":${value}}\n${lines({ node: 1, ev: 'other' })}`,
  );

describe('Raftarium’s trace format', () => {
  it.each([
    ['[', ']'],
    ['{"a":', '}'],
  ])('treats a line that nests %s thousands deep like one that is cut off', (open, close) => {
    expect(parseWithCommand(`${open.repeat(20_000)}1${close.repeat(20_000)}`)).toEqual(
      parseWithCommand(open),
    );
  });

  it('takes omitted fields from the previous line, but not across a restart', () => {
    const text = lines(
      { node: 1, ev: 'start', state: { currentTerm: 3, votedFor: 2 } },
      { node: 1, ev: 'other', state: { commitIndex: 4 } },
      { node: 1, ev: 'start', state: { currentTerm: 3 } },
    );
    const [steps] = parseTraceTexts(text).recordings.map((recording) => recording.steps);
    expect(steps?.[1]?.state).toMatchObject({ currentTerm: 3, votedFor: 'S2', commitIndex: 4 });
    expect(steps?.[2]?.state).toMatchObject({ currentTerm: 3, votedFor: undefined });
  });

  it('reads an indented JSON list with CR line ends like separate lines', () => {
    const all = cluster([0, 1, 2], 1, 1).map((line) => JSON.stringify(line));
    const inList = `[\r${all.map((line) => `  ${line}`).join(',\r')}\r]`;
    expect(statesIn(inList)).toEqual(statesIn(all.join('\n')));
  });

  it('does not count unreadable values as recorded', () => {
    const state = { role: 2, currentTerm: 1, nextIndex: {}, deadline: 'soon' };
    const { recordedFields } = parseTraceTexts(lines({ node: 1, ev: 'start', state }));
    expect([...recordedFields]).toEqual(['currentTerm', 'start']);
  });

  it('accepts any spelling of field names, and entries as objects, pairs or terms', () => {
    const [, a, b, c] = states(
      { CurrentTerm: 2, voted_for: -1, Log: [{ Term: 1, Command: 'x' }] },
      {
        'current-term': 3,
        votedFor: null,
        log: [
          [1, 'x'],
          [3, { put: 1 }],
        ],
      },
      { currentTerm: '4', log: [1, 3, 4] },
    );
    expect([a?.currentTerm, a?.votedFor, logOf(a)]).toEqual([2, null, ['1:x']]);
    expect([b?.currentTerm, b?.votedFor, logOf(b)]).toEqual([3, null, ['1:x', '3:{"put":1}']]);
    expect([c?.currentTerm, logOf(c)]).toEqual([4, ['1:', '3:', '4:']]);
  });

  it('skips a dummy entry at the beginning of a log', () => {
    const [, whole, later] = states(
      { log: [{ Term: 0 }, { Term: 1, Command: 7 }] },
      { from: 2, log: [{ Term: 2, Command: 8 }] },
    );
    expect([logOf(whole), logOf(later)]).toEqual([['1:7'], ['1:7', '2:8']]);
  });

  it('converts indexes that count from 0 to the paper’s', () => {
    const text = lines(
      { node: 1, ev: 'start', state: { commitIndex: -1, log: [] } },
      {
        node: 1,
        ev: 'send',
        peer: 2,
        req: { term: 1, candidateId: 1, lastLogIndex: -1, lastLogTerm: 0 },
      },
      { node: 1, ev: 'other', state: { commitIndex: 0, from: 0, log: [[1, 'x']] } },
    );
    const { steps } = parseTraceTexts(text).recordings[0]!;
    expect(steps[1]?.request?.body).toMatchObject({ lastLogIndex: 0 });
    expect([steps[2]?.state.commitIndex, logOf(steps[2]?.state)]).toEqual([1, ['1:x']]);
  });

  it('keeps earlier entries when a line omits them, and marks missing ones as unknown', () => {
    const [, , kept, gap] = states(
      {
        log: [
          [1, 'a'],
          [1, 'b'],
        ],
      },
      {
        from: 2,
        log: [
          [1, 'b'],
          [2, 'c'],
        ],
      },
      { from: 6, log: [[3, 'f']] },
    );
    expect(logOf(kept)).toEqual(['1:a', '1:b', '2:c']);
    expect(gap?.log?.at(5)).toBe(UNKNOWN_LOG_ENTRY);
    expect([gap?.unknownUpTo, gap?.log?.last()?.term]).toEqual([5, 3]);
  });

  it('ignores lines from an incarnation that has stopped', () => {
    const text = lines(
      { node: 1, boot: 1, ev: 'start' },
      { node: 1, boot: 1, ev: 'stop' },
      { node: 1, boot: 1, ev: 'other' },
      { node: 1, boot: 2, ev: 'start' },
      { node: 1, boot: 1, ev: 'other' },
    );
    const trace = parseTraceTexts(text);
    expect(trace.recordings[0]?.steps.map(({ place }) => place.line)).toEqual([1, 2, 4]);
    expect(trace.lines).toBe(5);
  });

  it('splits the output of several tests into separate clusters', () => {
    const text = lines(...cluster([0, 1, 2, 3, 4], 0, 2), ...cluster([0, 1, 2], 10, 1));
    const { recordings } = parseTraceTexts(text);
    expect(recordings.map(({ servers }) => servers.length)).toEqual([5, 3]);
    expect(summarizeFindings(judgeTexts(text))).toEqual([]);
  });
});

describe('several files', () => {
  const sample = readFileSync('tests/external/judge/samples/always-truncates.ndjson', 'utf8')
    .trim()
    .split('\n');

  it('are merged in order when their machines’ clocks differ', () => {
    const ahead = [0, 70_000, -1234];
    const files = ahead.map((ms, node) =>
      sample
        .map((line) => JSON.parse(line) as { t: number; node: number })
        .filter((line) => line.node === node)
        .map((line) => JSON.stringify({ ...line, t: line.t + ms }))
        .join('\n'),
    );
    const whole = parseTraceTexts(sample.join('\n')).recordings[0]!.steps;
    const { recordings } = parseTraceTexts(...files);
    expect(recordings[0]?.steps).toHaveLength(whole.length);
    const wrong = recordings[0]!.steps.filter(({ at }, i) => Math.abs(at - whole[i]!.at) > 5);
    expect(wrong).toEqual([]);
    expect(judgeTexts(...files).findings.map(({ rule }) => rule)).toEqual(
      judgeTexts(sample.join('\n')).findings.map(({ rule }) => rule),
    );
  });
});

describe('a damaged file', () => {
  it.each([
    ['', 'empty'],
    ['\n \n', 'empty'],
    ['Dear diary', 'unknown'],
    ['{"some":"json"}', 'unknown'],
    ['{"node":1,"ev":"sleep"}', 'damaged'],
  ] as const)('is rejected with a reason: %j', (text, why) => {
    expect(parseTrace([{ name: 'a', text }])).toEqual({ ok: false, problem: { file: 'a', why } });
  });

  it('is rejected when every reply was recorded before the request was handled', () => {
    const text = readFileSync('tests/external/judge/samples/right.ndjson', 'utf8')
      .replaceAll(/"(VoteGranted|Success)":true/g, '"$1":false')
      .replaceAll(/"res":\{"Term":\d+/g, '"res":{"Term":0');
    const problem = { file: 'a', why: 'unanswered' };
    expect(parseTrace([{ name: 'a', text }])).toEqual({ ok: false, problem });
  });

  it('is accepted with blank replies when no term has begun', () => {
    const req = { term: 0, candidateId: 2, lastLogIndex: 0, lastLogTerm: 0 };
    const refused = { node: 1, ev: 'request', peer: 2, req, res: { term: 0, voteGranted: false } };
    const text = lines({ node: 1, ev: 'start' }, ...Array.from({ length: 12 }, () => refused));
    expect(parseTrace([{ name: 'a', text }]).ok).toBe(true);
  });

  it('is read up to the point where it is cut off', () => {
    const text = readFileSync('tests/external/judge/samples/half.ndjson', 'utf8').slice(0, 5000);
    const trace = parseTraceTexts(text);
    expect(trace.unread).toEqual([{ file: 1, line: text.split('\n').length, isTorn: true }]);
    expect(judgeTrace(trace).findings[0]?.rule).toBe('candidates-2');
  });

  // Ten thousand with `SEED=1` to `SEED=20`.
  it('never makes the parser or the judge throw', { tags: 'slow' }, async () => {
    const text = readFileSync('tests/external/judge/samples/half.ndjson', 'utf8');
    const oddValue = fc.constantFrom(
      'null',
      '-1',
      '1e300',
      '"x"',
      '[]',
      '{}',
      '9007199254740991',
      '',
    );
    const corruption = fc.record({
      at: fc.nat(text.length),
      to: fc.nat(20),
      by: fc.oneof(oddValue, fc.string()),
    });
    await fc.assert(
      fc.property(fc.array(corruption, { minLength: 1, maxLength: 8 }), (corruptions) => {
        const damaged = corruptions.reduce(
          (now, { at, to, by }) => now.slice(0, at) + by + now.slice(at + to),
          text,
        );
        const reading = parseTrace([{ name: 'a', text: damaged }]);
        const findings = reading.ok ? judgeTrace(reading.trace).findings : [];
        expect(findings).toBeInstanceOf(Array);
      }),
      { numRuns: 200 },
    );
  });
});
