import type { ProcedureId } from '../../teaching/explain/pseudocode/pseudocode-line.js';

interface ProcedureWords {
  readonly name: string;
  /** Explains the purpose of the procedure. */
  readonly why: string;
}

/** Text beside the pseudocode. */
export interface PseudocodeWords {
  readonly ran: string;
  /** The label for lines where the node departed from the pseudocode. */
  readonly otherwise: string;
  readonly panics: string;
  readonly nothing: string;
  /** The label before the edited text that replaces part of a line in this run. */
  readonly edited: string;
  /** The label of a shortcut to "Break it". */
  readonly edit: string;
  readonly at: (node: string, names: readonly string[]) => string;
  readonly procedures: Readonly<Record<ProcedureId, ProcedureWords>>;
}

export const enPseudocode: PseudocodeWords = {
  ran: 'ran just now',
  edited: 'edited',
  edit: 'Edit a rule',
  otherwise: 'not as written',
  panics: 'crashes here',
  nothing: 'No server took a step in this event.',
  at: (node, names) => `${node}: ${names.join(', ')}.`,
  procedures: {
    election: {
      name: 'Election timeout',
      why: 'Timeouts are random, so usually one server times out first and wins before another election starts. If the vote is split, new random timeouts break the tie.',
    },
    'request-vote': {
      name: 'RequestVote, receiver',
      why: 'Each server has one vote per term, so two candidates cannot win the same term. Voters reject candidates whose logs are behind their own, so only a server with every committed entry can win.',
    },
    'vote-reply': {
      name: 'RequestVote, reply',
      why: 'Any two majorities share a server, which votes only once per term. So there is at most one leader per term.',
    },
    leader: {
      name: 'Become leader',
      why: 'A new leader assumes that every follower’s log matches its own, and the replies correct that guess. Heartbeats keep the election timers from running out.',
    },
    client: {
      name: 'Client’s request',
      why: 'All requests go into one log in one order, and only the leader adds them. The client gets its answer once the request can no longer be lost.',
    },
    'append-entries': {
      name: 'AppendEntries, receiver',
      why: 'Checking the previous entry is enough: if index and term match there, everything before it matches too. A follower deletes entries only if there is a conflict. Without this rule, a delayed request could erase newer entries.',
    },
    'append-reply': {
      name: 'AppendEntries, reply',
      why: 'Unless it carries a higher term, a rejection means that the logs differ before the new entries. The leader backs up to where they match, then resends everything from there. It never changes entries in its own log.',
    },
    commit: {
      name: 'Commit by counting',
      why: 'Once an entry from the leader’s own term is on a majority, every later leader has that entry and all earlier ones. A majority is not enough for an entry from an older term: it could still be overwritten (Figure 8).',
    },
    apply: {
      name: 'Apply',
      why: 'Every server applies the same entries in the same order. Commands must be deterministic, so that all state machines go through the same states.',
    },
    terms: {
      name: 'Every message',
      why: 'Terms are Raft’s clock. A server that sees a higher term knows that its own term is over, and becomes a follower. Replies to requests from earlier terms do not count.',
    },
    'pre-vote': {
      name: 'Pre-vote',
      why: 'A server that is cut off keeps timing out. A pre-vote does not raise the server’s term, so the server cannot depose a healthy leader when it returns.',
    },
    'check-quorum': {
      name: 'CheckQuorum',
      why: 'A leader without a majority cannot commit anything. If it steps down, its clients find out and can look for the new leader.',
    },
    transfer: {
      name: 'Leadership transfer',
      why: 'Before maintenance, the leader transfers leadership to a server whose log is fully up to date. Nobody has to wait for an election timeout.',
    },
    reads: {
      name: 'Reads',
      why: 'A leader may already have been replaced without knowing it. Before it answers from its own state, it checks that it is still the leader. Once it has sent TimeoutNow, it trusts no lease for the rest of its term.',
    },
    snapshots: {
      name: 'Snapshots',
      why: 'Once entries are applied, only the resulting state matters. Each server saves that state and deletes the entries, without asking the leader.',
    },
    'install-snapshot': {
      name: 'InstallSnapshot, receiver',
      why: 'A leader cannot send entries that it has deleted, so it sends the state instead. A snapshot that arrives late must not overwrite newer state.',
    },
    sessions: {
      name: 'Client sessions',
      why: 'A client that gets no reply must retry, so its request can be in the log twice. Every server recognises the sequence number and executes the request only once.',
    },
    members: {
      name: 'Membership changes',
      why: 'Servers learn of a change at different times, so the majorities of consecutive configurations must overlap.',
    },
    learners: {
      name: 'Learners',
      why: 'Adding a voter whose log is still empty can raise the number of copies needed to commit. So a new server first catches up as a learner.',
    },
  },
};
