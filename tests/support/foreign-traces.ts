import type { AppendEntries } from '../../src/core/raft/messages.js';
import {
  UNKNOWN_TRACE_NODE_STATE,
  type TraceRpcReply,
  type TraceRpcRequest,
  type TraceNodeState,
  type TraceStep,
} from '../../src/external/traces/trace.js';

/* Writes the steps of a simulated run as other programs would record them. */

/** etcd-raft and CCF number their nodes. */
const numberOf = (node: string | null | undefined) => (node ?? '0').replace('S', '');

/** A step with its server's previous state. */
type StepWithPrevious = TraceStep & { readonly before: TraceNodeState };

function withPreviousStates(steps: readonly TraceStep[]): readonly StepWithPrevious[] {
  const states = new Map<string, TraceNodeState>();
  return steps.map((step) => {
    const before = states.get(step.node) ?? UNKNOWN_TRACE_NODE_STATE;
    states.set(step.node, step.state);
    return { ...step, before };
  });
}

const capitalize = (word = '') => word.charAt(0).toUpperCase() + word.slice(1);

const isYes = (reply: TraceRpcReply) =>
  'success' in reply ? reply.success : 'voteGranted' in reply && reply.voteGranted;

/** The index in a reply. */
const indexIn = ({ body }: TraceRpcRequest, yes: boolean) =>
  'entries' in body ? body.prevLogIndex + (yes ? body.entries.length : 0) : 0;

/** etcd-raft's trace, with the state before received messages and after everything else. */
export function formatEtcdTrace(steps: readonly TraceStep[]): string {
  return withPreviousStates(steps).flatMap(etcdEvents).join('\n');
}

function etcdEvents(step: StepWithPrevious): readonly string[] {
  const { at, event, node, peer, request, reply, state, before } = step;
  const line = (name: string, snapshot: TraceNodeState, msg?: object) => {
    const { role, currentTerm: term, votedFor, commitIndex: commit, log } = snapshot;
    const fields = { term, vote: numberOf(votedFor), commit };
    const header = { name, nid: numberOf(node), state: fields, role: `State${capitalize(role)}` };
    return JSON.stringify({
      tag: 'trace',
      ts: at / 1000,
      event: { ...header, log: log?.length, msg },
    });
  };
  const kind = request?.path === '/request_vote' ? 'RequestVote' : 'AppendEntries';
  const [here, there] = [numberOf(node), numberOf(peer)];
  switch (event) {
    case 'start':
      return [line('InitState', state)];
    case 'timeout':
      return [line('BecomeCandidate', state)];
    case 'command':
      return [line('Replicate', before), line('Ready', state)];
    case 'send':
      return [line(`Send${kind}Request`, state, etcdRequest(request, here, there))];
    case 'request':
      return [
        line(`Receive${kind}Request`, before, etcdRequest(request, there, here)),
        line(`Send${kind}Response`, state, etcdReply(request, reply, here, there)),
      ];
    case 'reply':
      return [
        line(`Receive${kind}Response`, before, etcdReply(request, reply, there, here)),
        line('Ready', state),
      ];
    default:
      return [];
  }
}

function etcdRequest(request: TraceRpcRequest | null, from: string, to: string) {
  if (request === null) return undefined;
  if (request.path === '/request_vote') {
    const { term, lastLogIndex: index, lastLogTerm: logTerm } = request.body;
    return { type: 'MsgVote', from, to, term, index, logTerm };
  }
  const {
    term,
    prevLogIndex: index,
    prevLogTerm: logTerm,
    entries,
    leaderCommit,
  } = request.body as AppendEntries;
  const message = { type: 'MsgApp', from, to, term, index, logTerm };
  return { ...message, entries: entries.length, commit: leaderCommit };
}

function etcdReply(
  request: TraceRpcRequest | null,
  reply: TraceRpcReply | null,
  from: string,
  to: string,
) {
  if (request === null || reply === null) return undefined;
  const yes = isYes(reply);
  const type = request.path === '/request_vote' ? 'MsgVoteResp' : 'MsgAppResp';
  return { type, from, to, term: reply.term, index: indexIn(request, yes), reject: !yes };
}

/** CCF's trace: a function name, the state, and the message, which is called a packet. */
export function formatCcfTrace(steps: readonly TraceStep[]): string {
  return withPreviousStates(steps).flatMap(ccfEvents).join('\n');
}

