/* Checks the reasons that Why? gives for a won election. The checks read only the servers' states and messages. */
import { isDeepStrictEqual } from 'node:util';
import type { RaftNode } from '../../src/core/raft/node.js';
import type { World } from '../../src/core/simulation/world.js';
import type { CausesWords } from '../../src/i18n/en/causes.js';
import { configurationIn, isLogBehind, isQuorum } from './paper-rules.js';
import { receivedMessage } from './received-message.js';

/** A won election. `worlds` runs from the start of the cluster to the win. */
export interface WonElection {
  readonly worlds: readonly World[];
  readonly winner: string;
  readonly term: number;
}

export type WinWords = CausesWords['win'];

const serverIn = (world: World | undefined, id: string) =>
  world?.servers.find((one) => one.id === id);
const nodeIn = (world: World | undefined, id: string) => serverIn(world, id)?.node;

const messageAt = ({ worlds }: WonElection, i: number) =>
  i > 0 ? receivedMessage(worlds[i - 1]!, worlds[i]!) : null;

/** True if a server began to ask for votes or pre-votes, other than by finishing its pre-vote. */
function startsCampaign(election: WonElection, i: number, id: string): boolean {
  const [was, is] = [nodeIn(election.worlds[i - 1], id), nodeIn(election.worlds[i], id)];
  if (was === undefined || is?.candidacy == null || messageAt(election, i)?.path === '/pre_vote')
    return false;
  const world = election.worlds[i]!;
  const isTimerNew =
    is.electionTimer !== was.electionTimer &&
    is.electionTimer?.deadline === world.time + (is.electionTimer?.duration ?? 0);
  return (
    isTimerNew &&
    is.candidacy !== was.candidacy &&
    is.candidacy.granted.length + is.candidacy.refused.length === 1
  );
}

const startOf = (election: WonElection): number =>
  election.worlds.findLastIndex((_, i) => startsCampaign(election, i, election.winner));

/** A server's election timer just before the winner timed out, and the world in which that timer was set. */
function timerBeforeStart(election: WonElection, id: string) {
  const earlier = election.worlds.slice(0, startOf(election));
  const timer = nodeIn(earlier.at(-1), id)?.electionTimer;
  const setAt =
    1 +
    earlier.findLastIndex((world) => !isDeepStrictEqual(nodeIn(world, id)?.electionTimer, timer));
  return {
    duration: timer?.duration ?? NaN,
    deadline: timer?.deadline ?? NaN,
    setAt,
    setIn: earlier[setAt]!,
  };
}

function timedOutBefore(election: WonElection, id: string, others: readonly string[]): boolean {
  const start = election.worlds[startOf(election)];
  return (
    id === election.winner &&
    start?.event.kind === 'timer' &&
    others.length > 0 &&
    others.every(
      (other) =>
        serverIn(start, other)?.status === 'up' &&
        timerBeforeStart(election, other).deadline > start.time &&
        nodeIn(start, other)?.candidacy?.term !== election.term,
    )
  );
}

/** The servers that are running, connected to the winner, and waiting for an election timeout when it times out. */
function waitingServers(election: WonElection): readonly string[] {
  const { servers, cuts } = election.worlds[startOf(election)]!;
  const { winner } = election;
  return servers
    .filter(
      ({ id, status, node }) => id !== winner && status === 'up' && node.electionTimer !== null,
    )
    .filter(({ id }) => !cuts.includes(`${id}>${winner}`) && !cuts.includes(`${winner}>${id}`))
    .map(({ id }) => id);
}

const hasTimeouts = (election: WonElection, ms: number, rival: string, rivalMs: number): boolean =>
  timerBeforeStart(election, election.winner).duration === ms &&
  timerBeforeStart(election, rival).duration === rivalMs;

const nodesInTerm = ({ worlds }: WonElection, term: number): readonly RaftNode[] =>
  worlds
    .flatMap(({ servers }) => servers.map(({ node }) => node))
    .filter(({ currentTerm }) => currentTerm === term);

const wasCandidate = (election: WonElection, id: string, term: number): boolean =>
  nodesInTerm(election, term).some((node) => node.id === id && node.candidacy?.term === term);

const isUnwon = (election: WonElection, term: number): boolean =>
  term === election.term - 1 &&
  nodesInTerm(election, term).every(({ leadership }) => leadership === null);

/** True if a server with a more up-to-date log received a rival's request before an event. */
function metNewerLog(election: WonElection, rival: string, before: number): boolean {
  return election.worlds.slice(0, before).some((_, i) => {
    const message = messageAt(election, i);
    if (message?.leg !== 'request' || message.from !== rival) return false;
    if (message.path !== '/request_vote' && message.path !== '/pre_vote') return false;
    const { log } = nodeIn(election.worlds[i], message.to)!;
    return message.request.term >= election.term - 1 && isLogBehind(message.request, log);
  });
}

