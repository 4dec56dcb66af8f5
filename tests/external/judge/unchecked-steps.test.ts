import { describe, expect, it } from 'vitest';
import { judge } from '../../../src/api/judge.js';
import type { NodeStepEvent } from '../../../src/core/server/node-step-event.js';
import { traceFindingWords } from '../../../src/i18n/catalogs/trace-findings.js';
import {
  formatCcfTrace,
  formatEtcdTrace,
  formatHashicorpJson,
} from '../../support/foreign-traces.js';
import { runJudgeOnText } from '../../support/judge-command.js';
import { blank, FIRST_TEST, stop, toRecording, vote } from '../../support/recording-lines.js';
import { SimulatedProcesses } from '../../support/simulated-processes.js';
import { formatOwnTrace, parseTraceTexts, simulateWorlds } from '../../support/traces.js';

const words = traceFindingWords.en;

/** Returns `right`, `wrong`, or the reasons why there is no verdict. */
function verdictOn(text: string): string {
  const { checked, wrong, unchecked = [] } = judge(text);
  if (checked) return wrong.length + unchecked.length === 0 ? 'right' : 'wrong';
  return [...new Set(unchecked.map(({ what }) => what))].join() || 'no check';
}

const election = () => formatOwnTrace(simulateWorlds({ seed: 2 }, 300));
const electionSteps = () => parseTraceTexts(election()).recordings[0]!.steps;

const eventsOf = (processes: SimulatedProcesses): readonly NodeStepEvent[] =>
  processes.arrivals.flatMap(({ heard }) => (heard.kind === 'step' ? heard.step : []));
const electionEvents = () => eventsOf(new SimulatedProcesses({ seed: 2 }).advanceBy(500));
function writeEvents(): readonly NodeStepEvent[] {
  const write = {
    at: 400,
    command: { do: 'request', to: 'leader', command: 'SET x = 1' },
  } as const;
  return eventsOf(new SimulatedProcesses({ seed: 2, agenda: [write] }).advanceBy(800));
}
const formatEvents = (events: readonly NodeStepEvent[]) =>
  events.map((event) => `data: ${JSON.stringify(event)}`).join('\n');

const ID = '3c9e07d1b5aa4f82';
const etcdLog = (...messages: readonly string[]) =>
  toRecording(
    ...messages.map((msg) => ({
      level: 'info',
      ts: '2026-01-01T00:00:00Z',
      caller: 'a.go:1',
      msg,
    })),
  );

const FORMATS: Readonly<Record<string, () => string>> = {
  Raftarium: election,
  'GET /events': () => formatEvents(electionEvents()),
  'etcd-raft': () => formatEtcdTrace(electionSteps()),
  CCF: () => formatCcfTrace(electionSteps()),
  'hashicorp/raft': () => formatHashicorpJson(electionSteps()),
  'an etcd server': () =>
    etcdLog(
      ...['follower at term 1', 'candidate at term 2', 'leader at term 2'].map(
        (role) => `${ID} became ${role}`,
      ),
      'ready',
    ),
};

const tear = (lines: readonly string[]) => [...lines, lines.at(-1)!.slice(0, -12)];

describe.each(Object.entries(FORMATS))('a correct run in the format of %s', (_, record) => {
  const changed = (change: (lines: readonly string[]) => readonly string[]) =>
    verdictOn(change(record().trim().split('\n')).join('\n'));

  it.each([
    ['cut off', (line: string) => line.slice(0, -12)],
    ['cut off early', (line: string) => line.slice(0, 9)],
    ['without its beginning', (line: string) => line.slice(20)],
    ['joined to a torn one', (line: string) => line.slice(0, 30) + line],
  ])('gets no verdict if a line is %s', (_how, damage) => {
    expect(changed((lines) => lines.with(1, damage(lines[1]!)))).toBe('damage');
  });

  it('is right if only its last line is torn, even before other output', () => {
    expect(changed(tear)).toBe('right');
    expect(changed((lines) => [...tear(lines), 'signal: killed', ''])).toBe('right');
  });

  it('gets no verdict if its last line is complete but damaged', () => {
    expect(changed((lines) => [...lines, lines.at(-1)!.replace(',', ';')])).toBe('damage');
  });

  it('is right amid a program’s other output', () => {
    const output = [
      '{1 2 3}',
      "{'a': 1}",
      '{"x": Leader}',
      '{"event":"up","node":1,"state":"ok"}',
      'got {"node":1,"state":2}',
    ];
    expect(changed((lines) => lines.toSpliced(1, 0, ...output))).toBe('right');
  });
});

