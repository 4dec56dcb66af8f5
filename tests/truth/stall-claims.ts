/* Checks the reason for a stall against the servers' states and messages at the end of its run. It reads no facts. */
import type { EditableLineName } from '../../src/core/edits/editable-lines.js';
import type { RaftNode } from '../../src/core/raft/node.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import {
  createWorld,
  nextEventAt,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import type { CopyObstacle } from '../../src/teaching/model-check/commit-obstacles.js';
import type { VoteObstacle } from '../../src/teaching/model-check/election-obstacles.js';
import type { StallReason } from '../../src/teaching/model-check/stall-reason.js';

/** A reply that has arrived, with the caller before and after that, and the receiver as it replied. */
interface Reply<Path extends Exchange['path']> {
  readonly call: Exchange<Path>;
  readonly receiver: RaftNode;
  readonly before: RaftNode;
  readonly after: RaftNode;
}

type VoteReply = Reply<'/request_vote' | '/pre_vote'>;

interface RunEnding {
  readonly worlds: readonly World[];
  readonly last: World;
  readonly votes: readonly VoteReply[];
  readonly appends: readonly Reply<'/append_entries'>[];
}

/** Claims by name, each with whether it is true. */
type Claims = Readonly<Record<string, boolean>>;

type ReasonOf<Kind> = Extract<StallReason, { kind: Kind }>;

const nodeOf = ({ servers }: World, id: string): RaftNode => servers[Number(id[1]) - 1]!.node;

const leadersOf = ({ servers }: World): readonly RaftNode[] =>
  servers.map(({ node }) => node).filter(({ leadership }) => leadership !== null);

const termAtIndex = ({ log }: RaftNode, index: number): number | undefined =>
  index === 0 ? 0 : [...log][index - 1]?.term;

/** A log's last term and index as one number, which is higher for a more up-to-date log. */
const rankOf = (node: RaftNode): number =>
  1000 * termAtIndex(node, node.log.length)! + node.log.length;

/** Plays a run, and keeps the last quarter of the period between two times in ms. */
export function playToEnding(origin: Origin, from: number, until: number): RunEnding {
  let worlds = [createWorld(origin)];
  const receivers = new Map<number, RaftNode>();
  const votes: VoteReply[] = [];
  const appends: Reply<'/append_entries'>[] = [];
  while (nextEventAt(worlds.at(-1)!) <= until) {
    const earlier = worlds.at(-1)!;
    const world = advanceWorldOneEvent(earlier);
    const isEarly = 4 * world.time < from + 3 * until;
    if (isEarly) worlds = [];
    worlds.push(world);
    if (world.event.kind !== 'message' || world.event.exchange.lost !== null) continue;
    const call = world.event.exchange;
    if (call.path === '/request') continue;
    if (call.phase === 'request') receivers.set(call.id, nodeOf(world, call.to));
    if (isEarly || call.reply?.body == null) continue;
    const [before, after] = [nodeOf(earlier, call.from), nodeOf(world, call.from)];
    const nodes = { receiver: receivers.get(call.id)!, before, after };
    if (call.path === '/append_entries') appends.push({ call, ...nodes });
    if (call.path === '/request_vote' || call.path === '/pre_vote') votes.push({ call, ...nodes });
  }
  return { worlds, last: worlds.at(-1)!, votes, appends };
}

const isGranted = ({ call }: VoteReply): boolean => call.reply?.body?.voteGranted === true;

