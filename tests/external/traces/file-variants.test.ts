import { describe, expect, it } from 'vitest';
import { parseTrace } from '../../../src/external/traces/parse-trace.js';
import { judgeTexts, parseTraceTexts } from '../../support/traces.js';

/*
 * Traces as people have them: each is the same short run, saved or collected in another way.
 */

const STEPS = [
  { t: 0, node: 1, ev: 'start', state: { role: 'follower', currentTerm: 0, log: [] } },
  { t: 0, node: 2, ev: 'start', state: { role: 'follower', currentTerm: 0, log: [{ term: 0 }] } },
  { t: 150, node: 2, ev: 'timeout', state: { role: 'candidate', currentTerm: 1, votedFor: 2 } },
] as const;

const plain = STEPS.map((line) => JSON.stringify(line));
const run = plain.join('\n');
const mapLines = (change: (line: string, i: number) => string) => plain.map(change).join('\n');

/** Each step with its server, time and line. */
const stepsOf = (...texts: readonly string[]) =>
  parseTraceTexts(...texts).recordings.flatMap(({ steps }) =>
    steps.map(({ node, event, at, place }) => ({ node, event, at, place })),
  );
const placesOf = (text: string) => stepsOf(text).map(({ place }) => place);
const withoutPlaces = (text: string) =>
  stepsOf(text).map(({ node, event, at }) => ({ node, event, at }));

describe('a reformatted trace', () => {
  it.each([
    ['indented', mapLines((line) => `    ${line}`)],
    ['with the line ends of Windows', mapLines((line) => `${line}\r`)],
    ['with empty lines and spaces at the ends', mapLines((line) => `${line}  \n`)],
    ['in terminal colours', mapLines((line) => `\u001B[1;34m${line}\u001B[0m`)],
    ['with colours as a system log writes them', mapLines((line) => `#033[34m${line}#033[0m`)],
    ['from docker compose', mapLines((line) => `raft-${1 + 0}  | ${line}`)],
    [
      'from docker compose, with times',
      mapLines((line) => `raft-1  | 2026-01-02T10:00:00.123456789Z ${line}`),
    ],
    ['from journald', mapLines((line) => `Jan  2 10:00:00 host-1 raft[71]: ${line}`)],
    [
      'from journald, with ISO times',
      mapLines((line) => `2026-01-02T10:00:00+0100 host-1 raft[71]: ${line}`),
    ],
    [
      'from a pod’s log file',
      mapLines((line) => `2026-01-02T10:00:00.123456789Z stdout F ${line}`),
    ],
    [
      'from Docker’s own file',
      mapLines((line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: '' })),
    ],
    [
      'from journalctl -o json',
      mapLines((line) => JSON.stringify({ _HOSTNAME: 'a', _COMM: 'raft', MESSAGE: line })),
    ],
    ['from t.Log', mapLines((line) => `    raft_test.go:112: ${line}`)],
    ['as a list in one line', JSON.stringify(STEPS)],
    ['as an indented list', JSON.stringify(STEPS, null, 2)],
    ['as a list with a line for each', `[\n${plain.join(',\n')}\n]`],
    ['as a list that begins in the first line', `[${plain.join(',\n')}]`],
    ['as indented objects', STEPS.map((one) => JSON.stringify(one, null, '\t')).join('\n')],
    ['without line ends', plain.join('')],
    ['with a comma behind the last field', mapLines((line) => line.replace(/\}$/, ',}'))],
    ['with spaces from a web page', mapLines((line) => line.replaceAll(':', ':\u00A0'))],
    [
      'with events in capitals',
      mapLines((line) => line.replace(/"ev":"\w+"/, (ev) => ev.toUpperCase().replace('EV', 'ev'))),
    ],
  ])('has the same steps: %s', (_, text) => {
    expect(withoutPlaces(text)).toEqual(withoutPlaces(run));
  });

  it('keeps the original location of each step', () => {
    expect(placesOf(`\n${mapLines((line) => `app-1  | ${line}\nother-1 | words`)}`)).toEqual([
      { file: 1, line: 2 },
      { file: 1, line: 4 },
      { file: 1, line: 6 },
    ]);
    const indented = JSON.stringify(STEPS, null, 2);
    const opening = indented.split('\n').flatMap((line, i) => (line === '  {' ? i + 1 : []));
    expect(placesOf(indented).map(({ line }) => line)).toEqual(opening);
    expect(placesOf(JSON.stringify(STEPS))).toEqual(
      [1, 2, 3].map((item) => ({ file: 1, line: 1, item })),
    );
  });

  it('loses no other step when one object in a list is cut off', () => {
    const lines = JSON.stringify(STEPS, null, 2).split('\n');
    const second = lines.indexOf('  {', 3);
    const cut = lines.toSpliced(second + 3, lines.indexOf('  },', second) - second - 2).join('\n');
    const trace = parseTraceTexts(cut);
    expect(trace.recordings[0]?.steps.map(({ event }) => event)).toEqual(['start', 'timeout']);
    expect(trace.unread).toEqual([{ file: 1, line: second + 1, isTorn: false }]);
  });
});

