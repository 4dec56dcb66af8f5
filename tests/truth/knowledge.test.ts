// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { describeKnownPeerState } from '../../src/app/features/panels/server-knowledge/describe-peer.js';
import type { Moment } from '../../src/core/history/moment.js';
import { Run } from '../../src/core/history/run.js';
import { roleOf, type Log, type NodeId, type RaftNode } from '../../src/core/raft/node.js';
import { applyUserCommand } from '../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import { enNodeKnowledge } from '../../src/i18n/en/node-knowledge.js';
import { en } from '../../src/i18n/en/words.js';
import { explainClickedEntry } from '../../src/teaching/explain/clicked-entry.js';
import { findReceivedExchange } from '../../src/teaching/explain/find-exchange-of-event.js';
import type { PeerKnowledge } from '../../src/teaching/explain/knowledge/knowledge-from-messages.js';
import {
  createNodePerspectiveCache,
  type NodePerspective,
} from '../../src/teaching/explain/knowledge/node-perspective.js';
import { variableRowsOf } from '../../src/teaching/explain/variable-table.js';
import { driveRandomly } from '../../src/teaching/model-check/driver/drive-randomly.js';
import { DrivenRun } from '../../src/teaching/model-check/driver/driven-run.js';
import { randomCluster } from '../support/driven-runs.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { createRandom, randomCommand } from './runs.js';

/** With `RUNS=500`, the test plays that many runs of each kind, and prints its counts. */
const RUNS = runCount(5, 30);
const EVENTS = 400;

/** A server's conclusions about its peers assume that they follow Raft and keep their disks. */
const breaksAssumptions = (command: SimulationCommand): boolean =>
  ['wipe', 'mistake', 'cluster', 'weather'].includes(command.do) || 'loses' in command;

function playWithClock(seed: number): Run {
  const random = createRandom(seed);
  const run = new Run(randomCluster(seed));
  for (let i = 0; i < EVENTS; i++) {
    const { tip } = run.branch(0);
    const command = random.chance(0.2) ? randomCommand(tip.world, random) : null;
    if (command === null || breaksAssumptions(command)) run.next(0, tip);
    else run.addAction(0, tip, { at: tip.world.time, command });
  }
  return run;
}

function playByHand(seed: number): Run {
  const { origin } = driveRandomly(new DrivenRun(randomCluster(seed), () => () => null), seed);
  const run = new Run(origin);
  for (let i = 0; i < EVENTS && run.branch(0).tip.world.agenda.length > 0; i++)
    run.next(0, run.branch(0).tip);
  return run;
}

const nodeIn = (world: World, id: NodeId): RaftNode => findServer(world, id)!.node;

/** The event that sent a message. A leader can send, and then commit or step down, within that one event. */
interface SendingEvent {
  readonly before: World;
  readonly after: World;
}

/** Records the real state of each message's sender, without reading the message. */
class SenderRecords {
  /** The event in which each body first appeared. A duplicate shares the body of its original. */
  readonly #sentIn = new Map<object, SendingEvent>();
  /** The newest message that a server has read from a peer, under keys such as `S1 S2`. */
  readonly newest = new Map<string, { readonly sentIn: SendingEvent; readonly at: number }>();

  record(before: World, world: World): void {
    for (const { request, reply } of world.exchanges) {
      const body = reply?.body ?? request;
      if (!this.#sentIn.has(body)) this.#sentIn.set(body, { before, after: world });
    }
    this.#recordArrival(before, world);
    for (const { id } of world.servers.filter(({ status }) => status === 'down'))
      for (const peer of world.servers) this.newest.delete(`${id} ${peer.id}`);
  }