const withLine = (line: object | string) => toRecording(...FIRST_TEST, line, ...stop(3));

const verdictWithout = (node: number) =>
  verdictOn(toRecording(...FIRST_TEST.filter((line) => !('node' in line && line.node === node))));

describe('a recording in Raftarium’s format', () => {
  it.each([
    { node: 1, ev: 'sleep' },
    { ev: 'other' },
    { t: 1, node: 1, eb: 'other', state: {} },
    { node: 1, ev: 'other', state: 'leader' },
    { node: 1, ev: 'other', state: { currentTerm: 'two' } },
    { node: 1, ev: 'other', state: { commitIndex: 1.5 } },
    { node: 1, ev: 'other', state: { log: [{ trem: 1 }] } },
    '\0\0\0\0',
  ])('gets no verdict with the line %j', (line) => {
    expect(verdictOn(withLine(line))).toBe('damage');
  });

  it('is read where a test has printed beside a step', () => {
    expect(verdictOn(withLine(`..${JSON.stringify(vote(2, 3, 1))}PASS`))).toBe('wrong');
  });

  it('gets no verdict if a step lacks the prefix of the others', () => {
    const prefixed = toRecording(...FIRST_TEST).replaceAll(/^/gm, 'raft-1 | ');
    expect([verdictOn(prefixed), verdictOn(toRecording(prefixed, vote(2, 3, 1)))]).toEqual([
      'right',
      'damage',
    ]);
  });

  it('exits with 2 for a damaged line, unless something is wrong', async () => {
    const { status, lines } = await runJudgeOnText(withLine('{"node":2,"ev'));
    expect([status, ...lines.slice(0, 2)]).toEqual([
      2,
      words.undecided,
      words.unchecked.damage(1, 'line 10'),
    ]);
    const wrong = toRecording(...FIRST_TEST, vote(2, 3, 1), '{"node":2,"ev', ...stop(3));
    expect(await runJudgeOnText(wrong)).toMatchObject({ status: 1 });
  });

  it.each(['log', 'commitIndex'])('needs %s once there are entries', (field) => {
    const without = (lines: readonly object[]) =>
      toRecording(...lines).replaceAll(`"${field}"`, '"unknown"');
    expect([verdictOn(without(FIRST_TEST.slice(0, 6))), verdictOn(without(FIRST_TEST))]).toEqual([
      'right',
      'commit',
    ]);
  });

  it('gets no verdict if a server that sends messages has no lines', () => {
    expect([1, 2, 3].map(verdictWithout)).toEqual(['server', 'server', 'right']);
  });

  it.each([
    ['role', { node: 3, boot: 2, ev: 'other', state: { ...blank, role: undefined } }],
    [
      'earlier entries',
      { node: 3, ev: 'start', state: { ...blank, currentTerm: 1, from: 3, log: [] } },
    ],
  ])('gets no verdict if it never gives a server’s %s', (_, line) => {
    expect(verdictOn(toRecording(...FIRST_TEST, line))).toBe('state');
  });

  it.each([
    ['becomes leader', 2, { role: 'leader' }, 'stopped'],
    ['commits', 2, { commitIndex: 1 }, 'stopped'],
    ['stays leader', 1, { role: 'leader', commitIndex: 1 }, 'right'],
  ])('notices if a stopped server %s', (_, node, state, verdict) => {
    expect(verdictOn(toRecording(...FIRST_TEST, ...stop(node), { node, ev: 'other', state }))).toBe(
      verdict,
    );
  });
});

