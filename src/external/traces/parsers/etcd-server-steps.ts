/* Converts etcd's messages to steps. Any line may be missing, so a step claims only what its own line proves. */
import type { NodeId, Role } from '../../../core/raft/node.js';
import type { LoggedAct } from '../../../core/simulation/logged-fact.js';
import { parseServerName } from '../parse-json-fields.js';
import type { LogSuffixReplacement, ParsedTraceLine } from '../trace-builder.js';
import type { TraceNodeState, TraceRpcRequest } from '../trace.js';
import type { EtcdRaftMessage } from './etcd-server-lines.js';

type Step = Omit<ParsedTraceLine, 'node' | 'at' | 'peer'>;
type Values = EtcdRaftMessage['values'];

/** Returns a message's step, or null if it adds nothing. `known` is the server's state in the message's term. */
export function stepOfEtcdMessage(
  node: NodeId,
  { kind, values }: EtcdRaftMessage,
  known: TraceNodeState,
): Step | null {
  const term = Number(values['term']);
  const isOwn = values['peer'] === values['id'];
  const follower = { role: 'follower' } as const;
  switch (kind) {
    case 'start': {
      const rewrites = logEndingAt(Number(values['index']), Number(values['logTerm']));
      return { event: 'start', logged: { act: 'starts', term }, changes: follower, rewrites };
    }
    case 'role':
      return roleStep(node, values['role'] as Role | 'pre-candidate', term, known);
    case 'higher-term':
      return { event: 'request', logged: { act: 'sees-term', term }, changes: follower };
    case 'lower-term':
      return { event: 'request', logged: { act: 'ignores-old-term' } };
    case 'decision':
      return decisionStep(values, term);
    case 'request':
      return requestStep(node, values, term);
    case 'reply':
      return isOwn ? null : replyStep(node, values, term, known);
    case 'leader':
      if (isOwn) return roleStep(node, 'leader', term, known);
      return { event: 'request', logged: { act: 'follows', term }, changes: follower };
    case 'lost-leader':
      return isOwn ? null : { event: 'request', logged: { act: 'loses-leader' } };
    case 'lost-quorum':
      return { event: 'other', logged: { act: 'loses-quorum' }, changes: follower };
    case 'members':
      return membersStep(values, known);
  }
}

function roleStep(
  node: NodeId,
  role: Role | 'pre-candidate',
  term: number,
  known: TraceNodeState,
): Step | null {
  if (role === known.role) return null;
  if (role === 'pre-candidate')
    return { event: 'other', logged: { act: role }, changes: { role: 'follower' } };
  return {
    event: role === 'candidate' ? 'timeout' : 'other',
    logged: { act: role, term },
    changes: { role, ...(role !== 'follower' && { votedFor: node }) },
  };
}

/** These lines give member IDs in decimal, not hexadecimal. */
function membersStep({ voters: text = '' }: Values, known: TraceNodeState): Step | null {
  const voters = text
    .split('&&')
    .map((group) => group.match(/\d+/g) ?? [])
    .map((group) => group.flatMap((id) => parseServerName(BigInt(id).toString(16)) ?? []));
  if (String(voters) === String(known.voters)) return null;
  return { event: 'other', logged: { act: 'members' }, changes: { voters } };
}

function decisionStep(values: Values, term: number): Step {
  const { verdict = 'cast', vote, peer, pre } = values;
  const isPreVote = pre !== undefined;
  const [index, logTerm] = [Number(values['index']), Number(values['logTerm'])];
  const [ownIndex, ownTerm] = [Number(values['ownIndex']), Number(values['ownTerm'])];
  const changes = { votedFor: vote === '0' ? null : parseServerName(vote) };
  // The line has the receiver's term. That of an ignored request or a pre-vote is not recorded.
  if (verdict === 'ignored')
    return {
      event: 'request',
      changes,
      logged: { act: 'ignores', isPreVote, reason: 'has-leader' },
    };
  const voteGranted = verdict === 'cast';
  const isBehind = (logTerm - ownTerm || index - ownIndex) < 0;
  const hasVoted = !isPreVote && vote !== '0' && vote !== peer;
  const logReason = isBehind ? 'log-behind' : undefined;
  const reason = hasVoted ? 'has-voted' : logReason;
  const logged: LoggedAct = voteGranted
    ? { act: 'grants' }
    : { act: 'rejects', reason, ends: { index, logTerm, ownIndex, ownTerm } };
  if (isPreVote) return { event: 'request', changes, logged: { ...logged, isPreVote } };
  const candidate = parseServerName(peer) ?? '';
  return {
    event: 'request',
    logged: { ...logged, term },
    request: voteRequest(candidate, term, index, logTerm),
    reply: { term, voteGranted },
    earlierVote: voteGranted ? (changes.votedFor ?? undefined) : undefined,
    changes: voteGranted ? { role: 'follower', votedFor: candidate } : changes,
    rewrites: logEndingAt(ownIndex, ownTerm),
  };
}

function requestStep(node: NodeId, values: Values, term: number): Step {
  if (values['pre'] !== undefined)
    return { event: 'send', logged: { act: 'asks', isPreVote: true } };
  const [index, logTerm] = [Number(values['index']), Number(values['logTerm'])];
  return {
    event: 'send',
    logged: { act: 'asks', term },
    request: voteRequest(node, term, index, logTerm),
    changes: { role: 'candidate', votedFor: node },
    rewrites: logEndingAt(index, logTerm),
  };
}

function replyStep(node: NodeId, values: Values, term: number, { log }: TraceNodeState): Step {
  const voteGranted = values['refused'] === undefined;
  const act = voteGranted ? 'gets-vote' : 'gets-rejection';
  if (values['pre'] !== undefined) return { event: 'reply', logged: { act, isPreVote: true } };
  return {
    event: 'reply',
    logged: { act, term },
    request: log ? voteRequest(node, term, log.length, log.last()?.term ?? 0) : null,
    reply: { term, voteGranted },
    changes: { role: 'candidate', votedFor: node },
  };
}

const voteRequest = (
  candidateId: NodeId,
  term: number,
  lastLogIndex: number,
  lastLogTerm: number,
): TraceRpcRequest => ({
  path: '/request_vote',
  body: { term, candidateId, lastLogIndex, lastLogTerm },
});

const logEndingAt = (index: number, term: number): LogSuffixReplacement => ({
  from: Math.max(1, index),
  entries: index === 0 ? [] : [{ term, command: '' }],
  isEndOnly: true,
});
