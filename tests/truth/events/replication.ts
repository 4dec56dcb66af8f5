import type { Log } from '../../../src/core/raft/node.js';
import type { Claim } from '../claims.js';
import {
  logsAgree,
  configurationIn,
  entryIn,
  isQuorum,
  isSameEntry,
  countPerVoterSet,
  termIn,
} from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { commitsOwnEntry } from './commits.js';

/** True if this is the short form of a command in a sentence. */
export const isShortFormOf = (command: string, short: string) =>
  (command === '' && short === 'no-op') ||
  (command.startsWith('MEMBERS') && short === (command.includes('+') ? 'joint' : 'config')) ||
  [
    command,
    command.replace(/^ADD (\S+) /, '$1 += '),
    command.replace(/^SET /, ''),
    command.replace(/^(GET|DEL) (.+)/, '$1 “$2”'),
  ].some((form) => short === form || short === `“${form}”`);

/** The AppendEntries that a follower receives. */
const requestOf = (scene: Scene) => {
  const received = scene.received('/append_entries', 'request');
  if (received === null) throw new Error('no AppendEntries has come');
  return received.request;
};

const hasReplied = (scene: Scene, follower: string, leader: string, success: boolean) => {
  const received = scene.received('/append_entries', 'request');
  const exchange = scene.after.exchanges.find(({ id }) => id === received?.id);
  return (
    received?.to === follower &&
    received.request.leaderId === leader &&
    (received.abandoned ||
      (exchange?.path === '/append_entries' && exchange.reply?.body?.success === success))
  );
};

/** The latest log of the leader that sent the current AppendEntries, from its term. */
const leadersLog = (scene: Scene): Log => {
  const { leaderId, term } = requestOf(scene);
  const log = scene.history.logOf(leaderId, term);
  if (log === undefined) throw new Error(`${leaderId} never led term ${term}`);
  return log;
};

/** The term of the leader's entry. If its snapshot has replaced that since, only the request still has it. */
const leadersTerm = (scene: Scene, index: number) => {
  const { prevLogIndex, prevLogTerm, entries } = requestOf(scene);
  return termIn(leadersLog(scene), index) ?? entries[index - prevLogIndex - 1]?.term ?? prevLogTerm;
};

/** True if all entries of a range are new to a log. */
const isNew = (was: Log, is: Log, first: number, last: number) => {
  for (let i = first; i <= last; i++) {
    if (entryIn(is, i) === undefined || isSameEntry(entryIn(was, i), entryIn(is, i))) return false;
  }
  return first <= last;
};

type Range = { readonly values: { readonly first: number; readonly last: number } };

const hasStored = ({ was, is }: Scene, node: string, { values }: Range) =>
  isNew(was(node).log, is(node).log, values.first, values.last);

const hasMarked = ({ was, is }: Scene, node: string, { values }: Range) =>
  values.first === was(node).commitIndex + 1 && values.last === is(node).commitIndex;

const hasLearned = (scene: Scene, node: string, range: Range) =>
  hasMarked(scene, node, range) && range.values.last <= requestOf(scene).leaderCommit;

/** True if a log has lost the entries of a range. */
const isGone = (was: Log, is: Log, first: number, last: number) => {
  for (let i = first; i <= last; i++) {
    if (entryIn(was, i) === undefined || isSameEntry(entryIn(was, i), entryIn(is, i))) return false;
  }
  return true;
};

/** §5.3: the first index at which the follower's entry differs from the leader's. */
const conflictIn = (scene: Scene): number | null => {
  const { prevLogIndex, entries } = requestOf(scene);
  const { log } = scene.was(scene.titleNode);
  const at = entries.findIndex(({ term }, i) => {
    const own = termIn(log, prevLogIndex + 1 + i);
    return own !== null && own !== term;
  });
  return at < 0 ? null : prevLogIndex + 1 + at;
};

/** True if correct Raft must reject this request, because the previous entry is missing. */
const hasToBeginEarlier = (scene: Scene, leader: string) => {
  const { leaderId, prevLogIndex, prevLogTerm } = requestOf(scene);
  return leaderId === leader && termIn(scene.is(scene.titleNode).log, prevLogIndex) !== prevLogTerm;
};

