import type {
  RpcCheckPhrase,
  ExpectedReplyPhrase,
} from '../../src/i18n/describe/rpc-checks-and-replies.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import type { World } from '../../src/core/simulation/world.js';
import type { Claim } from './claims.js';
import { entryIn, isLogBehind, isSameEntry, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import { Scene } from './scene.js';

/** The request with this path that is being decided. */
const receivedRequest = <Path extends '/request_vote' | '/append_entries'>(
  scene: Scene,
  path: Path,
) => {
  const request = scene.received(path, 'request');
  if (request === null) throw new Error(`no ${path} has come`);
  return request;
};

/** The deciding node before and after its decision. */
const receiver = ({ input, was, is }: Scene) => {
  const id = input?.to ?? '';
  return { id, before: was(id), after: is(id) };
};

/** A rule that was checked, and whether its condition held. */
type CheckResultPhrase = RpcCheckPhrase extends infer Candidate
  ? Candidate extends Phrase<infer Key, infer Values>
    ? Phrase<Key, Values & { readonly holds: boolean }>
    : never
  : never;

const claim = createPhraseClaimer<CheckResultPhrase>();

/** Claims about the results of the receiver's rules. */
export const rpcCheckClaims: readonly Claim[] = [
  claim('term-current', (scene, { holds, term, currentTerm: own }) => {
    const { before } = receiver(scene);
    const request = scene.input?.request as { readonly term: number };
    return holds && request.term === term && before.currentTerm === own && term >= own;
  }),
  claim('term-stale', (scene, { holds, term, currentTerm: own }) => {
    const { before } = receiver(scene);
    const request = scene.input?.request as { readonly term: number };
    return !holds && request.term === term && before.currentTerm === own && term < own;
  }),
  claim('may-vote', (scene, { holds, candidate }) => {
    const { votedFor, currentTerm } = receiver(scene).before;
    const { request } = receivedRequest(scene, '/request_vote');
    const isFree = votedFor === null || votedFor === candidate || currentTerm < request.term;
    return holds === isFree && request.candidateId === candidate;
  }),
  claim('voted', (scene, { holds, candidate, votedFor: other }) => {
    const { votedFor, currentTerm } = receiver(scene).before;
    const { request } = receivedRequest(scene, '/request_vote');
    const isFree = other === candidate;
    return holds === isFree && votedFor === other && currentTerm === request.term;
  }),
  claim('log-up-to-date', (scene, { holds, index, term }) => {
    const { request } = receivedRequest(scene, '/request_vote');
    return (
      holds === !isLogBehind(request, receiver(scene).after.log) &&
      request.lastLogIndex === index &&
      request.lastLogTerm === term
    );
  }),
  claim('log-compared', (scene, { holds, index, term, ownIndex, ownTerm }) => {
    const { request } = receivedRequest(scene, '/request_vote');
    const { log } = receiver(scene).after;
    return (
      holds === !isLogBehind(request, log) &&
      request.lastLogIndex === index &&
      request.lastLogTerm === term &&
      log.length === ownIndex &&
      termIn(log, ownIndex) === ownTerm
    );
  }),
  claim(
    'no-previous',
    (scene, { holds }) =>
      holds && receivedRequest(scene, '/append_entries').request.prevLogIndex === 0,
  ),
  claim(
    'has-previous',
    (scene, { holds, index, term }) =>
      holds &&
      hasPreviousEntryFields(scene, index, term) &&
      termIn(receiver(scene).before.log, index) === term,
  ),
  claim(
    'lacks-previous',
    (scene, { holds, index, term }) =>
      !holds &&
      hasPreviousEntryFields(scene, index, term) &&
      termIn(receiver(scene).before.log, index) !== term,
  ),
  claim('log-too-short', (scene, { holds, index, term, ownLast: last }) => {
    const { log } = receiver(scene).after;
    return (
      !holds && hasPreviousEntryFields(scene, index, term) && log.length === last && last < index
    );
  }),
  claim(
    'previous-differs',
    (scene, { holds, index, term, ownTerm: own }) =>
      !holds &&
      hasPreviousEntryFields(scene, index, term) &&
      termIn(receiver(scene).after.log, index) === own &&
      own !== term,
  ),
  claim('conflict', (scene, { holds, from: first, ownTerm: own, leaderTerm: its, to: last }) => {
    const { before, after } = receiver(scene);
    const { prevLogIndex, entries } = receivedRequest(scene, '/append_entries').request;
    return (
      holds &&
      own !== its &&
      termIn(before.log, first) === own &&
      entries[first - prevLogIndex - 1]?.term === its &&
      wasDeleted(scene, first, last) &&
      // Nothing else has been deleted.
      (last === before.log.length ||
        isSameEntry(entryIn(before.log, last + 1), entryIn(after.log, last + 1)))
    );
  }),
  claim(
    'no-conflict',
    (scene, { holds, from: first, to: last }) => !holds && wasDeleted(scene, first, last),
  ),
  claim('appends-new', (scene, { holds, stored, entries: count }) => {
    const { before, after } = receiver(scene);
    const { prevLogIndex, entries } = receivedRequest(scene, '/append_entries').request;
    const added = entries.filter((entry, i) => {
      const index = prevLogIndex + 1 + i;
      return (
        !isSameEntry(entry, entryIn(before.log, index)) &&
        isSameEntry(entry, entryIn(after.log, index))
      );
    });
    return holds && entries.length === count && added.length === stored;
  }),
  claim('appends-again', (scene, { holds, stored }) => {
    const { before, after } = receiver(scene);
    return !holds && after.log.length - before.log.length === stored;
  }),
  claim('commits', (scene, { holds, leaderCommit, from: own, to: now }) => {
    const { before, after } = receiver(scene);
    const { request } = receivedRequest(scene, '/append_entries');
    return (
      holds &&
      request.leaderCommit === leaderCommit &&
      before.commitIndex === own &&
      after.commitIndex === now &&
      leaderCommit > own
    );
  }),
  claim(
    'in-snapshot',
    (scene, { prevLogIndex, snapshot }) =>
      receivedRequest(scene, '/append_entries').request.prevLogIndex === prevLogIndex &&
      prevLogIndex < snapshot &&
      receiver(scene).before.log.start === snapshot,
  ),
  claim(
    'new-snapshot',
    (scene, { holds, lastIncludedIndex: index }) =>
      scene.received('/install_snapshot', 'request')?.request.lastIncludedIndex === index &&
      holds === index > receiver(scene).before.commitIndex,
  ),
  claim('is-leader', (scene, { holds }) => {
    const { before, after } = receiver(scene);
    const request = scene.input?.request as { readonly command: string } | undefined;
    return (
      holds &&
      before.leadership !== null &&
      entryIn(after.log, before.log.length + 1)?.command === request?.command
    );
  }),
  claim('knows-no-leader', (scene, { holds }) => {
    const { leadership, leaderId } = receiver(scene).before;
    return !holds && leadership === null && leaderId === null;
  }),
  claim('follows', (scene, { holds, leader }) => {
    const { leadership, leaderId } = receiver(scene).before;
    return !holds && leadership === null && leaderId === leader;
  }),
];

const hasPreviousEntryFields = (scene: Scene, index: number, term: number) => {
  const { prevLogIndex, prevLogTerm } = receivedRequest(scene, '/append_entries').request;
  return prevLogIndex === index && prevLogTerm === term;
};

const wasDeleted = (scene: Scene, first: number, last: number) => {
  const { before, after } = receiver(scene);
  for (let i = first; i <= last; i++) {
    const old = entryIn(before.log, i);
    if (old === undefined || isSameEntry(old, entryIn(after.log, i))) return false;
  }
  return true;
};

/**
 * Continues without commands until a condition holds; null if that does not happen before the exchange of the latest
 * request is over.
 */
function playUntil(scene: Scene, condition: (next: Scene) => boolean): Scene | null {
  let before: World = { ...scene.after, agenda: [], stream: null, weather: null };
  // An exchange can outlast its caller, who gives up after a second.
  while (
    before.time <= scene.now + 1000 &&
    before.exchanges.some(({ id }) => id === scene.input?.id)
  ) {
    const after = advanceWorldOneEvent(before);
    if (after === before) break;
    const next = new Scene(before, after, scene.history);
    if (condition(next)) return next;
    before = after;
  }
  return null;
}

/** A node's latest reply with its caller and both bodies. */
const currentExchange = (scene: Scene) => {
  const now = scene.after.exchanges.find(({ id }) => id === scene.input?.id);
  const { from = '', to = '', request = {}, reply = null } = now ?? {};
  return {
    from,
    to,
    request: request as Json,
    reply: reply === null ? null : (reply.body as Json),
  };
};

type Json = Readonly<Record<string, unknown>>;

const claimReply = createPhraseClaimer<ExpectedReplyPhrase>();

/** Claims about a reply that has not arrived yet, based on the current state. */
export const expectedReplyClaims: readonly Claim[] = [
  claimReply('later-term', (scene, { from: asker, to: node, term }) => {
    const { from, to, request, reply } = currentExchange(scene);
    return (
      from === asker &&
      to === node &&
      reply?.['term'] === term &&
      scene.is(node).currentTerm === term &&
      term > Number(request['term'])
    );
  }),
  ...(['vote', 'no-vote', 'support', 'no-support'] as const).map((says) =>
    claimReply(says, (scene, { from: candidate, to: voter, term }) => {
      const { from, to, request, reply } = currentExchange(scene);
      return (
        from === candidate &&
        to === voter &&
        request['term'] === term &&
        reply?.['voteGranted'] === !says.startsWith('no-')
      );
    }),
  ),
  claimReply(
    'accepted',
    (scene, { from: leader }) =>
      currentExchange(scene).from === leader && currentExchange(scene).reply?.['success'] === true,
  ),
  claimReply('match', (scene, { index }) =>
    scene.input?.path === '/install_snapshot'
      ? scene.input.request.lastIncludedIndex === index
      : currentExchange(scene).reply?.['success'] === true &&
        currentExchange(scene).reply?.['matchIndex'] === index,
  ),
  claimReply('no-match', (scene, { index }) => {
    const { request, reply } = currentExchange(scene);
    return reply?.['success'] === false && request['prevLogIndex'] === index;
  }),
  claimReply(
    'not-confirmed',
    ({ is }, { to }) => (is(to).leadership?.beyond?.reads.length ?? 0) > 0,
  ),
  claimReply('done', (scene) => currentExchange(scene).reply !== null),
  claimReply('nothing', (scene) =>
    scene.after.exchanges.some(
      ({ id, lost, reply }) => id === scene.input?.id && (lost !== null || reply?.body == null),
    ),
  ),
  claimReply('not-committed', (scene, { to: node }) => {
    const { index = Infinity } = scene.processIs(node).waiting.at(-1) ?? {};
    // A node that has lost applied entries does not apply those that take their place.
    const then = playUntil(
      scene,
      ({ was, is }) => was(node).lastApplied < index && index <= is(node).lastApplied,
    );
    // It may never arrive.
    const call = then?.after.exchanges.find(({ id }) => id === scene.input?.id);
    return call === undefined || call.phase !== 'served';
  }),
  claimReply('not-passed-on', (scene, { to: node }) =>
    scene
      .sentBy(node, '/request')
      .some(({ onBehalfOf }) => onBehalfOf !== null && onBehalfOf === scene.input?.id),
  ),
];
