import { BUG_EDITS } from '../edits/bugs.js';
import type { EditableLineName } from '../edits/editable-lines.js';
import type { NodeId } from '../raft/node.js';
import type { DeviationFact } from '../simulation/deviation-fact.js';
import { replayEvent, withoutEdits } from '../simulation/replay-event.js';
import { findServer, startsNewCluster, type World } from '../simulation/world.js';
import { findBehaviourDifference } from './server-behaviour.js';

/** A summary of the deviations so far. A deviation is a step whose result would differ without the edited rules. */
export interface Deviations {
  /** The deviation in the last event, if it had one. */
  readonly current: DeviationFact | null;
  /** The names of the lines that were edited at the time of any deviation so far. */
  readonly lines: readonly EditableLineName[];
  /** Each server's last deviation. */
  readonly latest: Readonly<Record<NodeId, DeviationFact>>;
  /** The world after each server's last deviation that was no repetition. Playback describes that step for a while. */
  readonly worlds: Readonly<Record<NodeId, World>>;
  /** For each server, the last vote that it forgot because of an edit. */
  readonly lostVotes: Readonly<Record<NodeId, LostVote>>;
}

interface LostVote extends Pick<DeviationFact, 'bug'> {
  readonly candidate: NodeId;
  readonly term: number;
}

type Difference = Omit<DeviationFact, 'kind' | 'isRepeat'>;

export const NO_DEVIATIONS: Deviations = {
  current: null,
  lines: [],
  latest: {},
  worlds: {},
  lostVotes: {},
};

const isEmpty = (record: object): boolean => Object.keys(record).length === 0;

/** The deviations after one more event. */
export function withDeviation(known: Deviations, before: World, after: World): Deviations {
  if (startsNewCluster(after)) return NO_DEVIATIONS;
  const found = findDifference(before, after) ?? findSecondVote(known, after);
  if (found === null) return known.current === null ? known : { ...known, current: null };
  const { node, bug, actual } = found;
  const last = known.latest[node];
  const isRepeat = last !== undefined && repetitionKey(last) === repetitionKey(found);
  const current: DeviationFact = { kind: 'deviated', ...found, isRepeat };
  const ownBug = before.oddities.mistakes[node];
  const lines = Object.keys({
    ...before.edits,
    ...(ownBug && BUG_EDITS[ownBug]),
  }) as EditableLineName[];
  const { votedFor: candidate = null, currentTerm: term = 0 } =
    findServer(before, node)?.node ?? {};
  const losesVote =
    candidate !== null && (actual.does === 'forget-vote' || actual.does === 'lose-term');
  return {
    current,
    lines: [...new Set([...known.lines, ...lines])],
    latest: { ...known.latest, [node]: current },
    worlds: isRepeat ? known.worlds : { ...known.worlds, [node]: after },
    lostVotes: losesVote
      ? { ...known.lostVotes, [node]: { candidate, term, bug } }
      : known.lostVotes,
  };
}

/**
 * Returns a key for detecting repeated deviations. It omits what changes with every heartbeat: the time, and the peer
 * of a skipped action.
 */
export const repetitionKey = ({ bug, actual }: Difference): string =>
  JSON.stringify({
    ...actual,
    bug,
    ms: null,
    ...(!('index' in actual || 'term' in actual) && { peer: null }),
  });

/**
 * Replays the event without the edits, and returns the difference for the first server that behaves differently, or
 * null.
 */
function findDifference(before: World, after: World): Difference | null {
  const { edits, oddities, servers } = before;
  if (isEmpty(edits) && isEmpty(oddities.mistakes)) return null;
  const unedited = replayEvent(withoutEdits(before), after);
  for (const [i, was] of servers.entries()) {
    const [is = was, wouldBe = was] = [after.servers[i], unedited.servers[i]];
    if (is === wouldBe && !isNamedIn(after, was.id)) continue;
    const difference = findBehaviourDifference(
      { was, is, before, after },
      { was, is: wouldBe, before, after: unedited },
    );
    const bug = isEmpty(edits) ? (oddities.mistakes[was.id] ?? null) : null;
    if (difference !== null) return { node: was.id, bug, ...difference };
  }
  return null;
}

const isNamedIn = ({ event }: World, id: NodeId): boolean =>
  event.facts.some((fact) => 'node' in fact && fact.node === id);

/**
 * Detects a second vote in a term whose first vote the server forgot. Replaying the event cannot detect this, because
 * the server's state is already wrong.
 */
function findSecondVote({ lostVotes }: Deviations, { event }: World): Difference | null {
  const vote = event.facts.find((fact) => fact.kind === 'vote-granted');
  const lost = vote && lostVotes[vote.node];
  if (!vote || lost?.term !== vote.term || lost.candidate === vote.candidate) return null;
  const { node, candidate: peer, term } = vote;
  return {
    node,
    bug: lost.bug,
    actual: { does: 'vote-again', peer, term },
    correct: { does: 'deny-second-vote', peer, term },
  };
}