/** The followers that just got the leader's last entry. */
const sentNewest = (scene: Scene, leader: string) =>
  scene
    .sentBy(leader, '/append_entries')
    // A retried command is in the log twice, so the index must match too.
    .filter(
      ({ request }) =>
        request.prevLogIndex + request.entries.length === scene.is(leader).log.length,
    )
    .filter(({ request }) => isSameEntry(request.entries.at(-1), scene.is(leader).log.last()));

/** The followers that have not been sent the leader's newest entry, if all of them must first confirm earlier ones. */
const deferredFollowers = (scene: Scene): readonly string[] | null => {
  const { titleNode, was } = scene;
  const { sent = {}, nextIndex = {} } = was(titleNode).leadership ?? {};
  const receivers = sentNewest(scene, titleNode).map(({ to }) => to);
  const others = scene.others(titleNode).filter((id) => !receivers.includes(id));
  const hasUnconfirmedEntries = (id: string) =>
    Math.max(sent[id]?.upTo ?? 0, was(titleNode).log.start) >= (nextIndex[id] ?? Infinity);
  const { entriesPerRequest = 100 } = scene.after.settings;
  const lacksFullRequest = (id: string) =>
    was(titleNode).log.length + 1 - (nextIndex[id] ?? Infinity) >= entriesPerRequest;
  return others.every((id) => hasUnconfirmedEntries(id) || lacksFullRequest(id)) ? others : null;
};

/** The number of servers known to have the entry at an index, including the leader. */
export const countKnownCopies = ({ is, holders }: Scene, leader: string, index: number) =>
  countPerVoterSet(configurationIn(is(leader)), holders(leader, index)).at(-1)?.[0] ?? 0;

/** Whether a leader knows of a majority for an entry, for each configuration that it had during the event. */
const hasQuorumPerConfiguration = ({ titleNode, configurations, holders }: Scene, index: number) =>
  configurations(titleNode).map((one) => isQuorum(one, holders(titleNode, index)));