/** The duration of a run in ms. */
const durationOf = (...texts: readonly string[]) => {
  const all = stepsOf(...texts);
  return Math.round(all.at(-1)!.at - all[0]!.at);
};

/** A line of a state trace of etcd-raft. */
const initState = (ts: unknown) =>
  JSON.stringify({
    ts,
    event: { name: 'InitState', nid: '1', log: 0, role: 'StateFollower', state: { term: 0 } },
  });

it('Unreadable lines are counted if they look like steps', () => {
  const [first = '', second = '', third = ''] = plain;
  const text = [first, second.slice(0, 30), 'a test says: 1', `x ${third}`, '{"node":1,"ev":"z"}'];
  expect(parseTraceTexts(text.join('\n')).unread.map(({ line }) => line)).toEqual([2, 5]);
});

describe('timestamps', () => {
  it.each([
    ['six digits', '001000 LEAD S2 becomes leader T1\n030000 TIMR S1 timer T1', 2900],
    ['seven digits', '0010000 LEAD S2 becomes leader T1\n0300000 TIMR S1 timer T1', 2900],
    [
      'a run that needs a digit more',
      '000000 LEAD S2 leader T1\n1000000 TIMR S1 timer T1',
      100_000,
    ],
  ])('in a student’s log get their unit from the number of digits: %s', (_, text, ms) => {
    expect(durationOf(text)).toBe(ms);
  });

  it.each([
    ['text', ['2026-01-02T10:00:00.5Z', '2026-01-02T10:00:02Z']],
    ['µs', [1_790_000_000_000_000, 1_790_000_001_500_000]],
    ['ns', [1_790_000_000_000_000_000, 1_790_000_001_500_000_000]],
  ])('can be given as %s', (_, [from, to]) => {
    const text = [from, to].map((t) => JSON.stringify({ t, node: 1, ev: 'start' })).join('\n');
    expect(durationOf(text)).toBe(1500);
  });

  it('in a state trace of etcd-raft can be text', () => {
    expect(
      durationOf(
        [initState('2026-01-02T10:00:00.5Z'), initState('2026-01-02T10:00:02Z')].join('\n'),
      ),
    ).toBe(1500);
  });

  it('are aligned when each process counts from its own start', () => {
    const early = [0, 3000, 6000];
    const text = [
      [1, 0],
      [2, 1],
      [3, 2],
      [1, 100],
      [2, 103],
      [3, 105],
      [2, 110],
      [1, 112],
      [3, 116],
      [1, 120],
    ]
      .map(([node = 0, t = 0]) => ({
        node,
        t: t - early[node - 1]!,
        ev: t < 3 ? 'start' : 'other',
      }))
      .map((line) => JSON.stringify(line))
      .join('\n');
    const times = stepsOf(text).map(({ at }) => at);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(Math.abs(durationOf(text) - 120)).toBeLessThan(10);
  });
});

