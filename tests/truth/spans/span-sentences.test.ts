// @module-tag slow
import { originOfLogs } from '../../support/staged-run.js';
import { beforeAll, expect, it } from 'vitest';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import { type Origin, type World } from '../../../src/core/simulation/world.js';
import { reasonPhrase } from '../../../src/i18n/describe/reasons.js';
import { clausesOf } from '../../../src/i18n/describe/spans.js';
import { subjectTitle } from '../../../src/i18n/describe/subject-titles.js';
import type { Phrase } from '../../../src/i18n/phrases.js';
import { chooseReason } from '../../../src/teaching/headline/choose-reason.js';
import { chooseStepSubject } from '../../../src/teaching/headline/step-subject.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import {
  slowLink,
  type Move,
  cutOneWay,
  heal,
  isolate,
  timeOut,
  write,
} from '../../support/short-runs.js';
import { isLogBehind, termIn } from '../paper-rules.js';
import { playRandomMoves } from './random-moves.js';
import { changesIn, hasMajority, reachesMajority, type ChangeName } from './state-changes.js';

type Names = Record<'node' | 'candidate' | 'leader' | 'rival', string>;
type Numbers = Record<
  | 'term'
  | 'to'
  | 'votes'
  | 'needed'
  | 'matchIndex'
  | 'nextIndex'
  | 'count'
  | 'prevLogIndex'
  | 'prevLogTerm'
  | 'ownTerm'
  | 'currentTerm'
  | 'lastLogTerm'
  | 'lastLogIndex'
  | 'ownLastLogTerm'
  | 'ownLastLogIndex',
  number
>;
type Values = Names &
  Numbers &
  Record<'nodes' | 'repliers' | 'unheard' | 'voters' | 'rivals' | 'others', string[]> & {
    entries: { command: string; index: number }[];
    range: Phrase<string, { first: number; last: number }>;
  };

/** The worlds of a move, and one server that a sentence is about. */
class Subject {
  readonly worlds: readonly World[];
  readonly id: string;

  constructor(worlds: readonly World[], id: string) {
    this.worlds = worlds;
    this.id = id;
  }

  get last(): World {
    return this.worlds.at(-1)!;
  }

  states = (id = this.id): RaftNode[] =>
    this.worlds.map(({ servers }) => servers.find((one) => one.id === id)!.node);
  status = (id: string) => this.last.servers.find((one) => one.id === id)!.status;
  did = (name: ChangeName) =>
    changesIn(this.worlds).some((one) => one.name === name && one.server === this.id);

  /**
   * True if the server handled a request in this move, and the condition holds for the server before that. If the caller
   * has stopped waiting, there is no reply to read, and an unchanged vote and log count as a rejection.
   */
  answered = (
    holds: (exchange: Exchange, body: Record<string, unknown>, was: RaftNode) => boolean,
  ) =>
    this.worlds.slice(1).some((after, i) =>
      this.worlds[i]!.exchanges.some((exchange) => {
        const reply = after.exchanges.find(({ id }) => id === exchange.id)?.reply;
        if (exchange.to !== this.id || exchange.reply !== null || reply === null) return false;
        const [was, is] = this.states().slice(i) as [RaftNode, RaftNode];
        const assumed = {
          voteGranted: is.votedFor === exchange.from,
          success: is.log !== was.log,
          isAssumed: true,
        };
        return holds(exchange, Object(reply?.body ?? assumed) as Record<string, unknown>, was);
      }),
    );
}

const raisesCommit = (server: Subject, { range: { values } }: Values) =>
  server.states().some(({ commitIndex }) => commitIndex === values.first - 1) &&
  server.states().some(({ commitIndex }) => commitIndex === values.last);

/** A pre-vote changes no state. Without a reply to read, only the comparison of the logs can refute a yes. */
const preVotes =
  (answer: boolean) =>
  (server: Subject, { candidate }: Values) =>
    server.answered(({ path, from, request }, body, was) => {
      if (path !== '/pre_vote' || from !== candidate) return false;
      if (body['isAssumed'] !== true) return body['voteGranted'] === answer;
      return !answer || ('lastLogTerm' in request && !isLogBehind(request, was.log));
    });

