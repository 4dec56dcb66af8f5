import type { CheckSaying, ExpectedSaying } from '../../src/i18n/describe/exchanges.js';
import type { Saying } from '../../src/i18n/texts.js';
import { advance } from '../../src/core/simulation/advance.js';
import type { World } from '../../src/core/simulation/world.js';
import type { Claim } from './claims.js';
import { entryIn, isBehind, isSame, termIn } from './paper.js';
import { claimOn } from './said.js';
import { Scene } from './scene.js';

/** The request with this path that is being decided. */
const taken = <Path extends '/request_vote' | '/append_entries'>(scene: Scene, path: Path) => {
  const request = scene.taken(path, 'request');
  if (request === null) throw new Error(`no ${path} has come`);
  return request;
};

/** The deciding node before and after its decision. */
const receiver = ({ input, was, is }: Scene) => {
  const id = input?.to ?? '';
  return { id, before: was(id), after: is(id) };
};

/** A rule that was checked, and whether its condition held. */
type Checked = CheckSaying extends infer Said
  ? Said extends Saying<infer Key, infer Values>
    ? Saying<Key, Values & { readonly holds: boolean }>
    : never
  : never;

const claim = claimOn<Checked>();

/** Claims about the results of the receiver's rules. */
export const checks: readonly Claim[] = [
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
    const { request } = taken(scene, '/request_vote');
    const isFree = votedFor === null || votedFor === candidate || currentTerm < request.term;
    return holds === isFree && request.candidateId === candidate;
  }),
  claim('voted', (scene, { holds, candidate, votedFor: other }) => {
    const { votedFor, currentTerm } = receiver(scene).before;
    const { request } = taken(scene, '/request_vote');
    const isFree = other === candidate;
    return holds === isFree && votedFor === other && currentTerm === request.term;
  }),
  claim('log-up-to-date', (scene, { holds, index, term }) => {
    const { request } = taken(scene, '/request_vote');
    return (
      holds === !isBehind(request, receiver(scene).after.log) &&
      request.lastLogIndex === index &&
      request.lastLogTerm === term
    );
  }),
  claim('log-compared', (scene, { holds, index, term, ownIndex, ownTerm }) => {
    const { request } = taken(scene, '/request_vote');
    const { log } = receiver(scene).after;
    return (
      holds === !isBehind(request, log) &&
      request.lastLogIndex === index &&
      request.lastLogTerm === term &&
      log.length === ownIndex &&
      termIn(log, ownIndex) === ownTerm
    );
  }),
  claim(
    'no-previous',
    (scene, { holds }) => holds && taken(scene, '/append_entries').request.prevLogIndex === 0,
  ),
  claim(
    'has-previous',
    (scene, { holds, index, term }) =>
      holds && isAsked(scene, index, term) && termIn(receiver(scene).before.log, index) === term,
  ),
  claim(
    'lacks-previous',
    (scene, { holds, index, term }) =>
      !holds && isAsked(scene, index, term) && termIn(receiver(scene).before.log, index) !== term,
  ),
  claim('log-too-short', (scene, { holds, index, term, ownLast: last }) => {
    const { log } = receiver(scene).after;
    return !holds && isAsked(scene, index, term) && log.length === last && last < index;
  }),
  claim(
    'previous-differs',
    (scene, { holds, index, term, ownTerm: own }) =>
      !holds &&
      isAsked(scene, index, term) &&
      termIn(receiver(scene).after.log, index) === own &&
      own !== term,
  ),
  claim('conflict', (scene, { holds, from: first, ownTerm: own, leaderTerm: its, to: last }) => {
    const { before, after } = receiver(scene);
    const { prevLogIndex, entries } = taken(scene, '/append_entries').request;
    return (
      holds &&
      own !== its &&
      termIn(before.log, first) === own &&
      entries[first - prevLogIndex - 1]?.term === its &&
      isGone(scene, first, last) &&
      // Nothing else has been deleted.
      (last === before.log.length ||
        isSame(entryIn(before.log, last + 1), entryIn(after.log, last + 1)))
    );
  }),
  claim(
    'no-conflict',
    (scene, { holds, from: first, to: last }) => !holds && isGone(scene, first, last),
  ),
  claim('appends-new', (scene, { holds, stored, entries: count }) => {
    const { before, after } = receiver(scene);
    const { prevLogIndex, entries } = taken(scene, '/append_entries').request;
    const added = entries.filter((entry, i) => {
      const index = prevLogIndex + 1 + i;
      return !isSame(entry, entryIn(before.log, index)) && isSame(entry, entryIn(after.log, index));
    });
    return holds && entries.length === count && added.length === stored;
  }),
  claim('appends-again', (scene, { holds, stored }) => {
    const { before, after } = receiver(scene);
    return !holds && after.log.length - before.log.length === stored;
  }),
  claim('commits', (scene, { holds, leaderCommit, from: own, to: now }) => {
    const { before, after } = receiver(scene);
    const { request } = taken(scene, '/append_entries');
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
      taken(scene, '/append_entries').request.prevLogIndex === prevLogIndex &&
      prevLogIndex < snapshot &&
      receiver(scene).before.log.start === snapshot,
  ),
  claim(
    'new-snapshot',
    (scene, { holds, lastIncludedIndex: index }) =>
      scene.taken('/install_snapshot', 'request')?.request.lastIncludedIndex === index &&
      holds === index > receiver(scene).before.commitIndex,
  ),
  claim('is-leader', (scene, { holds }) => {
    const { before, after } = receiver(scene);
    const asked = scene.input?.request as { readonly command: string } | undefined;
    return (
      holds &&
      before.leadership !== null &&
      entryIn(after.log, before.log.length + 1)?.command === asked?.command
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

const isAsked = (scene: Scene, index: number, term: number) => {
  const { prevLogIndex, prevLogTerm } = taken(scene, '/append_entries').request;
  return prevLogIndex === index && prevLogTerm === term;
};

const isGone = (scene: Scene, first: number, last: number) => {
  const { before, after } = receiver(scene);
  for (let i = first; i <= last; i++) {
    const old = entryIn(before.log, i);
    if (old === undefined || isSame(old, entryIn(after.log, i))) return false;
  }
  return true;
};

/**
 * Continues without commands until a condition holds; null if that does not happen before the exchange of the latest
 * request is over.
 */
function later(scene: Scene, isSo: (next: Scene) => boolean): Scene | null {
  let before: World = { ...scene.after, agenda: [], stream: null, weather: null };
  // An exchange can outlast its caller, who gives up after a second.
  while (
    before.time <= scene.now + 1000 &&
    before.exchanges.some(({ id }) => id === scene.input?.id)
  ) {
    const after = advance(before);
    if (after === before) break;
    const next = new Scene(before, after, scene.past);
    if (isSo(next)) return next;
    before = after;
  }
  return null;
}

/** A node's latest reply with its caller and both bodies. */
const answered = (scene: Scene) => {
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

const expects = claimOn<ExpectedSaying>();

/** Claims about a reply that has not arrived yet, based on the current state. */
export const sequels: readonly Claim[] = [
  expects('later-term', (scene, { from: asker, to: node, term }) => {
    const { from, to, request, reply } = answered(scene);
    return (
      from === asker &&
      to === node &&
      reply?.['term'] === term &&
      scene.is(node).currentTerm === term &&
      term > Number(request['term'])
    );
  }),
  ...(['vote', 'no-vote', 'support', 'no-support'] as const).map((says) =>
    expects(says, (scene, { from: candidate, to: voter, term }) => {
      const { from, to, request, reply } = answered(scene);
      return (
        from === candidate &&
        to === voter &&
        request['term'] === term &&
        reply?.['voteGranted'] === !says.startsWith('no-')
      );
    }),
  ),
  expects(
    'accepted',
    (scene, { from: leader }) =>
      answered(scene).from === leader && answered(scene).reply?.['success'] === true,
  ),
  expects('match', (scene, { index }) =>
    scene.input?.path === '/install_snapshot'
      ? scene.input.request.lastIncludedIndex === index
      : answered(scene).reply?.['success'] === true &&
        answered(scene).reply?.['matchIndex'] === index,
  ),
  expects('no-match', (scene, { index }) => {
    const { request, reply } = answered(scene);
    return reply?.['success'] === false && request['prevLogIndex'] === index;
  }),
  expects('not-confirmed', ({ is }, { to }) => (is(to).leadership?.beyond?.reads.length ?? 0) > 0),
  expects('done', (scene) => answered(scene).reply !== null),
  expects('nothing', (scene) =>
    scene.after.exchanges.some(
      ({ id, lost, reply }) => id === scene.input?.id && (lost !== null || reply?.body == null),
    ),
  ),
  expects('not-committed', (scene, { to: node }) => {
    const { index = Infinity } = scene.processIs(node).waiting.at(-1) ?? {};
    // A node that has lost applied entries does not apply those that take their place.
    const then = later(
      scene,
      ({ was, is }) => was(node).lastApplied < index && index <= is(node).lastApplied,
    );
    // It may never arrive.
    const call = then?.after.exchanges.find(({ id }) => id === scene.input?.id);
    return call === undefined || call.phase !== 'served';
  }),
  expects('not-passed-on', (scene, { to: node }) =>
    scene
      .sentBy(node, '/request')
      .some(({ onBehalfOf }) => onBehalfOf !== null && onBehalfOf === scene.input?.id),
  ),
];