  #recordArrival(before: World, world: World): void {
    const exchange = findReceivedExchange(before, world);
    if (exchange === null || exchange.path === '/request') return;
    const { from, to, request, reply, abandoned } = exchange;
    if (reply !== null && (abandoned || reply.body === null)) return;
    const key = reply === null ? `${to} ${from}` : `${from} ${to}`;
    const sentIn = this.#sentIn.get(reply?.body ?? request)!;
    if (sentIn.after.events >= (this.newest.get(key)?.sentIn.after.events ?? 0))
      this.newest.set(key, { sentIn, at: world.time });
  }
}

/** Compares two logs entry by entry, except where a snapshot has replaced an entry. */
const agreeUpTo = (a: Log, b: Log, length: number): boolean =>
  Math.min(a.length, b.length) >= length &&
  Array.from({ length }, (_, i) => i + 1)
    .filter((i) => a.has(i) && b.has(i))
    .every((i) => a.at(i).term === b.at(i).term && a.at(i).command === b.at(i).command);

const hasTrueTermRoleAndVote = (
  { term, role, votedFor }: PeerKnowledge,
  real: RaftNode,
  earlier: RaftNode,
): boolean =>
  term === real.currentTerm &&
  ([null, roleOf(real)].includes(role) ||
    (role === 'leader' && earlier.leadership !== null && earlier.currentTerm === term)) &&
  [null, real.votedFor].includes(votedFor);

const hasTrueLog = (
  { log, reaches, commitIndex }: PeerKnowledge,
  real: RaftNode,
  earlier: RaftNode,
): boolean =>
  agreeUpTo(log, real.log, log.length) &&
  (reaches?.exactly
    ? real.log.length === reaches.index
    : real.log.length >= (reaches?.index ?? 0)) &&
  (commitIndex === null || (earlier.commitIndex <= commitIndex && commitIndex <= real.commitIndex));

/** Makes the leader send a heartbeat, delivers it if its link is open, and looks at the reply. */
function tryHeartbeat(world: World, leader: NodeId, id: NodeId): 'heard' | 'rejected' | 'no-reply' {
  const at = world.time;
  // With CheckQuorum, the leader might step down instead of sending the heartbeat.
  const capabilities = world.capabilities.filter(
    (name) => name !== 'check-quorum' && name !== 'lease-reads',
  );
  const sent = applyUserCommand(
    { ...world, capabilities },
    { at, command: { do: 'beat', node: leader } },
  );
  const call = sent.exchanges.find((one) => one.id >= world.nextExchangeId && one.to === id);
  if (call === undefined || call.lost === 'cut') return 'no-reply';
  const lossless = { ...sent, exchanges: [{ ...call, lost: null }] };
  const after = applyUserCommand(lossless, { at, command: { do: 'deliver', exchange: call.id } });
  const body = after.exchanges.find((one) => one.id === call.id)?.reply?.body;
  if (body == null || !('term' in body)) return 'no-reply';
  return body.term === nodeIn(world, leader).currentTerm ? 'heard' : 'rejected';
}

const withoutObstacles = (world: World): World => ({
  ...world,
  cuts: [],
  servers: world.servers.map((one) => (one.status === 'paused' ? { ...one, status: 'up' } : one)),
});

const STATEMENTS = [
  'when a peer was heard',
  'a peer’s term, role and vote',
  'a peer’s log and commitIndex',
  'that a peer has the same log',
  'the table of variables',
  'that a server accepts the leader’s news',
  'that the leader’s news can arrive',
  'that a server rejects the leader',
  'that the leader cannot reach a server',
] as const;

type Verdict = readonly [statement: (typeof STATEMENTS)[number], isTrue: boolean];