const durableState = (world: World) =>
  JSON.stringify(
    world.servers.map(({ node }) => [
      node.currentTerm,
      node.votedFor,
      node.commitIndex,
      node.log.length,
      node.log.last(),
    ]),
  );

const changesNothing = ({ worlds, last }: Subject) =>
  durableState(worlds[0]!) === durableState(last);

/** The running servers at which a server's requests arrive, including itself. */
const receiversOf = ({ servers, cuts }: World, sender: string) =>
  servers.filter(({ id, status }) => status === 'up' && !cuts.includes(`${sender}>${id}`));

const isMajorityIn = ({ servers }: World, group: readonly unknown[]): boolean =>
  2 * group.length > servers.length;

const CLAIMS: Record<string, (server: Subject, values: Values) => boolean> = {
  'clause-sees-term': (server, { to }) =>
    server.states()[0]!.currentTerm < to &&
    server.states().some(({ currentTerm }) => currentTerm === to),
  'clause-steps-down': (server) => server.did('steps down'),
  'clause-concedes': (server) => server.did('concedes'),
  'clause-starts-election': (server, { term }) =>
    server.states().some(({ candidacy }) => candidacy?.term === term),
  'clause-becomes-leader': (server) => server.did('is elected'),
  'clause-votes': (server, { candidate }) =>
    server.states().some(({ votedFor }) => votedFor === candidate),
  'clause-refuses-vote': (server, { candidate }) =>
    server.answered(({ from }, body) => from === candidate && body['voteGranted'] === false),
  'clause-votes-in-term': (server, { candidate, term }) =>
    server
      .states()
      .some(({ votedFor, currentTerm }) => votedFor === candidate && currentTerm === term),
  'clause-refuses-in-term': (server, { candidate, term }) =>
    server.answered(
      ({ from, request }, body) =>
        from === candidate &&
        'term' in request &&
        request.term === term &&
        (body['voteGranted'] === false || body['isAssumed'] === true),
    ),
  'clause-refuses-second-vote': (server, { term }) =>
    server.answered(
      ({ from, request }, _, was) =>
        'term' in request &&
        request.term === term &&
        was.currentTerm === term &&
        (was.votedFor ?? from) !== from,
    ),
  'clause-rejects': (server, { leader }) =>
    server.answered(({ from }, body) => from === leader && body['success'] === false),
  'clause-appends': (server) => server.did('stores'),
  'clause-appends-no-op': (server) => server.did('stores'),
  'clause-deletes': (server, { range: { values } }) =>
    server.did('deletes') && server.states().some(({ log }) => log.length === values.last),
  'clause-stores': (server, { range: { values } }) =>
    server.states().some(({ log }) => log.length === values.last) &&
    server
      .states()
      .some(
        ({ log }, i, all) =>
          i > 0 && termIn(log, values.first) !== termIn(all[i - 1]!.log, values.first),
      ),
  'clause-commits': raisesCommit,
  'clause-learns-commit': raisesCommit,
  'clause-would-vote': preVotes(true),
  'clause-would-not-vote': preVotes(false),
  'clause-follows': (server, { leader, term }) =>
    server
      .states()
      .some(({ leaderId, currentTerm }) => leaderId === leader && currentTerm === term),
  'clause-counts-votes'(server, { repliers, count, votes, needed }) {
    const { granted, refused } = server.states().at(-1)!.candidacy!;
    return (
      repliers.every((id) => [...granted, ...refused].includes(id)) &&
      count === repliers.length &&
      granted.length === votes &&
      needed === (server.last.servers.length + 1) / 2
    );
  },
  'clause-records-copies': (server, { repliers, matchIndex }) =>
    repliers.every((id) =>
      server.states().some(({ leadership }) => leadership?.matchIndex[id] === matchIndex),
    ),
  'clause-goes-back': (server, { repliers, nextIndex }) =>
    repliers.every((id) =>
      server.states().some(({ leadership }) => leadership?.nextIndex[id] === nextIndex),
    ),

  'votes-for-two': (server, { term }) =>
    server.states().some((node) => node.currentTerm === term && node.votedFor !== null),
  'vote-for': (server, { candidate, term }) =>
    server.states().some((node) => node.votedFor === candidate && node.currentTerm === term),
  'votes-for-several': (server, { nodes, term }) =>
    server.did('votes') &&
    new Set(
      nodes.map((id) => server.states(id).findLast((node) => node.currentTerm === term)?.votedFor),
    ).size > 1,

  'is-in-term': (server, { currentTerm }) =>
    server.answered(
      ({ request }, _, was) =>
        'term' in request && request.term < was.currentTerm && was.currentTerm === currentTerm,
    ),
  'pre-vote-term-rule': (server, { currentTerm }) =>
    server.answered(
      ({ request }, _, was) =>
        'term' in request && request.term <= was.currentTerm && was.currentTerm === currentTerm,
    ),
  'all-have-leader': (server) =>
    server.answered((_, __, was) => (was.leadership ?? was.leaderHeardAt) !== null),
  'all-have-voted': (server, { term }) =>
    server.answered(
      ({ from }, _, was) =>
        was.votedFor !== null && was.votedFor !== from && was.currentTerm === term,
    ),
  'empty-log-is-behind': (server) =>
    server.answered(
      ({ request }, _, was) =>
        'lastLogIndex' in request && request.lastLogIndex === 0 && was.log.length > 0,
    ),
  'later-log': (server, { lastLogTerm, ownLastLogTerm }) =>
    server.answered(
      ({ request }, _, was) =>
        'lastLogTerm' in request &&
        request.lastLogTerm === lastLogTerm &&
        termIn(was.log, was.log.length) === ownLastLogTerm &&
        lastLogTerm < ownLastLogTerm,
    ),
  'longer-log': (server, { lastLogIndex, ownLastLogIndex }) =>
    server.answered(
      ({ request }, _, was) =>
        'lastLogTerm' in request &&
        request.lastLogTerm === termIn(was.log, was.log.length) &&
        request.lastLogIndex === lastLogIndex &&
        was.log.length === ownLastLogIndex,
    ),
  'vote-rule': (server) =>
    server.answered(({ from }, _, was) => was.votedFor !== null && was.votedFor !== from),
  'pre-vote-rule': (server) =>
    server.answered(
      ({ request }, _, was) =>
        'lastLogTerm' in request && !isLogBehind(request, was.log) && was.leadership === null,
    ),
  'candidate-rule': (server) => server.states().some(({ votedFor }) => votedFor === server.id),
  'new-term-rule': (server) =>
    server.states()[0]!.currentTerm < server.states().at(-1)!.currentTerm,
  'retry-rule': (server) =>
    server
      .states()
      .some(({ leadership: was }, i, all) =>
        Object.entries(all[i + 1]?.leadership?.nextIndex ?? {}).some(
          ([id, next]) => next < (was?.nextIndex[id] ?? 0),
        ),
      ),
  'clause-replaces': (server) => server.did('deletes') && server.did('stores'),
  'lacks-previous': (server, { prevLogIndex }) =>
    server.answered(
      ({ request }, _, was) =>
        'prevLogIndex' in request &&
        request.prevLogIndex === prevLogIndex &&
        was.log.length < prevLogIndex,
    ),
  'previous-differs': (server, { prevLogIndex, prevLogTerm, ownTerm, leader }) =>
    server.answered(
      ({ from, request }, _, was) =>
        'prevLogTerm' in request &&
        from === leader &&
        termIn(was.log, prevLogIndex) === ownTerm &&
        request.prevLogIndex === prevLogIndex &&
        request.prevLogTerm === prevLogTerm &&
        termIn(was.log, prevLogIndex) !== prevLogTerm,
    ),

  'voters-rule': (server) =>
    server.answered(
      ({ from, request }, body, was) =>
        'lastLogTerm' in request &&
        body['voteGranted'] === true &&
        !isLogBehind(request, was.log) &&
        (was.currentTerm < request.term || (was.votedFor ?? from) === from),
    ),
  'followers-store-rule': (server) =>
    server.did('stores') &&
    server.answered(
      ({ request }, _, was) =>
        'prevLogTerm' in request &&
        request.entries.length > 0 &&
        (termIn(was.log, request.prevLogIndex) ?? 0) === request.prevLogTerm,
    ),
  'follow-rule': (server) =>
    server.answered(
      ({ path, from }) =>
        path === '/append_entries' && server.states().some(({ leaderId }) => leaderId === from),
    ),
  'followers-learn-rule': (server) =>
    server.answered(
      ({ request }, _, was) => 'leaderCommit' in request && request.leaderCommit > was.commitIndex,
    ),

  'asked-first'({ worlds }, { candidate, term, voters, rivals }) {
    const askedLate = (rival: string, voter: string) =>
      new Subject(worlds, voter).answered(
        ({ path, from }, _, was) =>
          path === '/request_vote' &&
          from === rival &&
          was.currentTerm === term &&
          was.votedFor === candidate,
      );
    return (
      rivals.every((rival) => voters.some((voter) => askedLate(rival, voter))) &&
      voters.every((voter) => rivals.some((rival) => askedLate(rival, voter)))
    );
  },
  'yes-to-several': ({ worlds }, values) =>
    values.voters.every((voter) =>
      preVotes(true)(new Subject(worlds, voter), { ...values, candidate: values.rival }),
    ),
  'stores-other-range'({ worlds, states }, { leader, others }) {
    const growthOf = (id?: string) => String([0, -1].map((i) => states(id).at(i)!.log.length));
    return others.every(
      (id) =>
        new Subject(worlds, id).did('stores') &&
        new Subject(worlds, id).answered(({ from }) => from === leader) &&
        growthOf(id) !== growthOf(),
    );
  },
  'arrived-first': ({ states }, { node, entries }) =>
    entries.every(({ command, index }) =>
      states(node).some(
        ({ log }, i, all) =>
          i > 0 &&
          all[i - 1]!.log.length < index &&
          log.last()?.command === command &&
          log.length < all.at(-1)!.log.length,
      ),
    ),

  'no-news': changesNothing,
  'nothing-changes': changesNothing,
  'only-timers-reset': (server, { nodes }) =>
    changesNothing(server) &&
    nodes.every(
      (id) => server.states(id)[0]!.electionTimer !== server.states(id).at(-1)!.electionTimer,
    ),
  'some-undelivered': ({ worlds, last }, { count }) =>
    count < worlds.length &&
    (last.cuts.length > 0 || last.servers.some(({ status }) => status !== 'up')),

  'majority-ends': ({ worlds, last }) => hasMajority(worlds[0]!) && !hasMajority(last),
  'all-in-minority': ({ last }) => !hasMajority(last),
  'in-minority': ({ last, status }, { node }) =>
    status(node) === 'up' && !isMajorityIn(last, receiversOf(last, node)),
  'hears-minority': ({ last }, { node, unheard }) =>
    isMajorityIn(last, receiversOf(last, node)) &&
    !reachesMajority(last, node) &&
    String(unheard) ===
      String(
        receiversOf(last, node)
          .map(({ id }) => id)
          .filter((id) => last.cuts.includes(`${id}>${node}`)),
      ),
  'heartbeats-prevent-election'({ last, states }, { leader }) {
    const { leadership, currentTerm } = states(leader).at(-1)!;
    const followers = receiversOf(last, leader).filter(
      ({ node }) => node.currentTerm <= currentTerm,
    );
    return leadership !== null && isMajorityIn(last, followers);
  },
  'request-at-frozen': ({ status }, { node }) => status(node) === 'paused',
  'cause-down': ({ status }, { nodes }) => nodes.every((id) => status(id) === 'down'),
  'cause-frozen': ({ status }, { nodes }) => nodes.every((id) => status(id) === 'paused'),
  'cause-cut-off': ({ last, id, status }, { nodes }) =>
    nodes.every(
      (other) =>
        status(other) === 'up' &&
        last.cuts.includes(`${id}>${other}`) &&
        last.cuts.includes(`${other}>${id}`),
    ),
  'cause-unreached': ({ last, id }, { nodes }) =>
    nodes.every((other) => last.cuts.includes(`${id}>${other}`)),
  'cause-links': ({ last, status }) =>
    last.cuts.some((cut) => cut.split('>').every((id) => status(id) === 'up')),
};