/** True if a rival was not connected to a majority at the last moment at which it was a running candidate. */
function endedWithoutMajority({ worlds, term }: WonElection, rival: string): boolean {
  const last = worlds.findLast((world) => {
    const server = serverIn(world, rival);
    return (
      server?.status === 'up' &&
      server.node.currentTerm === term &&
      server.node.candidacy?.term === term
    );
  });
  if (last === undefined) return false;
  const connected = last.servers
    .filter(
      ({ id, status }) =>
        status === 'up' &&
        !last.cuts.includes(`${id}>${rival}`) &&
        !last.cuts.includes(`${rival}>${id}`),
    )
    .map(({ id }) => id);
  return !isQuorum(configurationIn(nodeIn(last, rival)!), connected);
}

function firstToAsk(election: WonElection, voter: string): string | undefined {
  return election.worlds
    .map((_, i) => messageAt(election, i))
    .find(
      (one) =>
        one?.path === '/request_vote' &&
        one.leg === 'request' &&
        one.to === voter &&
        one.request.term === election.term,
    )?.from;
}

/** For each sentence, a function of the same values that says whether the sentence is true. */
export const winChecks = (
  election: WonElection,
): { readonly [Key in keyof WinWords]: (...values: Parameters<WinWords[Key]>) => boolean } => {
  const { worlds, winner, term } = election;
  const start = startOf(election);
  const areRivals = (ids: readonly string[]) => ids.length > 0 && !ids.includes(winner);
  return {
    onlyVoter: (id) =>
      configurationIn(nodeIn(worlds.at(-1), id)!)
        .voters.flat()
        .every((voter) => voter === id),
    transfer: (id) =>
      messageAt(election, start)?.path === '/timeout_now' && messageAt(election, start)?.to === id,
    forced(id) {
      const { event } = worlds[start]!;
      return id === winner && event.kind === 'command' && event.command.do === 'time-out';
    },
    timedOutFirst: (id, others) =>
      timedOutBefore(election, id, others) &&
      others.length === waitingServers(election).length &&
      worlds.every(
        (_, i) =>
          i <= timerBeforeStart(election, id).setAt ||
          i > start ||
          !others.some((other) => startsCampaign(election, i, other)),
      ),
    thenTimedOutFirst: (id, others) => timedOutBefore(election, id, others),
    shortestTimeout(ms, rival, rivalMs, others) {
      const longer = waitingServers(election).filter(
        (id) => timerBeforeStart(election, id).duration >= rivalMs,
      );
      const { settings, event } = timerBeforeStart(election, winner).setIn;
      const [min, max] = settings.electionTimeout;
      const isDrawn =
        min < max &&
        min <= ms &&
        ms <= max &&
        !(event.kind === 'command' && ['meet', 'spread', 'set-timer'].includes(event.command.do));
      return (
        hasTimeouts(election, ms, rival, rivalMs) &&
        ms < rivalMs &&
        longer.length >= others &&
        isDrawn
      );
    },
    earlierTimer: (ms, rival, rivalMs) =>
      hasTimeouts(election, ms, rival, rivalMs) &&
      ms >= rivalMs &&
      timerBeforeStart(election, winner).setIn.time < timerBeforeStart(election, rival).setIn.time,
    termSplit: (earlier) =>
      isUnwon(election, earlier) &&
      new Set(nodesInTerm(election, earlier).flatMap(({ votedFor }) => votedFor ?? [])).size > 1,
    termNotWon: (earlier) =>
      isUnwon(election, earlier) &&
      worlds[0]!.servers.some(({ id }) => wasCandidate(election, id, earlier)),
    earlierRivalsBehind: (rivals) =>
      areRivals(rivals) && rivals.every((id) => metNewerLog(election, id, start)),
    rivalsBehind: (rivals) =>
      areRivals(rivals) && rivals.every((id) => metNewerLog(election, id, worlds.length)),
    rivalsWithoutMajority: (rivals) =>
      areRivals(rivals) && rivals.every((id) => endedWithoutMajority(election, id)),
    askedFirst: (id, rivals, voters) =>
      areRivals(rivals) &&
      rivals.every((rival) => wasCandidate(election, rival, term)) &&
      voters.every((voter) => firstToAsk(election, voter) === id) &&
      isQuorum(configurationIn(nodeIn(worlds.at(-1), id)!), [id, ...voters]),
  };
};