/** Lines of a server that becomes a leader. */
const electionLines = (address: string, prefix: string) =>
  [
    `${prefix}entering candidate state: node="Node at ${address} [Candidate]" term=7`,
    `${prefix}entering leader state: leader="Node at ${address} [Leader]"`,
  ].join('\n');

describe('the log of hashicorp/raft', () => {
  it.each([
    ['2026-01-02T10:00:01.000Z [INFO]  agent.server.raft: '],
    ['2026-01-02T10:00:01.000Z [INFO]  raft-1: '],
    ['2026-01-02T10:00:01.000Z [INFO]  '],
    ['2026-01-02T10:00:01.000Z [DEBUG] raft/raft.go:288: core.raft: '],
    ['Jan 02 10:00:01 host consul[9]: 2026-01-02T10:00:01.000Z [INFO]  agent.server.raft: '],
    ['consul-1  | 2026-01-02T10:00:01.000Z [INFO]  agent.server.raft: '],
  ])('is recognized under any logger name: %s', (prefix) => {
    const { sources, recordings } = parseTraceTexts(electionLines('192.0.2.1:8300', prefix));
    expect([sources, recordings[0]?.servers]).toEqual([['hashicorp'], ['192.0.2.1:8300']]);
  });

  it('distinguishes servers whose loggers have the same name', () => {
    const prefix = '2026-01-02T10:00:01.000Z [INFO]  agent.server.raft: ';
    const both = ['192.0.2.1:8300', '192.0.2.2:8300'].map((address) =>
      electionLines(address, prefix),
    );
    for (const texts of [both, [both.join('\n')]]) {
      expect(parseTraceTexts(...texts).recordings[0]?.servers).toHaveLength(2);
      expect(judgeTexts(...texts).violations.map(({ property }) => property)).toEqual([
        'election-safety',
      ]);
    }
  });

  it('uses a server’s ID in all files when one file contains it', () => {
    const time = '2026-01-02T10:00:01.000Z [INFO]  raft: ';
    const members = `${time}initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:192.0.2.1:8300} {Suffrage:Voter ID:b Address:192.0.2.2:8300}]"`;
    const texts = [
      `${members}\n${electionLines('192.0.2.1:8300', time)}`,
      electionLines('192.0.2.2:8300', time),
    ];
    expect(parseTraceTexts(...texts).recordings[0]?.servers).toEqual(['a', 'b']);
  });
});

const ccfLine = (number: number, function_: string, role: string, more: object = {}) =>
  JSON.stringify({
    tag: 'ccf.cft',
    ts: 1_790_000_000_000_000_000 + number * 1_000_000,
    pid: '7',
    m_ts: number,
    msg: {
      function: function_,
      state: { node_id: 'n[0]', current_view: 2, commit_idx: 2, leadership_state: role },
      ...more,
    },
  });

describe('a trace from a current version of CCF', () => {
  it('is read in the order in which its process wrote it', () => {
    const packet = {
      msg: 'request_vote',
      term: 2,
      last_committable_idx: 2,
      term_of_last_committable_idx: 1,
    };
    const { sources, recordings } = parseTraceTexts(
      [
        ccfLine(2, 'send_request_vote', 'Candidate', { packet, to_node_id: 'n[1]' }),
        ccfLine(1, 'become_candidate', 'Candidate'),
      ].join('\n'),
    );
    expect(sources).toEqual(['ccf']);
    expect(recordings[0]?.steps.map(({ event, request }) => [event, request?.path])).toEqual([
      ['timeout', undefined],
      ['send', '/request_vote'],
    ]);
  });
});

it('JSON in an unknown format is rejected as unknown', () => {
  const text = '{"level":"info","ts":1.5,"msg":"aa took over at term 4"}\n{"level":"info"}';
  expect(parseTrace([{ name: 'a', text }])).toMatchObject({
    ok: false,
    problem: { why: 'unknown' },
  });
});