/** Lists a phrase and the causes in it. A phrase that only joins causes has no claim of its own. */
const withCauses = (item: Phrase): readonly Phrase[] => [
  item,
  ...Object.values(item.values as object)
    .filter((value): value is Phrase => /cause/.test((value as Phrase | null)?.text ?? ''))
    .flatMap(withCauses),
];

/** A single event has these reasons only if its step has other events. */
const OTHER_REQUESTS = new Set([
  'asked-first',
  'yes-to-several',
  'stores-other-range',
  'arrived-first',
]);

const used = new Set<string>();
const failures: string[] = [];

function checkMove(run: string, page: Raftarium, worlds: readonly World[]) {
  const span = page.store.getState().span!;
  const { subject, otherChanges, obstacle } = span;
  const changes = [...(subject?.changes ?? []), ...otherChanges];
  const check = (phrases: readonly Phrase[], id: string) => {
    for (const { text, values } of phrases.flatMap(withCauses)) {
      used.add(text);
      if (
        !text.endsWith('-causes') &&
        CLAIMS[text]?.(new Subject(worlds, id), values as Values) !== true
      )
        failures.push(`${run}, event ${worlds.at(-1)?.events}: ${text} about ${id}`);
    }
  };
  for (const change of changes) for (const id of change.nodes) check(clausesOf(change), id);
  const chosen = chooseStepSubject(span);
  const reason = chooseReason(chosen.subject, chosen.moment);
  // `truth.test.ts` checks the other sentences, which a single event can have too.
  const reasons: readonly Phrase[] =
    reason !== null && reason.kind in CLAIMS ? [reasonPhrase(reason)] : [];
  const titles = subjectTitle(chosen.subject);
  const allTitles: readonly Phrase[] = titles;
  if (chosen.subject.kind === 'decision') {
    const { nodes = changes[0]!.nodes } = (reason?.values ?? {}) as Partial<Values>;
    for (const id of nodes) check(reasons, id);
    for (const title of titles)
      if (title.text === 'votes-for-several')
        for (const id of changes[0]!.nodes) check([title], id);
      else if (title.text === 'votes-for-two')
        for (const part of [title.values.first, title.values.second])
          for (const id of part.values.servers) check([title, part], id);
  } else if (subject === null) check([...allTitles, ...reasons], 'S1');
  else if (obstacle !== null && reason?.values === obstacle)
    check(
      [...allTitles.filter(({ text }) => text === 'majority-ends'), ...reasons],
      'node' in obstacle ? obstacle.node : 'S1',
    );
  else if (reason?.kind === 'heartbeats-prevent-election') check(reasons, 'S1');
  else if (reason !== null && OTHER_REQUESTS.has(reason.kind)) {
    const { fact } = subject.events[0]!;
    check(reasons, ('node' in fact && fact.node) || '');
  }
}