/** A refusal that correct Raft cannot give must come from the edited line that the cause blames. */
function showsVoteCause(cause: VoteObstacle['cause'], reply: VoteReply, { edits }: World): boolean {
  const { call, receiver, before, after } = reply;
  const { term } = call.request;
  const isEdited = (line: EditableLineName): boolean => line in edits;
  const isFree = [null, call.from].includes(receiver.votedFor);
  const isWaiting = before.candidacy?.term === term;
  const causes: Partial<Record<VoteObstacle['cause'], boolean>> = isGranted(reply)
    ? {
        'not-counted': isWaiting && after.candidacy?.granted.includes(call.to) === false,
        'ends-candidacy': isWaiting && after.candidacy === null && after.leadership === null,
        'too-late': !isWaiting || (call.path === '/request_vote' && before.currentTerm !== term),
      }
    : {
        'log-behind': isEdited('up-to-date') || rankOf(before) < rankOf(receiver),
        'already-voted': !isFree,
        'vote-unused': isFree && isEdited('vote'),
        'stale-term': term < receiver.currentTerm + Number(call.path === '/pre_vote'),
        'term-not-stale': term >= receiver.currentTerm && isEdited('stale'),
        'has-leader': isEdited('hears-leader'),
        'not-a-voter': isEdited('considers-vote'),
      };
  return causes[cause] === true;
}

function noWinnerClaims(reason: ReasonOf<'no-winner'>, ending: RunEnding): Claims {
  const { obstacles, logs, misjudged, keepsTerm, isTimeoutTooShort } = reason;
  const { worlds, last, votes } = ending;
  const isShown = ({ cause, isPreVote }: VoteObstacle, voter: string, candidate?: string) =>
    votes.some(
      (reply) =>
        reply.call.to === voter &&
        (candidate ?? reply.call.from) === reply.call.from &&
        (reply.call.path === '/pre_vote') === isPreVote &&
        showsVoteCause(cause, reply, last),
    );
  const named = obstacles.flatMap(({ voters }) => voters);
  const voters = votes.map(({ call }) => call.to);
  return {
    'there are elections': worlds.some(({ servers }) => servers.some(({ node }) => node.candidacy)),
    'a cause is named': votes.length === 0 || obstacles.length > 0,
    'each voter that refuses everyone is named': voters.every(
      (id) => named.includes(id) || votes.some((reply) => reply.call.to === id && isGranted(reply)),
    ),
    'the voters do what is said': obstacles.every((obstacle) =>
      obstacle.voters.every((voter) =>
        (obstacle.candidates ?? [undefined]).every(
          (candidate) => candidate === voter || isShown(obstacle, voter, candidate),
        ),
      ),
    ),
    'the logs are listed if they are compared':
      logs.length > 0 === obstacles.some(({ cause }) => cause === 'log-behind'),
    'the logs end as said': logs.every(({ nodes, index, term }) =>
      nodes.every((id) => rankOf(nodeOf(last, id)) === 1000 * term + index),
    ),
    'correct Raft accepts the log':
      misjudged === null ||
      rankOf(nodeOf(last, misjudged.candidate)) >= rankOf(nodeOf(last, misjudged.voter)),
    'the term is not raised':
      !keepsTerm ||
      last.servers.every(({ id, node }) => node.currentTerm <= nodeOf(worlds[0]!, id).currentTerm),
    'the timeout is too short':
      !isTimeoutTooShort ||
      last.servers.every(
        ({ node }) => (node.electionTimer?.duration ?? 0) <= 2 * last.settings.latency[0],
      ),
  };
}

function showsCopyCause(
  cause: CopyObstacle['cause'],
  follower: string,
  { leader, index, entryTerm }: ReasonOf<'uncommitted-entry'>,
  { last, appends }: RunEnding,
): boolean {
  const hasEntry = termAtIndex(nodeOf(last, follower), index) === entryTerm;
  if (hasEntry || cause === 'not-recorded') return hasEntry && cause === 'not-recorded';
  const replies = appends
    .filter(({ call }) => call.from === leader && call.to === follower)
    .map(({ call: { request, reply }, receiver }) => ({
      isRejected: reply?.body?.success === false,
      isStale: request.term < receiver.currentTerm,
      matches: termAtIndex(receiver, request.prevLogIndex) === request.prevLogTerm,
      carriesEntry: request.entries[index - request.prevLogIndex - 1] !== undefined,
    }));
  const rejections = replies.filter(({ isRejected }) => isRejected);
  return {
    'not-stored': replies.some(({ isRejected, carriesEntry }) => !isRejected && carriesEntry),
    'higher-term': rejections.some(({ isStale }) => isStale),
    'term-not-stale': rejections.some(({ isStale }) => !isStale) && 'stale' in last.edits,
    'rejects-match': rejections.some(({ matches, isStale }) => matches && !isStale),
    'rejects-mismatch': rejections.length > 0 && rejections.every(({ matches }) => !matches),
    'not-sent': !replies.some(({ carriesEntry }) => carriesEntry),
  }[cause];
}