describe('saved events', () => {
  it('get no verdict if a lone server only leads', async () => {
    const events = eventsOf(new SimulatedProcesses({ seed: 2, nodes: 1 }).advanceBy(500));
    const leader = events.at(-1)!;
    const text = formatEvents([{ ...leader, input: { kind: 'snapshot' } }]);
    expect([leader.state.leadership === null, verdictOn(text)]).toEqual([false, 'no check']);
    expect(await runJudgeOnText(text)).toMatchObject({ status: 2 });
  });

  it('get no verdict if the events of an election are missing', () => {
    const events = electionEvents();
    const first = events.findIndex(({ state }) => state.currentTerm === 1);
    expect(verdictOn(formatEvents(events.toSpliced(first, 1)))).toBe('gap');
  });

  it('get no verdict if they begin after the entries that the servers have', () => {
    const events = writeEvents();
    expect([events, events.slice(-12)].map((some) => verdictOn(formatEvents(some)))).toEqual([
      'right',
      'state',
    ]);
  });

  it('are two clusters only if the later starts are marked', () => {
    const first = electionEvents();
    const again = (mark: object) =>
      first.map((event) => ({
        ...event,
        boot: `new ${event.boot}`,
        at: event.at + 10_000,
        ...(event.input.kind === 'start' && mark),
      }));
    expect(
      [{}, { cluster: 2 }].map((mark) => verdictOn(formatEvents([...first, ...again(mark)]))),
    ).toEqual(['cluster', 'right']);
  });

  it('accuse no server, wherever they begin', { tags: 'slow' }, () => {
    const events = writeEvents();
    for (const from of events.keys()) {
      const latest = new Map(events.slice(0, from + 1).map((event) => [event.node, event]));
      const states = [...latest.values()].map((event): NodeStepEvent => ({
        ...event,
        input: { kind: 'snapshot' },
        sends: [],
      }));
      expect([from, judge(formatEvents([...states, ...events.slice(from + 1)])).wrong]).toEqual([
        from,
        [],
      ]);
    }
  });

  it('get no verdict if they say that their beginning is missing', () => {
    const comment =
      ': The run was too long for one file. Its first 9 events are missing, up to 2026-01-01.';
    expect(verdictOn(`${comment}\n\n${formatEvents(electionEvents())}`)).toBe('gap');
  });

  it('are right if only a heartbeat is missing', () => {
    const events = electionEvents();
    const follower = events.findLast(({ input }) => input.kind === 'request')!.node;
    const missing = events.filter(({ node }) => node === follower).at(-2);
    expect(verdictOn(formatEvents(events.filter((event) => event !== missing)))).toBe('right');
  });
});

describe('a log file', () => {
  const leads = (term: number) => `2026-01-01T00:00:0${term}Z ${ID} became leader at term ${term}`;

  it.each([
    ['has a leader without a term', '000100 LEAD S1 converting to leader', 'leader'],
    [
      'is cut off where a leader is announced',
      toRecording(leads(1), `raft: ${ID} became le`, leads(3)),
      'unused',
    ],
    ['omits lines between two terms', toRecording(leads(1), '...', leads(3)), 'gap'],
    ['shows no vote, restart or leader', `${ID} became follower at term 1`, 'no check'],
  ])('gets no verdict if it %s', (_, text, reason) => {
    expect(verdictOn(text)).toBe(reason);
  });

  it('says what was checked if it shows only leaders', async () => {
    const { status, lines } = await runJudgeOnText('000100 LEAD S1 Won T1, converting to leader');
    expect([status, lines[0]]).toEqual([0, words.onlyLeaders]);
  });
});

it.each([
  [{ node: 2, ev: 'other', state: { role: 'leader' } }, 'wrong'],
  [{ node: 2, ev: 'other', state: { role: 'master' } }, 'damage'],
  [{ node: 2, ev: 'other', state: { role: 2 } }, 'damage'],
  [{ node: 2, ev: 'other', state: { role: 'learner' } }, 'right'],
  [{ node: 2, ev: 'stop', state: { role: 'dead' } }, 'right'],
  ["{'node': 2, 'ev': 'other', 'state': {'role': 'leader'}}", 'damage'],
  ["{'node': 2, 'passed': True}", 'right'],
  ['{"node":3,"ev":"other"}{"node":2,"ev":"other"}', 'right'],
  ['{"node":3,"ev":"other"}{"node":2,"ev":"other","state":{"role":"leader"}}', 'wrong'],
])('After a commit by S1, the line %j makes the verdict %s', (line, verdict) => {
  expect(verdictOn(toRecording(...FIRST_TEST, line, { node: 1, ev: 'other' }))).toBe(verdict);
});