/** Random runs rarely have three kinds of fault at once, or a request to a frozen server. */
function checkPiledUpFaults() {
  const page = createRaftarium({ seed: 1, nodes: 5 }, returningVisitorPreferences);
  for (const command of [
    { do: 'kill', node: 'S1' },
    { do: 'freeze', node: 'S2' },
    { do: 'partition', groups: [['S3']] },
    { do: 'time-out', node: 'S4' },
    { do: 'request', to: 'S2', command: 'SET seat = 12' },
  ] as const) {
    const before = page.playhead().moment.world;
    page.dispatch(command);
    checkMove('Piled-up faults', page, [before, page.playhead().moment.world]);
  }
}

/** Random runs cut links only in both directions. */
function checkOneWayCuts(cuts: readonly SimulationCommand[]): void {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.dispatch(timeOut('S1'));
  page.seekBy(100);
  for (const command of [...cuts, write(1)]) {
    const before = page.playhead().moment.world;
    page.dispatch(command);
    checkMove('One-way cuts', page, [before, page.playhead().moment.world]);
  }
}

/** Random runs rarely have votes for rival candidates in one round. */
function checkRivals(): void {
  const page = createRaftarium(
    { seed: 1, nodes: 5, settings: { latency: [10, 10] } },
    returningVisitorPreferences,
  );
  page.dispatch({ do: 'set-latency', from: 'S1', to: 'S5', ms: 12 });
  for (const node of ['S1', 'S2']) page.dispatch(timeOut(node));
  page.stepOver(1);
  const { events } = page.store.getState().span!;
  checkMove('Rivals', page, [events[0]!.before, ...events.map(({ after }) => after)]);
}

