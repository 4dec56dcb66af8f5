/*
 * The variables that all lines of a handler share. They are read from the step in progress.
 *
 * The node therefore does not have to pass everything that a line might use. In return, such a line can be evaluated
 * only inside a step. Its rule passes by name any value that the step does not hold, such as a loop's index.
 */
import { isVoter, newestVoterSet } from '../raft/configuration.js';
import { countDifferences, isChangingMembers } from '../raft/membership-change.js';
import type {
  AppendEntries,
  InstallSnapshot,
  RaftInput,
  ReplyInput,
  RequestVote,
} from '../raft/messages.js';
import {
  configurationOf,
  isPreCandidate,
  lastLogTerm,
  termAt,
  type RaftNode,
} from '../raft/node.js';
import type { StepInProgress } from '../raft/rules.js';
import { hasLastEntryOf } from '../raft/snapshots.js';
import type { ExpressionType, ExpressionValueByType } from './expression-types.js';
import { termLookupOf } from './term-lookup.js';
import { attemptStartOf } from '../raft/attempt-start.js';

/** What the variables of a line are read from when a rule evaluates that line. */
export interface LineCall {
  /** The values of the line's own variables, keyed by name. */
  readonly own: Readonly<Record<string, unknown>>;
  /** It may be missing if the line uses no variable of its handler. */
  readonly step: StepInProgress | undefined;
  readonly clusterSize: number;
}

export interface LineVariable {
  readonly name: string;
  readonly type: ExpressionType;
  readonly read: (call: LineCall) => unknown;
  readonly needsStep?: true;
}

type Definition<Message> = {
  [T in ExpressionType]: readonly [
    type: T,
    read: (node: RaftNode, message: Message) => ExpressionValueByType[T],
  ];
}[ExpressionType];

function defineHandler<Message>(
  messageOf: (step: StepInProgress) => Message,
  definitions: Readonly<Record<string, Definition<Message>>>,
): readonly LineVariable[] {
  return Object.entries(definitions).map(([name, [type, read]]) => ({
    name,
    type,
    read: ({ step }) => read(step!.node, messageOf(step!)),
    needsStep: true,
  }));
}

const bodyOf = ({ input }: StepInProgress): unknown =>
  input?.kind === 'request' ? input.body : null;

interface Acknowledgement {
  readonly from: string;
  readonly request: Pick<AppendEntries, 'term' | 'prevLogIndex' | 'entries'>;
  readonly body: { readonly term: number; readonly success: boolean };
  readonly sentAt: number;
  readonly precedesAttempt?: true | undefined;
  /** Stands in for the matchIndex that only a leader has. */
  readonly match?: number;
}

/** Returns a step's reply to AppendEntries, or the equivalent in the two other steps that use lines of that handler. */
function acknowledgementOf(step: StepInProgress): Acknowledgement {
  const { node, input } = step;
  // A follower evaluates `match-index` for the reply that it is about to send.
  if (input?.kind !== 'reply') {
    const body = { term: node.currentTerm, success: true };
    const request = bodyOf(step) as AppendEntries;
    return { from: node.id, request, body, sentAt: 0, match: request.prevLogIndex };
  }
  if (input.path !== '/install_snapshot') return input as ReplyInput<'/append_entries'>;
  // `append-reply` also decides about the reply to a snapshot.
  const { term, lastIncludedIndex: prevLogIndex } = input.request;
  return {
    ...input,
    request: { term, prevLogIndex, entries: [] },
    body: { ...input.body, success: true },
  };
}

const currentTerm: Definition<unknown> = ['number', (node) => node.currentTerm];
const commitIndex: Definition<unknown> = ['number', (node) => node.commitIndex];
const myLastIndex: Definition<unknown> = ['number', ({ log }) => log.length];
const myLastTerm: Definition<unknown> = ['number', ({ log }) => lastLogTerm(log)];