/** Claims about AppendEntries, logs and commitment (§5.3, §5.4.2). */
export const replicationClaims: readonly Claim[] = [
  // The follower
  claim(
    'append-term-over',
    (scene, { node, leader, term }) =>
      hasReplied(scene, node, leader, false) &&
      requestOf(scene).term === term &&
      scene.was(node).currentTerm > term,
  ),
  claim(
    'no-entry-there',
    (scene, { node, prevLogIndex: index }) =>
      hasReplied(scene, node, requestOf(scene).leaderId, false) &&
      requestOf(scene).prevLogIndex === index &&
      entryIn(scene.is(node).log, index) === undefined,
  ),
  claim('tells-conflict', (scene, { leader, ownTerm, conflictIndex: first = NaN }) => {
    const { log } = scene.is(scene.titleNode);
    const { prevLogIndex: last } = requestOf(scene);
    const terms = Array.from({ length: last - first + 1 }, (_, i) => termIn(log, first + i));
    return (
      hasToBeginEarlier(scene, leader) &&
      terms.every((term) => term === ownTerm) &&
      entryIn(log, first - 1)?.term !== ownTerm
    );
  }),
  claim(
    'other-term-there',
    (scene, { node, prevLogIndex: index, ownTerm: own, prevLogTerm: its }) =>
      hasReplied(scene, node, requestOf(scene).leaderId, false) &&
      requestOf(scene).prevLogIndex === index &&
      termIn(scene.was(node).log, index) === own &&
      leadersTerm(scene, index) === its &&
      own !== its,
  ),
  claim('deletes-entry', ({ was, is }, { node, from: index }) =>
    isGone(was(node).log, is(node).log, index, index),
  ),
  claim(
    'deletes-entries',
    ({ was, is }, { node, from: first, to: last }) =>
      first < last && isGone(was(node).log, is(node).log, first, last),
  ),
  claim(
    'conflict',
    (scene, { from: index, ownTerm: own, leaderTerm: its }) =>
      termIn(scene.was(scene.titleNode).log, index) === own &&
      leadersTerm(scene, index) === its &&
      own !== its,
  ),
  claim('no-conflict-wrong', (scene) => conflictIn(scene) === null),
  claim('tail-kept-wrong', (scene, { from: first, to: last }) => {
    const conflict = conflictIn(scene);
    return conflict !== null && conflict <= first && last < scene.was(scene.titleNode).log.length;
  }),
  claim(
    'accepts-heartbeat',
    (scene, { node, leader }) =>
      hasReplied(scene, node, leader, true) && requestOf(scene).entries.length === 0,
  ),
  claim(
    'no-match-wrong',
    (scene, { prevLogIndex: index }) =>
      requestOf(scene).prevLogIndex === index &&
      termIn(scene.was(scene.titleNode).log, index) !== requestOf(scene).prevLogTerm,
  ),
  claim('has-already', (scene, { node, range, entries: count }) => {
    const { first, last } = range.values;
    const { prevLogIndex, entries } = requestOf(scene);
    return (
      first === prevLogIndex + 1 &&
      last === prevLogIndex + entries.length &&
      first <= last &&
      count === entries.length &&
      entries.every(({ term }, i) => termIn(scene.was(node).log, first + i) === term)
    );
  }),
  claim('nothing-new', (scene) => {
    const { prevLogIndex, entries } = requestOf(scene);
    const { was, is, titleNode } = scene;
    return (
      is(titleNode).log.length <= was(titleNode).log.length &&
      logsAgree(
        was(titleNode).log,
        is(titleNode).log,
        prevLogIndex + 1,
        prevLogIndex + entries.length,
      )
    );
  }),
  claim('stores', (scene, { node, range }) => hasStored(scene, node, range)),
  claim('stored-already-wrong', (scene) => {
    const { prevLogIndex, entries } = requestOf(scene);
    return scene.is(scene.titleNode).log.length > prevLogIndex + entries.length;
  }),

  // The leader
  claim(
    'sends-heartbeats',
    (scene, { node, term }) =>
      scene.hasAskedAll(node, '/append_entries') &&
      scene.sentBy(node, '/append_entries').every(({ request }) => request.term === term),
  ),
  claim('stores-command', ({ is, was }, { node, command, index }) => {
    const entry = entryIn(is(node).log, index);
    return (
      index === was(node).log.length + 1 &&
      entry !== undefined &&
      isShortFormOf(entry.command, command)
    );
  }),
  claim(
    'stores-no-op',
    ({ was, is }, { node, index }) =>
      was(node).leadership === null &&
      index === was(node).log.length + 1 &&
      entryIn(is(node).log, index)?.command === '',
  ),
  claim(
    'no-op-commits',
    ({ is }, { node, index }) => termIn(is(node).log, index) === is(node).currentTerm,
  ),
  claim(
    'no-op-term-wrong',
    ({ is }, { node, index, term }) =>
      termIn(is(node).log, index) === term && term !== is(node).currentTerm,
  ),
  claim(
    'appends-alone',
    (scene) =>
      scene.is(scene.titleNode).leadership !== null && scene.others(scene.titleNode).length === 0,
  ),
  claim(
    'appends-and-sends',
    (scene) =>
      scene.others(scene.titleNode).length > 0 &&
      sentNewest(scene, scene.titleNode).length === scene.others(scene.titleNode).length,
  ),
  claim(
    'waits-for-all',
    (scene) => deferredFollowers(scene)?.length === scene.others(scene.titleNode).length,
  ),
  claim(
    'waits-for-some',
    (scene, { left }) =>
      deferredFollowers(scene)?.length === left && left < scene.others(scene.titleNode).length,
  ),
  claim(
    'hears-from',
    (scene, { node, follower, matchIndex }) =>
      scene.input?.leg === 'reply' &&
      scene.input.from === node &&
      scene.input.to === follower &&
      scene.was(node).leadership?.matchIndex[follower] === matchIndex &&
      scene.matchOf(node, follower) === matchIndex,
  ),
  claim(
    'match-grows',
    ({ was, matchOf }, { node, follower, matchIndex: index }) =>
      matchOf(node, follower) === index &&
      (was(node).leadership?.matchIndex[follower] ?? 0) < index,
  ),
  claim('follower-said-so', (scene, { follower, node: leader }) => {
    const response = scene.received('/append_entries', 'reply');
    return response?.from === leader && response.to === follower && response.reply.success;
  }),
  claim('refused-wrong', (scene, { follower, node: leader }) => {
    const response = scene.received('/append_entries', 'reply');
    return response?.from === leader && response.to === follower && !response.reply.success;
  }),
  claim('older-reply-wrong', (scene) => {
    const response = scene.received('/append_entries', 'reply');
    return response !== null && response.request.term < scene.was(scene.titleNode).currentTerm;
  }),
  claim('vouches-for-less-wrong', (scene, { vouched: index }) => {
    const response = scene.received('/append_entries', 'reply');
    return response?.request.prevLogIndex === index - (response?.request.entries.length ?? 0);
  }),
  claim(
    'does-not-commit',
    (scene, { node, command, index }) =>
      scene.is(node).commitIndex < index &&
      isShortFormOf(scene.is(node).log.at(index).command, command) &&
      2 * scene.holders(node, index).length > scene.after.servers.length,
  ),
  claim(
    'next-index-lowered',
    ({ was, is }, { node, follower, before: from, nextIndex: to }) =>
      was(node).leadership?.nextIndex[follower] === from &&
      is(node).leadership?.nextIndex[follower] === to &&
      to < from,
  ),

  // Commitment
  claim(
    'commits',
    (scene, { node, to: index, copies, clusterSize: size }) =>
      scene.was(node).commitIndex === index - 1 &&
      scene.is(node).commitIndex === index &&
      countKnownCopies(scene, node, index) === copies &&
      scene.after.servers.length === size,
  ),
  claim(
    'commits-alone',
    ({ is, after }, { node, to }) => is(node).commitIndex === to && after.servers.length === 1,
  ),
  claim(
    'commits-all',
    (scene, { node, to: index, copies, clusterSize: size }) =>
      scene.was(node).commitIndex < index - 1 &&
      scene.is(node).commitIndex === index &&
      countKnownCopies(scene, node, index) === copies &&
      scene.after.servers.length === size,
  ),
  claim('earlier-term-wrong', ({ titleNode, is }) => {
    const term = termIn(is(titleNode).log, is(titleNode).commitIndex);
    return term !== null && term < is(titleNode).currentTerm;
  }),
  claim('too-few-copies-wrong', (scene, { to }) =>
    hasQuorumPerConfiguration(scene, to).includes(false),
  ),
  claim('learns-commit', (scene, { node, range }) => hasLearned(scene, node, range)),
  claim('marks-committed', (scene, { node, range }) => hasMarked(scene, node, range)),
  claim(
    'committed-already',
    (scene, { node, index, term }) =>
      scene.isCommitted(index, term) && scene.is(node).commitIndex < index,
  ),
  claim('commits-beyond-wrong', (scene, { leaderCommit: commitIndex, vouched }) => {
    const { leaderCommit, prevLogIndex, entries } = requestOf(scene);
    return (
      leaderCommit === commitIndex &&
      prevLogIndex + entries.length === vouched &&
      scene.is(scene.titleNode).commitIndex > vouched
    );
  }),
  claim('applies', (scene, { node, range }) =>
    scene.hasCommitted(node, range.values.first - 1, range.values.last),
  ),

  // Clients
  claim(
    'knows-no-leader',
    ({ is }, { node }) => is(node).leaderId === null && is(node).leadership === null,
  ),
  claim(
    'cannot-forward',
    ({ is }, { node }) => is(node).leaderId === null && is(node).leadership === null,
  ),
  claim(
    'does-not-lead',
    ({ is }, { node, leader }) => is(node).leadership === null && is(node).leaderId === leader,
  ),
  claim('majority-of-own-term', commitsOwnEntry),
  claim(
    'commits-earlier',
    (scene, values) =>
      commitsOwnEntry(scene, values) && scene.was(values.node).commitIndex < values.to - 1,
  ),
];