/** Plays moves, and checks each of the next steps. */
function checkStepsAfter(name: string, moves: readonly Move[], origin: Partial<Origin>): void {
  const page = createRaftarium(
    {
      seed: 1,
      nodes: 5,
      settings: { latency: [10, 10], electionTimeout: [5000, 9000] },
      ...origin,
    },
    returningVisitorPreferences,
  );
  for (const move of moves)
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  for (let count = 0; count < 4; count++) {
    page.stepOver(1);
    const events = page.store.getState().span?.events ?? [];
    if (events[0]) checkMove(name, page, [events[0].before, ...events.map(({ after }) => after)]);
  }
}

beforeAll(() => {
  checkStepsAfter(
    'Many rivals',
    [slowLink('S1', 'S5', 12), slowLink('S1', 'S6', 12), timeOut('S1'), timeOut('S2')],
    { nodes: 6 },
  );
  checkStepsAfter(
    'A late rival',
    [
      cutOneWay('S2', 'S1'),
      ...['S3', 'S4', 'S5'].map((from) => cutOneWay(from, 'S2')),
      timeOut('S2'),
      30,
      timeOut('S1'),
    ],
    {},
  );
  checkStepsAfter(
    'An outdated pre-vote',
    [isolate('S1'), timeOut('S2'), 100, heal, timeOut('S1')],
    { capabilities: ['pre-vote'] },
  );
  checkStepsAfter('Later logs', [timeOut('S1')], originOfLogs('1,1/1,2/1,2'));
  checkStepsAfter('Conflicting logs', [timeOut('S1'), 15], originOfLogs('1,3/1,2/1,2'));
  checkStepsAfter('Two pre-votes', [timeOut('S1'), timeOut('S2')], { capabilities: ['pre-vote'] });
  checkStepsAfter('Two forwarded writes', [timeOut('S1'), 50, write(1, 'S2'), write(2, 'S3')], {});
  checkRivals();
  checkOneWayCuts([cutOneWay('S1', 'S2'), cutOneWay('S1', 'S3')]);
  checkOneWayCuts([cutOneWay('S2', 'S1'), cutOneWay('S3', 'S1')]);
  checkOneWayCuts([cutOneWay('S1', 'S2'), cutOneWay('S3', 'S1')]);
  checkPiledUpFaults();
  for (let seed = 0; seed < 60; seed++) {
    const capabilities = seed % 3 === 0 ? (['pre-vote'] as const) : [];
    const moves = playRandomMoves(seed, ['batch', 'batch', 'delivery', 'step'], capabilities);
    // A step that comes to rest has no span.
    for (const { page, worlds } of moves)
      if (page.store.getState().span !== null) checkMove(`Seed ${seed}`, page, worlds);
  }
}, 0);

it('Every sentence about a span is true of the servers’ states', () => {
  expect(failures).toEqual([]);
});

it('Each sentence about a span is used in at least one run', () => {
  // These sentences need a rare event, and `truth.test.ts` checks them.
  const rare = [
    'clause-votes',
    'clause-refuses-vote',
    'clause-appends-no-op',
    'clause-replaces',
    'clause-commits',
    'new-term-rule',
  ];
  expect(Object.keys(CLAIMS).filter((key) => !used.has(key) && !rare.includes(key))).toEqual([]);
});
