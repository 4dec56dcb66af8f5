import { nodesConfirmingRead } from '../../../core/raft/follower-contact.js';
import type { AppendEntries } from '../../../core/raft/messages.js';
import {
  configurationOf,
  hasFixedMembers,
  lastLogTerm,
  type RaftNode,
} from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { findServer, rulesOf, type World } from '../../../core/simulation/world.js';
import { termOrNullAt } from '../log-lookup.js';
import { termAtCommitIndex } from '../members/leader-quorum-contact.js';
import { leaderContactOf } from './leader-contact.js';
import { lastIndexSent, type PredictionQuestion } from './prediction-question.js';

/** Pairs the key of a sentence with the values that it states. */
const statement = <const Key extends string, Values = object>(text: Key, values?: Values) => ({
  text,
  values: (values ?? {}) as Values,
});

/**
 * Describes the part of a server's state that decides a question of Predict. The first sentence names the server, and
 * the others call it "it". The list is empty if the question and its message say enough.
 */
export const decidingValuesOf = (question: PredictionQuestion, before: World) => {
  const server = findServer(before, question.node);
  if (server === undefined) return [];
  const details = detailsOf(question, before, server);
  const term = statement('term', { node: server.id, term: server.node.currentTerm });
  return details === null ? [] : [term, ...details];
};

export type DecidingValues = ReturnType<typeof decidingValuesOf>;

function detailsOf(question: PredictionQuestion, before: World, server: RaftServer) {
  const { node } = server;
  const { exchange } = question;
  switch (question.decision) {
    case 'vote':
      return [vote(node), logEnd(node)];
    case 'voteWithLeaderCheck':
      return [vote(node), logEnd(node), leaderContact(question, before, node)];
    case 'preVote':
      return [logEnd(node), leaderContact(question, before, node)];
    case 'append':
      return exchange?.path === '/append_entries' ? comparedEntries(node, exchange.request) : [];
    case 'election':
    case 'jointVote':
      return [...votesSoFar(node), ...voters(node)];
    case 'commit':
      return [
        ...entry(node, lastIndexSent(question.exchange)),
        matchIndexes(node),
        ...voters(node),
      ];
    case 'noOp':
    case 'learnerCopy':
    case 'voterCopy':
    case 'jointCopy':
      return [matchIndexes(node), ...voters(node)];
    case 'refusal':
      return [];
    case 'quorum':
    case 'takeOver':
      return voters(node);
    case 'read':
      return [lastCommit(node), ...lease(question, before), ...voters(node)];
    case 'confirmation':
      return [lastCommit(node), ...confirmations(node), ...voters(node)];
    case 'change':
      return [lastCommit(node), ...voters(node), ...latestChange(node)];
    case 'snapshot':
      return exchange?.path === '/install_snapshot'
        ? [
            logEnd(node),
            ...overlap(node, exchange.request.lastIncludedIndex, exchange.request.lastIncludedTerm),
          ]
        : [];
    case 'session':
      return [session(server, question.given.client, question.given.index)];
    case 'backup':
    case 'compacted':
    case 'configuration':
    case 'join':
      return null;
  }
}

const vote = ({ votedFor }: RaftNode) =>
  votedFor === null ? statement('no-vote') : statement('vote', { votedFor });

const logEnd = ({ log }: RaftNode) =>
  log.length === 0
    ? statement('empty-log')
    : statement('log-end', { index: log.length, term: lastLogTerm(log) });

function leaderContact({ exchange, time }: PredictionQuestion, before: World, node: RaftNode) {
  if (exchange?.path === '/request_vote' && exchange.request.transfer === true)
    return statement('invited');
  if (node.leadership !== null) return statement('is-leader');
  if (node.leaderHeardAt === null) return statement('no-contact');
  const mayBeRestart = node.leaderId === null && rulesOf(before).assumesLeaderAfterRestart();
  const contact = leaderContactOf(node, before, time);
  return mayBeRestart ? statement('contact-or-restart', contact) : statement('contact', contact);
}

function entry({ log }: RaftNode, index: number) {
  const term = termOrNullAt(log, index);
  return index === 0 || term === null ? [] : [statement('entry', { index, term })];
}

/** Compares a node's entry with the term that a request has for the same index. */
const overlap = (node: RaftNode, index: number, sent: number) =>
  entry(node, index).map(({ values }) => statement('overlap', { ...values, sent }));

/** Describes the previous entry, and the last entry that both sides have. If any entries conflict, that one does (§5.3). */
function comparedEntries(node: RaftNode, { prevLogIndex, entries }: AppendEntries) {
  if (node.log.length <= prevLogIndex) return [logEnd(node)];
  const shared = Math.min(entries.length, node.log.length - prevLogIndex);
  const last = entries[shared - 1];
  return [
    ...entry(node, prevLogIndex),
    ...(last ? overlap(node, prevLogIndex + shared, last.term) : []),
  ];
}

const votesSoFar = ({ candidacy, currentTerm }: RaftNode) =>
  candidacy?.term === currentTerm ? [statement('votes', { ids: candidacy.granted })] : [];

const matchIndexes = ({ leadership }: RaftNode) =>
  statement('match-indexes', {
    matches: Object.entries(leadership?.matchIndex ?? {}).map(([id, index]) =>
      statement('match', { id, index }),
    ),
  });

function voters(node: RaftNode) {
  if (hasFixedMembers(node)) return [];
  const [ids = [], next] = configurationOf(node).voters;
  return [
    next === undefined ? statement('voters', { ids }) : statement('joint-voters', { ids, next }),
  ];
}

const lastCommit = (node: RaftNode) =>
  node.commitIndex === 0
    ? statement('no-commit')
    : statement('last-commit', { index: node.commitIndex, term: termAtCommitIndex(node) });

function lease({ fact }: PredictionQuestion, { capabilities }: World) {
  if (fact.kind === 'read-by-lease') return [statement('lease', { ms: fact.left })];
  return capabilities.includes('lease-reads') ? [statement('no-lease')] : [];
}

function confirmations(node: RaftNode) {
  const [read] = node.leadership?.beyond?.reads ?? [];
  return read ? [statement('confirmations', { ids: nodesConfirmingRead(node, read) })] : [];
}

function latestChange({ leadership, log }: RaftNode) {
  if (leadership?.beyond?.catchUp !== undefined) return [statement('catching-up')];
  const index = log.configured?.index ?? 0;
  return index > log.start ? [statement('configuration', { index })] : [];
}

/** Describes a client's session just before an entry is applied. Earlier entries may be applied in the same event. */
function session({ sessions, node }: RaftServer, client: string, index: number) {
  const earlier = node.log
    .slice(node.lastApplied + 1, index - 1)
    .flatMap((one) => (one.session?.client === client ? [one.session.sequence] : []));
  const sequence = Math.max(sessions.get(client)?.sequence ?? -1, ...earlier);
  return sequence < 0
    ? statement('no-session', { client })
    : statement('session', { client, sequence });
}