function uncommittedClaims(reason: ReasonOf<'uncommitted-entry'>, ending: RunEnding): Claims {
  const { leader, index, entryTerm, copies, obstacles } = reason;
  const node = nodeOf(ending.last, leader);
  const matches = Object.entries(node.leadership?.matchIndex ?? {});
  const behind = matches.filter(([, match]) => match < index).map(([id]) => id);
  const running = ending.last.servers.filter(({ status }) => status === 'up').map(({ id }) => id);
  const isMajority = 2 * copies > matches.length + 1;
  return {
    'the entry is uncommitted': node.commitIndex < index && termAtIndex(node, index) === entryTerm,
    'the copies are counted': copies === 1 + matches.length - behind.length,
    'without a majority, each running follower that is not counted is named':
      String(obstacles.flatMap(({ followers }) => followers).toSorted()) ===
      String(isMajority ? [] : behind.filter((id) => running.includes(id))),
    'the followers do what is said': obstacles.every(({ cause, followers }) =>
      followers.every((id) => showsCopyCause(cause, id, reason, ending)),
    ),
  };
}

function changingLeadersClaims({ cause }: ReasonOf<'changing-leaders'>, ending: RunEnding): Claims {
  const { worlds } = ending;
  const causes = worlds.slice(1).flatMap((world, i) =>
    leadersOf(worlds[i]!).flatMap(({ id, currentTerm }) => {
      const node = nodeOf(world, id);
      if (node.leadership !== null) return [];
      if (world.event.kind === 'timer') return ['no-majority'];
      return [node.currentTerm > currentTerm ? 'higher-term' : 'no-higher-term'];
    }),
  );
  return { 'leaders still step down for this cause': causes.includes(cause) };
}

function claimsOf(reason: StallReason, ending: RunEnding): Claims {
  const { worlds, last, votes } = ending;
  if (reason.kind === 'changing-leaders') return changingLeadersClaims(reason, ending);
  if ('leader' in reason) {
    const { leadership, currentTerm, log, commitIndex } = nodeOf(last, reason.leader);
    return {
      'the leader still leads': leadership !== null && currentTerm === reason.term,
      ...(reason.kind === 'no-entry'
        ? { 'all its entries are committed': log.length <= commitIndex }
        : uncommittedClaims(reason, ending)),
    };
  }
  const leaderless = { 'there is no leader': leadersOf(last).length === 0 };
  if (reason.kind === 'no-winner') return { ...leaderless, ...noWinnerClaims(reason, ending) };
  if (reason.kind === 'no-election') return { ...leaderless, 'nobody votes': votes.length === 0 };
  const counts = worlds.map((world) => nodeOf(world, reason.candidate).candidacy?.granted.length);
  return {
    ...leaderless,
    'the candidate has these votes': counts.includes(reason.votes),
    'they are a majority, and too few':
      2 * reason.votes > last.servers.length && reason.votes < reason.needed,
  };
}

/** Returns the names of the claims in a reason that are false at the end of its run. */
export function findFalseStallClaims(reason: StallReason, ending: RunEnding): readonly string[] {
  const claims = {
    ...claimsOf(reason, ending),
    'its event is in the ending': ending.worlds.some(({ events }) => events === reason.event),
  };
  return Object.entries(claims).flatMap(([name, isTrue]) => (isTrue ? [] : [name]));
}