export const HANDLER_VARIABLES = {
  /** RequestVote and PreVote. */
  'request-vote': defineHandler((step) => bodyOf(step) as RequestVote, {
    term: ['number', (_, request) => request.term],
    candidateId: ['node', (_, request) => request.candidateId],
    lastLogTerm: ['number', (_, request) => request.lastLogTerm],
    lastLogIndex: ['number', (_, request) => request.lastLogIndex],
    currentTerm,
    votedFor: ['node', (node) => node.votedFor],
    myLastTerm,
    myLastIndex,
    commitIndex,
    isVoter: ['boolean', (node) => isVoter(configurationOf(node), node.id)],
    isCandidateVoter: [
      'boolean',
      (node, request) => isVoter(configurationOf(node), request.candidateId),
    ],
  }),

  'vote-reply': defineHandler(({ input }) => input as ReplyInput<'/request_vote' | '/pre_vote'>, {
    term: ['number', (_, { body }) => body.term],
    voteGranted: ['boolean', (_, { body }) => body.voteGranted],
    voter: ['node', (_, { from }) => from],
    requestTerm: ['number', (_, { request }) => request.term],
    currentTerm,
    votes: ['nodes', ({ candidacy }) => candidacy?.granted ?? []],
    isPreVote: ['boolean', (_, { path }) => path === '/pre_vote'],
    isAsking: ['boolean', isPreCandidate],
  }),

  elected: defineHandler(() => null, {
    currentTerm,
    lastLogTerm: myLastTerm,
    lastLogIndex: myLastIndex,
    commitIndex,
    nextIndex: ['number', ({ log }) => log.length + 1],
  }),

  'append-entries': defineHandler((step) => bodyOf(step) as AppendEntries, {
    term: ['number', (_, request) => request.term],
    prevLogIndex: ['number', (_, request) => request.prevLogIndex],
    prevLogTerm: ['number', (_, request) => request.prevLogTerm],
    entries: ['entries', (_, request) => request.entries],
    leaderCommit: ['number', (_, request) => request.leaderCommit],
    lastNewIndex: ['number', (_, request) => request.prevLogIndex + request.entries.length],
    currentTerm,
    log: ['log', ({ log }) => termLookupOf(log)],
    lastLogIndex: myLastIndex,
    commitIndex,
  }),

  'append-reply': defineHandler(acknowledgementOf, {
    term: ['number', (_, { body }) => body.term],
    success: ['boolean', (_, { body }) => body.success],
    requestTerm: ['number', (_, { request }) => request.term],
    prevLogIndex: ['number', (_, { request }) => request.prevLogIndex],
    entries: ['entries', (_, { request }) => request.entries],
    sentAt: ['number', (_, { sentAt }) => sentAt],
    currentTerm,
    lastLogIndex: myLastIndex,
    commitIndex,
    nextIndex: [
      'number',
      ({ leadership }, { from, match = 0 }) => leadership?.nextIndex[from] ?? match + 1,
    ],
    matchIndex: [
      'number',
      ({ leadership }, { from, match = 0 }) => leadership?.matchIndex[from] ?? match,
    ],
    since: ['number', ({ leadership }, reply) => attemptStartOf(leadership, reply)],
  }),

  'install-snapshot': defineHandler((step) => bodyOf(step) as InstallSnapshot, {
    lastIncludedIndex: ['number', (_, request) => request.lastIncludedIndex],
    hasLastEntry: ['boolean', ({ log }, request) => hasLastEntryOf(request, log)],
    lastLogIndex: myLastIndex,
    commitIndex,
  }),

  'change-members': defineHandler(
    ({ input }) => input as Extract<RaftInput, { kind: 'reconfigure' }>,
    {
      changed: [
        'number',
        (node, { members }) =>
          countDifferences(newestVoterSet(configurationOf(node)), members.voters),
      ],
      isChanging: ['boolean', isChangingMembers],
      committedTerm: ['number', (node) => termAt(node.log, node.commitIndex)],
      currentTerm,
    },
  ),
} as const;

export type HandlerName = keyof typeof HANDLER_VARIABLES;