function* judgePeers(view: NodePerspective, { newest }: SenderRecords): Generator<Verdict> {
  const viewer = nodeIn(view.world, view.knowledge.node);
  for (const peer of view.knowledge.others) {
    const message = newest.get(`${viewer.id} ${peer.id}`);
    yield ['when a peer was heard', peer.heard?.at === message?.at];
    if (message === undefined) continue;
    const real = nodeIn(message.sentIn.after, peer.id);
    const earlier = nodeIn(message.sentIn.before, peer.id);
    yield ['a peer’s term, role and vote', hasTrueTermRoleAndVote(peer, real, earlier)];
    yield ['a peer’s log and commitIndex', hasTrueLog(peer, real, earlier)];
    const text = describeKnownPeerState(peer, view, enNodeKnowledge, en);
    const same = /same log up to entry (\d+)/.exec(text);
    if (same)
      yield ['that a peer has the same log', agreeUpTo(viewer.log, real.log, Number(same[1]))];
  }
}

/** The table reveals no more than the viewer's knowledge if it stays the same when the peers return to their first state. */
function judgeTable(first: World, world: World, { knowledge }: NodePerspective): Verdict {
  const viewer = knowledge.node;
  const servers = world.servers.map((one, i) => (one.id === viewer ? one : first.servers[i]!));
  const tableOf = (one: World): string =>
    JSON.stringify(variableRowsOf(first, one, new Set(), knowledge));
  return ['the table of variables', tableOf(world) === tableOf({ ...world, servers })];
}

function* judgeEntryStatus(moment: Moment, id: NodeId): Generator<Verdict> {
  const { world } = moment;
  const entry = explainClickedEntry(moment, id, nodeIn(world, id).commitIndex + 1);
  if (entry === null || !('leader' in entry)) return;
  const arrives = (): boolean => tryHeartbeat(world, entry.leader, id) !== 'no-reply';
  const reaction = (): string => tryHeartbeat(withoutObstacles(world), entry.leader, id);
  if (entry.kind === 'unaware') {
    yield ['that a server accepts the leader’s news', reaction() === 'heard'];
    yield ['that the leader’s news can arrive', arrives()];
  }
  if (entry.kind === 'outdated-leader')
    yield ['that a server rejects the leader', reaction() === 'rejected'];
  if (entry.kind === 'out-of-reach') yield ['that the leader cannot reach a server', !arrives()];
}

const results = new Map(STATEMENTS.map((one) => [one, { count: 0, falseIn: [] as string[] }]));

function judgeRun(run: Run, name: string): void {
  let moment = run.at(0, 0);
  const first = moment.world;
  const senders = new SenderRecords();
  const viewers = first.servers.map(({ id }) => ({ id, viewAt: createNodePerspectiveCache() }));
  while (moment.world.events < run.branch(0).tip.world.events) {
    const before = moment.world;
    moment = run.next(0, moment);
    const { world } = moment;
    senders.record(before, world);
    if (world.events % 3 !== 0) continue;
    for (const { id, viewAt } of viewers) {
      for (const [statement, isTrue] of [
        ...judgePeers(viewAt(run, 0, id, moment), senders),
        ...judgeEntryStatus(moment, id),
        ...(world.events % 60 === 0 ? [judgeTable(first, world, viewAt(run, 0, id, moment))] : []),
      ]) {
        const result = results.get(statement)!;
        result.count++;
        if (!isTrue) result.falseIn.push(`${name}, event ${world.events}, ${id}`);
      }
    }
  }
}

// The length depends on `RUNS`, so there is no time limit.
beforeAll(() => {
  for (let seed = SEED * 10_000; seed < SEED * 10_000 + RUNS; seed++) {
    judgeRun(playWithClock(seed), `seed ${seed}`);
    judgeRun(playByHand(seed), `by hand, seed ${seed}`);
  }
  if (process.env['RUNS'] === undefined) return;
  for (const [statement, { count, falseIn }] of results)
    console.log(`${statement}: ${falseIn.length} of ${count} are false`);
}, 0);

describe.each(STATEMENTS)('What the page shows (%s)', (statement) => {
  it('is true in random runs', () => {
    expect(results.get(statement)!.falseIn.slice(0, 5)).toEqual([]);
  });

  it('is checked in at least one run', () => {
    expect(results.get(statement)!.count).toBeGreaterThan(0);
  });
});