function ccfEvents(step: StepWithPrevious): readonly string[] {
  const { at, event, node, peer, request, reply, state, before } = step;
  const line = (name: string, snapshot: TraceNodeState, packet?: object) => {
    const fields = {
      node_id: numberOf(node),
      leadership_state: capitalize(snapshot.role),
      current_view: snapshot.currentTerm,
      last_idx: snapshot.log?.length,
      commit_idx: snapshot.commitIndex,
    };
    const end = { [name.startsWith('recv') ? 'from_node_id' : 'to_node_id']: numberOf(peer) };
    const msg = { function: name, state: fields, packet, ...(peer !== null && end) };
    return JSON.stringify({ h_ts: at, tag: 'raft_trace', msg });
  };
  const kind = request?.path === '/request_vote' ? 'request_vote' : 'append_entries';
  switch (event) {
    case 'timeout':
      return [line('become_candidate', state)];
    case 'command':
      return [line('replicate', state)];
    case 'send':
      return [line(`send_${kind}`, state, ccfRequest(request))];
    case 'request':
      return [
        line(`recv_${kind}`, before, ccfRequest(request)),
        line(`send_${kind}_response`, state, ccfReply(request, reply)),
      ];
    case 'reply':
      return [
        line(`recv_${kind}_response`, before, ccfReply(request, reply)),
        line(state.role === 'leader' ? 'commit' : 'become_follower', state),
      ];
    default:
      return [];
  }
}

function ccfRequest(request: TraceRpcRequest | null) {
  if (request?.path === '/request_vote') {
    const { term, lastLogIndex, lastLogTerm } = request.body;
    const last = { last_committable_idx: lastLogIndex, term_of_last_committable_idx: lastLogTerm };
    return { msg: 'raft_request_vote', term, ...last };
  }
  if (request === null) return undefined;
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request.body as AppendEntries;
  return {
    msg: 'raft_append_entries',
    term,
    prev_idx: prevLogIndex,
    prev_term: prevLogTerm,
    idx: prevLogIndex + entries.length,
    leader_commit_idx: leaderCommit,
  };
}

function ccfReply(request: TraceRpcRequest | null, reply: TraceRpcReply | null) {
  if (request === null || reply === null) return undefined;
  const { term } = reply;
  const yes = isYes(reply);
  return request.path === '/request_vote'
    ? { msg: 'raft_request_vote_response', term, vote_granted: yes }
    : {
        msg: 'raft_append_entries_response',
        term,
        success: yes ? 'OK' : 'FAIL',
        last_log_idx: indexIn(request, yes),
      };
}

/** hashicorp/raft's log messages about elections. */
function hashicorpLines(steps: readonly TraceStep[]) {
  return withPreviousStates(steps).flatMap(({ at, event, node, peer, reply, state, before }) => {
    const name = `node-${numberOf(node)}`;
    const time = `2026-01-01T00:00:${(at / 1000).toFixed(3).padStart(6, '0')}`;
    const logLine = (
      text: string,
      values: Readonly<Record<string, string | number | undefined>>,
    ) => ({
      time,
      name,
      text,
      values,
    });
    const term = state.currentTerm;
    const isVote =
      event === 'reply' && reply !== null && 'voteGranted' in reply && reply.voteGranted;
    return [
      ...(event === 'start' ? [logLine('initial configuration', { index: 1 })] : []),
      ...(event === 'timeout'
        ? [logLine('entering candidate state', { node: `Node at ${name} [Candidate]`, term })]
        : []),
      ...(isVote
        ? [logLine('vote granted', { from: `node-${numberOf(peer)}`, term: reply.term, tally: 2 })]
        : []),
      ...(state.role !== before.role && state.role !== 'candidate'
        ? [logLine(`entering ${state.role} state`, { leader: '' })]
        : []),
    ];
  });
}

export const formatHashicorpText = (steps: readonly TraceStep[]): string =>
  hashicorpLines(steps)
    .map(({ time, name, text, values }) => {
      const pairs = Object.entries(values).map(
        ([key, value]) => `${key}=${/ /.test(String(value)) ? JSON.stringify(value) : value}`,
      );
      return `${time}Z [INFO]  ${name}.raft: ${text}: ${pairs.join(' ')}`;
    })
    .join('\n');

export const formatHashicorpJson = (steps: readonly TraceStep[]): string =>
  hashicorpLines(steps)
    .map(({ time, name, text, values }) =>
      JSON.stringify({
        '@level': 'info',
        '@message': text,
        '@module': `${name}.raft`,
        '@timestamp': `${time}Z`,
        ...values,
      }),
    )
    .join('\n');

/** A text log as written by a student. */
export function formatStudentLog(
  steps: readonly TraceStep[],
  leaderMessage = 'Achieved majority, converting to leader',
): string {
  return withPreviousStates(steps)
    .flatMap(({ at, event, node, state, before }) => {
      const messages = [
        ...(event === 'timeout' ? ['TIMR %S Election timeout, candidate'] : []),
        ...(state.role === 'leader' && before.role !== 'leader'
          ? [`LEAD %S ${leaderMessage}`]
          : []),
        ...(state.role === 'follower' && before.role !== 'follower'
          ? ['INFO %S Converting to follower']
          : []),
      ];
      const time = String(Math.round(at * 10)).padStart(6, '0');
      return messages.map((text) => `${time} ${text.replace('%S', node)} at T${state.currentTerm}`);
    })
    .join('\n');
}
