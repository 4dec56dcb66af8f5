/* Judges each option of a Predict question from the servers' states. It never reads the question's key or fact. */
import type {
  DecisionOutcome,
  PredictionQuestion,
} from '../../src/teaching/explain/predictions/prediction-question.js';
import { applicableRefusals } from './events/members.js';
import { snapshotRequest } from './events/snapshots.js';
import { configurationIn, entryIn, isLogBehind, isQuorum, termIn } from './paper-rules.js';
import { predictionClaims } from './predictions.js';
import type { Scene } from './scene.js';

type Truths = Readonly<Partial<Record<DecisionOutcome, boolean>>>;

/** The shortest election timeout of a server, at the speed of its clock. */
export const shortestTimeout = ({ before }: Scene, id: string): number =>
  Math.round(before.settings.electionTimeout[0] / (before.oddities.clocks[id] ?? 1));

export function isOptionTrue(
  scene: Scene,
  question: PredictionQuestion,
  option: DecisionOutcome,
): boolean {
  if (!('given' in question)) {
    const truths = voteTruths(scene) ?? appendTruths(scene) ?? replyTruths(scene);
    const truth = truths[option];
    if (truth === undefined) throw new Error(`no check for ${question.decision} ${option}`);
    return truth;
  }
  const claim = predictionClaims.find(({ sentence }) => sentence === question.decision)!;
  return (
    capabilityTruths(scene, question)[option] ??
    claim.holds!(scene, [{ ...question.given, outcome: option }])
  );
}

/** Reads the reply that the event puts on the network. There is none if the sender has stopped waiting. */
function saysYes({ after, exchange }: Scene): boolean | null {
  const body = after.exchanges.find(({ id }) => id === exchange?.id)?.reply?.body;
  return body == null ? null : Object.values(body).includes(true);
}

function voteTruths(scene: Scene): Truths | null {
  const input =
    scene.received('/request_vote', 'request') ?? scene.received('/pre_vote', 'request');
  if (input === null) return null;
  const { request, from, to, path } = input;
  const { currentTerm, votedFor, log, leadership, leaderHeardAt } = scene.was(to);
  const isRecent = leaderHeardAt !== null && leaderHeardAt + shortestTimeout(scene, to) > scene.now;
  const hasLeader = leadership !== null || isRecent;
  const isWilling =
    path === '/pre_vote'
      ? request.term > currentTerm && !hasLeader
      : scene.is(to).votedFor === from && scene.is(to).currentTerm === request.term;
  const no = !(saysYes(scene) ?? (isWilling && !isLogBehind(request, log)));
  return {
    granted: !no,
    'stale-term': no && currentTerm >= request.term + (path === '/pre_vote' ? 0 : 1),
    'already-voted': no && currentTerm === request.term && ![null, from].includes(votedFor),
    'log-behind': no && isLogBehind(request, log),
    'has-leader': no && !request.transfer && hasLeader,
  };
}

function appendTruths(scene: Scene): Truths | null {
  const input = scene.received('/append_entries', 'request');
  if (input === null) return null;
  const { term, prevLogIndex, prevLogTerm, entries } = input.request;
  const { log, currentTerm } = scene.was(input.to);
  const lacksPrevious = prevLogIndex >= log.start && termIn(log, prevLogIndex) !== prevLogTerm;
  const yes = saysYes(scene) ?? (term >= currentTerm && !lacksPrevious);
  const conflicts = entries.some(
    (sent, i) => (entryIn(log, prevLogIndex + 1 + i) ?? sent).term !== sent.term,
  );
  return {
    accepted: yes && !conflicts,
    replaced: yes && conflicts,
    'stale-term': !yes && currentTerm > term,
    'no-match': !yes && lacksPrevious,
  };
}

function replyTruths(scene: Scene): Truths {
  const [was, is] = [scene.was(scene.actor), scene.is(scene.actor)];
  const roles = {
    leads: is.leadership !== null,
    waits: is.candidacy !== null,
    'steps-down': is.currentTerm > was.currentTerm,
  };
  const input = scene.received('/append_entries', 'reply');
  if (input === null) return roles;
  const index = input.request.prevLogIndex + input.request.entries.length;
  const commits = is.commitIndex >= index;
  const isOnMajority = isQuorum(configurationIn(is), scene.holders(is.id, index));
  return {
    ...roles,
    commits,
    'too-few': !commits && !isOnMajority,
    'earlier-term': !commits && isOnMajority && termIn(was.log, index) !== was.currentTerm,
    'tries-again':
      (is.leadership?.nextIndex[input.to] ?? NaN) < (was.leadership?.nextIndex[input.to] ?? NaN),
  };
}

/** The options for which the claims about a key are not enough. */
function capabilityTruths(scene: Scene, { decision, node }: PredictionQuestion): Truths {
  if (decision === 'snapshot')
    return { ignores: snapshotRequest(scene)!.lastIncludedIndex <= scene.was(node).commitIndex };
  if (decision === 'join') {
    const [was, is] = [scene.was(node), scene.is(node)].map((one) =>
      String(configurationIn(one).voters),
    );
    const isBehind = scene.is(node).leadership?.beyond?.catchUp !== undefined;
    return { 'counts-at-once': isBehind && was !== is };
  }
  if (decision !== 'change') return {};
  const reasons = applicableRefusals(scene);
  const applies = scene.isUnchanged() && scene.before.capabilities.includes('single-server');
  return {
    'too-many': applies && reasons['too-many'],
    'no-commit-in-term': applies && reasons['no-commit-in-term'],
  };
}
