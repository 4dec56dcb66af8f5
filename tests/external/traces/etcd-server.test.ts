import { describe, expect, it } from 'vitest';
import { judgeTexts, parseTraceTexts } from '../../support/traces.js';

/*
 * The log of etcd's own server. Three of them elect a leader, lose it, and elect another; their lines are worded as those of etcd
 * 3.2 to 3.7, with made-up names.
 */

const IDS = { a: '1a2b3c4d5e6f7a8b', b: '2a2b3c4d5e6f7a8b', c: '3a2b3c4d5e6f7a8b' } as const;
type Server = keyof typeof IDS;
/** The log lines of a server, with their times in ms. `<a>` stands for an ID. */
type LogLines = readonly (readonly [ms: number, text: string, fields?: object])[];

const withIds = (text: string) => text.replaceAll(/<(\w)>/g, (_, id: Server) => IDS[id]);

const startupLines = (id: Server): LogLines => [
  [0, 'starting an etcd server', { name: `member-${id}` }],
  [1, `<${id}> became follower at term 0`],
  [1, `newRaft <${id}> [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`],
  [1, `<${id}> became follower at term 1`],
];

const voteLines = (
  id: Server,
  at: number,
  term: number,
  candidate: Server,
  own: string,
): LogLines => [
  [
    at,
    `<${id}> [term: ${term - 1}] received a MsgVote message with higher term from <${candidate}> [term: ${term}]`,
  ],
  [at, `<${id}> became follower at term ${term}`],
  [at, `<${id}> [${own}, vote: 0] cast MsgVote for <${candidate}> [${own}] at term ${term}`],
  [at + 2, `raft.node: <${id}> elected leader <${candidate}> at term ${term}`],
];

const electionLines = (
  id: Server,
  at: number,
  term: number,
  own: string,
  others: string,
): LogLines => [
  [at, `<${id}> is starting a new election at term ${term - 1}`],
  [at, `<${id}> became candidate at term ${term}`],
  [at, `<${id}> received MsgVoteResp from <${id}> at term ${term}`],
  ...Array.from(
    others,
    (one) => [at, `<${id}> [${own}] sent MsgVote request to <${one}> at term ${term}`] as const,
  ),
  [at + 2, `<${id}> received MsgVoteResp from <${others[0]}> at term ${term}`],
  [at + 2, `<${id}> has received 2 MsgVoteResp votes and 0 vote rejections`],
  [at + 2, `<${id}> became leader at term ${term}`],
];

const first = 'logterm: 1, index: 3';
const second = 'logterm: 2, index: 9';

const RUN: Readonly<Record<Server, LogLines>> = {
  a: [
    ...startupLines('a'),
    ...electionLines('a', 100, 2, first, 'bc'),
    // It is killed, and started again.
    [5000, 'starting an etcd server', { name: 'member-a' }],
    [5000, '<a> became follower at term 2'],
    [5000, 'newRaft <a> [peers: [], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]'],
    [5040, '<a> [term: 2] received a MsgHeartbeat message with higher term from <b> [term: 3]'],
    [5040, '<a> became follower at term 3'],
  ],
  b: [
    ...startupLines('b'),
    ...voteLines('b', 101, 2, 'a', first),
    [2000, 'peer became inactive (message send to peer failed)', { 'peer-id': '<a>' }],
    ...electionLines('b', 3000, 3, second, 'ca'),
  ],
  c: [
    ...startupLines('c'),
    ...voteLines('c', 101, 2, 'a', first),
    ...voteLines('c', 3001, 3, 'b', second),
  ],
};

const dateOf = (ms: number) => new Date(Date.UTC(2026, 0, 2) + ms).toISOString();

const FORMATS = {
  JSON: (ms: number, text: string, fields: object) =>
    JSON.stringify({
      level: 'info',
      ts: dateOf(ms),
      caller: 'raft/raft.go:700',
      msg: text,
      ...fields,
    }),
  'text with tabs': (ms: number, text: string, fields: object) =>
    [dateOf(ms), 'info', 'raft', 'raft/raft.go:700', text, JSON.stringify(fields)].join('\t'),
  'the older text': (ms: number, text: string, fields: object) => {
    const time = dateOf(ms).replace('T', ' ');
    const { name, 'peer-id': peer } = { name: '', 'peer-id': '', ...fields };
    if (name !== '') return `${time.slice(0, -1)}000 I | embed: name = ${name}`;
    if (peer !== '') return `${time.slice(0, -1)}000 I | rafthttp: peer ${peer} became inactive`;
    return `raft${time.slice(0, 19).replaceAll('-', '/')} INFO: ${text}`;
  },
};

const formatLog = (lines: LogLines, form: keyof typeof FORMATS) =>
  lines.map(([ms, text, fields = {}]) => withIds(FORMATS[form](ms, text, fields))).join('\n');

describe.each(Object.keys(FORMATS) as (keyof typeof FORMATS)[])(
  'the log of an etcd server as %s',
  (form) => {
    const texts = Object.values(RUN).map((lines) => formatLog(lines, form));
    const trace = parseTraceTexts(...texts);
    const steps = trace.recordings[0]!.steps;

    it('is recognized, and uses the servers’ configured names', () => {
      expect([trace.sources, trace.recordings[0]?.servers]).toEqual([
        ['etcd-server'],
        ['member-a', 'member-b', 'member-c'],
      ]);
    });

    it('contains every leader and every vote', () => {
      const reigns = steps.flatMap(({ node, state }) =>
        state.role === 'leader' ? `${node} ${state.currentTerm}` : [],
      );
      expect([...new Set(reigns)]).toEqual(['member-a 2', 'member-b 3']);
      const voteRequests = steps.flatMap(({ node, event, request, reply, state }) =>
        event === 'request' && request?.path === '/request_vote'
          ? [[node, request.body, reply, state.log?.length, state.log?.last()?.term]]
          : [],
      );
      const request = { term: 3, candidateId: 'member-b', lastLogIndex: 9, lastLogTerm: 2 };
      expect(voteRequests).toHaveLength(3);
      expect(voteRequests.at(-1)).toEqual([
        'member-c',
        request,
        { term: 3, voteGranted: true },
        9,
        2,
      ]);
    });

    it('places a crash where another server first failed to reach the server', () => {
      const stopped = steps.filter(({ event }) => event === 'stop');
      expect(stopped.map(({ node, place }) => [node, place.file])).toEqual([['member-a', 2]]);
      const restart = steps.findLast(({ event }) => event === 'start');
      expect(restart?.at).toBeGreaterThan(stopped[0]!.at + 2000);
    });

    it('gives the same steps when the servers’ logs are concatenated', () => {
      const whole = parseTraceTexts(texts.join('\n')).recordings[0]!.steps;
      const summarize = (all: typeof steps) => all.map(({ at, node, event }) => [at, node, event]);
      expect(summarize(whole)).toEqual(summarize(steps));
    });

    it('has no findings, for each server alone or for all together', () => {
      expect(judgeTexts(...texts).findings).toEqual([]);
      for (const text of texts) expect(judgeTexts(text).findings).toEqual([]);
    });

    it('breaks Election Safety when two servers lead one term', () => {
      const other = formatLog(
        [...startupLines('b'), ...electionLines('b', 100, 2, first, 'ca')],
        form,
      );
      expect(judgeTexts(texts[0]!, other).violations.map(({ property }) => property)).toEqual([
        'election-safety',
      ]);
    });
  },
);
