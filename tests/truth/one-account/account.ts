/* What happened in a run, according to its worlds alone. Moments are given as the numbers of events. */
import type { Entry, RaftNode } from '../../../src/core/raft/node.js';
import { findServer, type World } from '../../../src/core/simulation/world.js';
import { entryIn, isLogBehind, majorityOf } from '../paper-rules.js';
import { RunAccount, type Candidacy } from '../run-account.js';

export type Contact = 'connected' | 'requests-lost' | 'replies-lost';

const nodeIn = (world: World, id: string): RaftNode => findServer(world, id)!.node;

const receiversOf = ({ servers, cuts }: World, from: string): readonly RaftNode[] =>
  servers
    .filter(({ id, status }) => status === 'up' && !cuts.includes(`${from}>${id}`))
    .map(({ node }) => node);

const repliersOf = (world: World, to: string): readonly RaftNode[] =>
  receiversOf(world, to).filter(({ id }) => !world.cuts.includes(`${id}>${to}`));

/** Says whether a server can exchange messages with a majority, or else which direction fails first. */
export function contactOf(world: World, id: string): Contact {
  const needed = majorityOf(world.servers.length);
  if (receiversOf(world, id).length < needed) return 'requests-lost';
  return repliersOf(world, id).length < needed ? 'replies-lost' : 'connected';
}

const isWrite = (entry: Entry | null | undefined, write: string): boolean =>
  entry?.command === `SET ${write}`;

/** True if a leader cannot collect enough confirmations for a write, or for its last entry if none is named. */
export function isStuck(world: World, id: string, write?: string): boolean {
  const { leadership, log, commitIndex, currentTerm } = nodeIn(world, id);
  const followers = repliersOf(world, id).filter((node) => node.currentTerm <= currentTerm);
  return (
    leadership !== null &&
    log.slice(commitIndex + 1).some((entry) => write === undefined || isWrite(entry, write)) &&
    followers.length < majorityOf(world.servers.length)
  );
}

export class Account {
  readonly worlds: readonly World[];
  readonly candidacies: readonly Candidacy[];
  readonly stepDowns: { id: string; event: number; sawTerm: number | null }[] = [];
  private readonly votes: { voter: string; candidate: string; term: number; event: number }[] = [];
  private readonly writes = new Map<string, { index: number; term: number }>();

  constructor(worlds: readonly World[]) {
    const run = new RunAccount(worlds[0]!);
    for (const world of worlds.slice(1)) {
      this.noteChanges(run.world, world);
      run.add(world);
    }
    this.worlds = worlds;
    this.candidacies = run.candidacies;
  }

  private noteChanges(before: World, { servers, events: event }: World): void {
    for (const { id, node, status } of servers) {
      const { node: was, status: oldStatus } = findServer(before, id)!;
      if (status !== 'up' || oldStatus !== 'up') continue;
      const { currentTerm: term, votedFor, log } = node;
      const isNewTerm = term > was.currentTerm;
      if (votedFor !== null && (isNewTerm || was.votedFor === null))
        this.votes.push({ voter: id, candidate: votedFor, term, event });
      if (was.leadership && !node.leadership)
        this.stepDowns.push({ id, event, sawTerm: isNewTerm ? term : null });
      if (node.leadership && log.length > was.log.length)
        this.writes.set(log.at(log.length).command.replace('SET ', ''), {
          index: log.length,
          term,
        });
    }
  }

  rivalsIn(term: number | undefined, event: number): readonly Candidacy[] {
    return this.candidacies.filter((one) => one.term === term && one.start.events <= event);
  }

  votersOf({ candidate, term }: Candidacy, event: number): readonly string[] {
    return this.votes
      .filter((one) => one.candidate === candidate && one.term === term && one.event <= event)
      .map(({ voter }) => voter);
  }

  worldsOf({ start, end }: Candidacy, event: number): readonly World[] {
    return this.worlds.slice(start.events, Math.min(end, event) + 1);
  }

  /** True if, at some time up to `event`, rivals had divided the votes so that none of them could get a majority. */
  wasSplit(term: number | undefined, event: number): boolean {
    const start = this.rivalsIn(term, event)[1]?.start.events ?? Infinity;
    return this.worlds.slice(start, event + 1).some((world) => {
      const rivals = this.rivalsIn(term, world.events);
      const haveCompeted = rivals.some(
        (one, i) =>
          one.end > (rivals[i + 1]?.start.events ?? Infinity) ||
          one.refusals.some(({ reason }) => reason === 'already-voted'),
      );
      const hadChance = rivals.some((one) =>
        this.worldsOf(one, world.events).some(
          (then) => contactOf(then, one.candidate) !== 'requests-lost',
        ),
      );
      return haveCompeted && hadChance && !rivals.some((one) => this.canGetMajority(one, world));
    });
  }

  private canGetMajority(candidacy: Candidacy, world: World): boolean {
    const { candidate, term, end } = candidacy;
    const { log } = nodeIn(world, candidate);
    const request = {
      term,
      candidateId: candidate,
      lastLogIndex: log.length,
      lastLogTerm: log.last()?.term ?? 0,
    };
    const free = (end > world.events ? repliersOf(world, candidate) : []).filter(
      (node) =>
        (node.currentTerm < term || (node.currentTerm === term && node.votedFor === null)) &&
        !isLogBehind(request, node.log),
    );
    return (
      this.votersOf(candidacy, world.events).length + free.length >=
      majorityOf(world.servers.length)
    );
  }

  /** Lists the writes that a committed entry rules out: another one at their index, or an earlier one of a later term. */
  lostWrites(event: number): readonly string[] {
    const { log, commitIndex } = this.worlds
      .slice(0, event + 1)
      .flatMap(({ servers }) => servers)
      .reduce((a, b) => (b.node.commitIndex > a.node.commitIndex ? b : a)).node;
    return [...this.writes]
      .filter(([write, { index, term }]) =>
        index <= commitIndex
          ? !isWrite(entryIn(log, index), write)
          : (entryIn(log, commitIndex)?.term ?? 0) > term,
      )
      .map(([write]) => write);
  }
}
