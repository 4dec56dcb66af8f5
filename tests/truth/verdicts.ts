import type { Entry, Log } from '../../src/core/raft/log.js';
import type { NodeId } from '../../src/core/raft/node.js';
import { verdictsOf, type VerdictPhrase } from '../../src/i18n/describe/verdicts.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import { highlightOfEvents } from '../../src/teaching/annotations/highlight.js';
import { annotateEntry } from '../../src/teaching/annotations/annotate-entry.js';
import { annotateEvent } from '../../src/teaching/annotations/annotate-event.js';
import type { AnnotatedEvent } from '../../src/teaching/annotations/annotation-types.js';
import type { Claim } from './claims.js';
import {
  configurationIn,
  entryIn,
  isQuorum,
  isSameEntry,
  majorityOf,
  termIn,
} from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<VerdictPhrase | Phrase<'row', { node: NodeId }>>();

/** True if a server is done with a read whose client has given up, so that its reply goes nowhere. */
function endsAbandonedRead({ before, input, was, is }: Scene, id: NodeId): boolean {
  const [held, left] = [was(id), is(id)].map(({ leadership }) =>
    (leadership?.beyond?.reads ?? []).map(({ call }) => call),
  );
  const arriving = input?.path === '/request' ? [input.id] : [];
  const isAwaited = (call: number) =>
    before.exchanges.some((exchange) => exchange.id === call && !exchange.abandoned);
  return [...(held ?? []), ...arriving].some((call) => !left?.includes(call) && !isAwaited(call));
}

const VOTES_WITH_REASON = new Set(['vote', 'no-vote', 'would-vote', 'would-not-vote']);

/** The verdicts on violations are checked in `contradictions.test.ts`. */
const withoutContradiction = (event: AnnotatedEvent): AnnotatedEvent => ({
  ...event,
  annotations: event.annotations.filter(({ kind }) => kind !== 'contradiction'),
});

/** The event's verdict, and that of a stop about one server's last entry. The servers take turns. */
export function verdictsIn({ before, after, moment }: Scene): readonly (readonly Phrase[])[] {
  if (moment === null) return [];
  const server = after.servers[after.events % after.servers.length];
  const events = [
    annotateEvent(before, moment),
    server && annotateEntry(moment, server.id, server.node.log.length),
  ];
  return events
    .flatMap((event) => (event ? verdictsOf(highlightOfEvents(withoutContradiction(event))) : []))
    .map(({ node, event, phrase, compared }) => {
      const reason = VOTES_WITH_REASON.has(phrase.text)
        ? (phrase.values as { reason: Phrase }).reason
        : undefined;
      const row = event.fact.kind === 'entry-named' ? undefined : { text: 'row', values: { node } };
      return [phrase, reason, compared, row].filter((item) => item !== undefined);
    });
}

const title = (scene: Scene) => scene.titleValues[0] as { node: NodeId; index: number };

const voteRequest = (scene: Scene) =>
  (scene.received('/request_vote', 'request') ?? scene.received('/pre_vote', 'request'))?.request;
const appendRequest = (scene: Scene) => scene.received('/append_entries', 'request')?.request;

/** True if the server's reply to this event's request says yes or no. A reply that is lost at once is not seen. */
function replies(scene: Scene, field: string, value: boolean): boolean {
  const reply = scene.after.exchanges.find(({ id }) => id === scene.input?.id)?.reply;
  const body = (reply?.body ?? { [field]: value }) as Record<string, unknown>;
  return body[field] === value;
}

const grants = (path: '/request_vote' | '/pre_vote') => (scene: Scene) =>
  scene.received(path, 'request') !== null && replies(scene, 'voteGranted', true);
const refuses =
  (path: '/request_vote' | '/pre_vote') =>
  (scene: Scene, { candidate }: { candidate: NodeId }) =>
    scene.received(path, 'request')?.from === candidate && replies(scene, 'voteGranted', false);

/** The last terms and the lengths of two logs: the candidate's as its request gives them, and then the voter's. */
function logEnds(scene: Scene) {
  const { log } = scene.was(scene.actor);
  const { lastLogIndex = NaN, lastLogTerm = NaN } = voteRequest(scene) ?? {};
  return {
    terms: [lastLogTerm, termIn(log, log.length) ?? 0],
    lengths: [lastLogIndex, log.length],
  } as const;
}

const holds = (sign: string, [a = NaN, b = NaN]: readonly (number | undefined)[]): boolean =>
  ({ '<': a < b, '=': a === b, '>': a > b, '≠': a !== b })[sign] === true;

/** Checks the value that a request's sender gave, and the receiver's own. */
const compares = ({ sent, own }: { sent: number; own: number }, real: readonly unknown[]) =>
  sent === real[0] && own === real[1];
const isFrom = ({ input }: Scene, id: NodeId) => input?.from === id;

function isCandidateBehind(scene: Scene): boolean {
  const { terms, lengths } = logEnds(scene);
  return holds('<', terms) || (holds('=', terms) && holds('<', lengths));
}

const hadVotedFor = ({ was, is }: Scene, node: NodeId, term: number, candidate: NodeId) =>
  was(node).votedFor === candidate && is(node).currentTerm === term;

const requestTerm = ({ input }: Scene): number =>
  input !== null && 'term' in input.request ? input.request.term : NaN;
const ownTerm = (scene: Scene): number => scene.was(scene.actor).currentTerm;

/** The terms of the entry before the new ones: the follower's, and the leader's. */
function previousTerms(scene: Scene) {
  const { prevLogIndex = 0, prevLogTerm } = appendRequest(scene) ?? {};
  return [termIn(scene.was(scene.actor).log, prevLogIndex) ?? undefined, prevLogTerm];
}

function stores(scene: Scene, from: number, to: number): boolean {
  const [was, is] = [scene.was(scene.actor).log, scene.is(scene.actor).log];
  const sent = appendRequest(scene)?.entries.slice(from - to - 1) ?? [];
  return (
    replies(scene, 'success', true) &&
    was !== is &&
    sent.length === to - from + 1 &&
    sent.every((entry, i) => from + i <= is.start || isSameEntry(entry, entryIn(is, from + i)))
  );
}

const learnsCommit = ({ was, is, actor }: Scene, first: number, last: number) =>
  was(actor).commitIndex === first - 1 && is(actor).commitIndex === last;
const winsTerm = ({ is, was }: Scene, { node, term }: { node: NodeId; term: number }) =>
  is(node).leadership !== null &&
  is(node).currentTerm === term &&
  (was(node).leadership === null || was(node).currentTerm < term);

const raisesMatch = (
  { was, is }: Scene,
  { node, followers, index }: { node: NodeId; followers: readonly NodeId[]; index: number },
) =>
  followers.every(
    (id) =>
      (was(node).leadership?.matchIndex[id] ?? 0) < index &&
      is(node).leadership?.matchIndex[id] === index,
  );
const rejectsAt = (scene: Scene, index: number) =>
  replies(scene, 'success', false) && appendRequest(scene)?.prevLogIndex === index;

/** Checks `2 of 3 copies` against the voters of a server. */
function countsCopies(scene: Scene, node: NodeId, values: unknown, ids: readonly NodeId[]) {
  const { count, size, oldCount, oldSize } = values as Record<string, number | undefined>;
  const said = oldCount === undefined ? [count, size] : [oldCount, oldSize, count, size];
  return [...scene.configurations(node), configurationIn(scene.is(node))].some(
    ({ voters }) =>
      voters.flatMap((set) => [set.filter((id) => ids.includes(id)).length, set.length]).join() ===
      said.join(),
  );
}

const copiesIn = (logs: readonly Log[], index: number, own: Log) =>
  logs.filter((log) => isSameEntry(entryIn(log, index), entryIn(own, index))).length;

const holdersOfNamed = (scene: Scene) => {
  const { node, index } = title(scene);
  const entry = entryIn(scene.is(node).log, index);
  return scene.after.servers
    .filter((server) => isSameEntry(entryIn(server.node.log, index), entry))
    .map(({ id }) => id);
};

const isNamedWithheld = (scene: Scene) => {
  const { node, index } = title(scene);
  const { commitIndex, log, currentTerm } = scene.is(node);
  return commitIndex < index && (termIn(log, index) ?? NaN) < currentTerm;
};

const isNamedCommitted = (scene: Scene) => {
  const { node, index } = title(scene);
  return scene.isCommitted(index, termIn(scene.is(node).log, index) ?? 0);
};

/** The entries of the acting server that the event has removed or changed. */
function deletedIndexes(scene: Scene): readonly number[] {
  const [was, is] = [scene.was(scene.actor).log, scene.is(scene.actor).log];
  const indexes = Array.from({ length: was.length - was.start }, (_, i) => was.start + 1 + i);
  return indexes.filter((index) => !isSameEntry(entryIn(was, index), entryIn(is, index)));
}

function firstDeleted(scene: Scene) {
  const [index = 0] = deletedIndexes(scene);
  const { log } = scene.was(scene.actor);
  const copies = (world: Scene['after']) =>
    copiesIn(
      world.servers.map(({ node }) => node.log),
      index,
      log,
    );
  return {
    index,
    had: copies(scene.before),
    left: copies(scene.after),
    wasCommitted: scene.isCommitted(index, termIn(log, index) ?? 0),
  };
}

const leads = (scene: Scene, id: NodeId) => scene.is(id).leadership !== null;
const hasFact = (scene: Scene, kind: string) =>
  scene.after.event.facts.some((f) => f.kind === kind);

function overwrites(scene: Scene): boolean {
  const { index } = firstDeleted(scene);
  const { prevLogIndex = 0, entries = [] } = appendRequest(scene) ?? {};
  const [was, is] = [scene.was(scene.actor).log, scene.is(scene.actor).log];
  const sent = entries[index - prevLogIndex - 1];
  return sent?.term !== termIn(was, index) && isSameEntry(sent, entryIn(is, index));
}

function resolvesConflict(scene: Scene, from: number, to: number): boolean {
  const deleted = deletedIndexes(scene);
  return overwrites(scene) && deleted[0] === from && deleted.at(-1) === to;
}

const countsConfirmed = (scene: Scene, values: { node: NodeId; index: number }) =>
  countsCopies(scene, values.node, values, scene.holders(values.node, values.index));
const countsNamed = (scene: Scene, { node, copies }: { node: NodeId; copies: Phrase }) =>
  countsCopies(scene, node, copies.values, holdersOfNamed(scene));

const holdsRead = ({ is }: Scene, id: NodeId) => (is(id).leadership?.beyond?.reads.length ?? 0) > 0;
const asksFollowers = (scene: Scene, id: NodeId) => scene.sentBy(id, '/append_entries').length > 0;
const servesRead = (scene: Scene, id: NodeId) =>
  hasFact(scene, 'client-answered') ||
  endsAbandonedRead(scene, id) ||
  scene.after.exchanges.some(({ path, phase }) => path === '/request' && phase !== 'served');
const readsAlone = (scene: Scene, { node }: { node: NodeId }) =>
  servesRead(scene, node) && !asksFollowers(scene, node);

const electionClaims = [
  claim(
    'votes-yes',
    (scene, { candidate }) =>
      grants('/request_vote')(scene) &&
      scene.received('/request_vote', 'request')?.from === candidate,
  ),
  claim('vote', grants('/request_vote')),
  claim('would-vote-yes', grants('/pre_vote')),
  claim('would-vote', grants('/pre_vote')),
  claim(
    'votes-no',
    (scene, values) =>
      refuses('/request_vote')(scene, values) || refuses('/pre_vote')(scene, values),
  ),
  claim('no-vote', refuses('/request_vote')),
  claim('would-not-vote', refuses('/pre_vote')),
  claim(
    'not-behind',
    (scene, { candidate }) => isFrom(scene, candidate) && !isCandidateBehind(scene),
  ),
  claim(
    'log-behind',
    (scene, { candidate }) => isFrom(scene, candidate) && isCandidateBehind(scene),
  ),
  claim('log-empty', (scene) => logEnds(scene).lengths[0] === 0 && isCandidateBehind(scene)),
  claim('both-empty', (scene) => logEnds(scene).lengths.every((length) => length === 0)),
  claim(
    'last-terms',
    (scene, values) => compares(values, logEnds(scene).terms) && values.sent !== values.own,
  ),
  claim('lengths', (scene, values) => {
    const { terms, lengths } = logEnds(scene);
    return compares(values, lengths) && (holds('=', terms) || lengths.includes(0));
  }),
  claim('same-end', (scene, { index, term }) => {
    const { terms, lengths } = logEnds(scene);
    return terms.every((one) => one === term) && lengths.every((one) => one === index);
  }),
  claim('term-too-low', (scene) =>
    scene.input?.path === '/pre_vote'
      ? requestTerm(scene) <= ownTerm(scene)
      : requestTerm(scene) < ownTerm(scene),
  ),
  claim(
    'message-term',
    (scene, values) =>
      isFrom(scene, values.sender) && compares(values, [requestTerm(scene), ownTerm(scene)]),
  ),
  claim(
    'asked-earlier',
    (scene, values) =>
      values.requestTerm === requestTerm(scene) && values.currentTerm === ownTerm(scene),
  ),
  claim(
    'election-over',
    (scene, { node }) => scene.was(node).candidacy?.term !== requestTerm(scene),
  ),
  claim('already-voted', ({ was, actor }) => was(actor).votedFor !== null),
  claim('voted-for', (scene, { node, term, votedFor }) => hadVotedFor(scene, node, term, votedFor)),
  claim('voted-for-itself', (scene, { node, term }) => hadVotedFor(scene, node, term, node)),
  claim(
    'has-leader',
    ({ was, actor }) => was(actor).leadership !== null || was(actor).leaderHeardAt !== null,
  ),
  claim(
    'sees-higher-term',
    (scene, { to }) => to === scene.is(scene.actor).currentTerm && to > ownTerm(scene),
  ),
  claim('term-change', (scene, { from }) => from === ownTerm(scene)),
  claim(
    'led-term',
    (scene, { from }) => from === ownTerm(scene) && scene.was(scene.actor).leadership !== null,
  ),
  claim('no-majority-heard', (scene, { node }) => {
    const { heardAt = {} } = scene.was(node).leadership?.beyond ?? {};
    const [shortest] = scene.after.settings.electionTimeout;
    const recent = Object.keys(heardAt).filter(
      (id) => scene.msSince(heardAt[id] ?? 0) < shortest / 2,
    );
    return !isQuorum(configurationIn(scene.was(node)), [node, ...recent]);
  }),
  claim(
    'no-longer-voter',
    ({ is }, { node }) => !configurationIn(is(node)).voters.flat().includes(node),
  ),
  claim('follows', ({ is }, { node, leader }) => is(node).leaderId === leader),
  claim(
    'reply-too-late',
    (scene, { node }) => scene.input?.leg === 'reply' && scene.isUnchanged(node),
  ),
  claim('wins', winsTerm),
  claim(
    'wins-with',
    (scene, { node, term, votes, clusterSize }) =>
      winsTerm(scene, { node, term }) &&
      clusterSize === scene.voterCount(node) &&
      votes <= (scene.was(node).candidacy?.granted.length ?? 0) + 1,
  ),
  claim('hands-over', ({ is }, { node, to }) => is(node).leadership?.beyond?.transfer?.to === to),
];

const logClaims = [
  claim('stored', (scene, { to }) => stores(scene, to, to)),
  claim('stored-several', (scene, { from, to }) => from < to && stores(scene, from, to)),
  claim(
    'accepts-heartbeat',
    (scene, { leader }) =>
      isFrom(scene, leader) &&
      appendRequest(scene)?.entries.length === 0 &&
      replies(scene, 'success', true),
  ),
  claim('resets-timer', ({ is, now }, { node }) => {
    const { deadline = NaN, duration = NaN } = is(node).electionTimer ?? {};
    return Math.abs(deadline - duration - now) < 1;
  }),
  claim('notes-copy', (scene, values) => {
    const { prevLogIndex = NaN, entries = [] } =
      scene.received('/append_entries', 'reply')?.request ?? {};
    return raisesMatch(scene, values) && prevLogIndex + entries.length === values.index;
  }),
  claim('assumes-copy', raisesMatch),
  claim('counted-copies', (scene, { node, index, count }) => {
    const voters = configurationIn(scene.is(node)).voters.flat();
    return scene.holders(node, index).filter((id) => voters.includes(id)).length === count;
  }),
  claim(
    'entry-matches',
    (scene, { prevLogIndex, term }) =>
      appendRequest(scene)?.prevLogIndex === prevLogIndex &&
      previousTerms(scene).every((one) => one === term),
  ),
  claim(
    'entry-terms',
    (scene, values) =>
      isFrom(scene, values.leader) && compares(values, previousTerms(scene).toReversed()),
  ),
  claim(
    'rejects-old-term',
    (scene) => replies(scene, 'success', false) && requestTerm(scene) < ownTerm(scene),
  ),
  claim(
    'entry-missing',
    (scene, { node, prevLogIndex }) =>
      rejectsAt(scene, prevLogIndex) && scene.was(node).log.length < prevLogIndex,
  ),
  claim(
    'entry-differs',
    (scene, { prevLogIndex }) => rejectsAt(scene, prevLogIndex) && holds('≠', previousTerms(scene)),
  ),
  claim('has-them-already', (scene) => {
    const { prevLogIndex = 0, entries = [] } = appendRequest(scene) ?? {};
    const { log } = scene.is(scene.titleNode);
    const has = (index: number, term: number) => index <= log.start || termIn(log, index) === term;
    return entries.length > 0 && entries.every(({ term }, i) => has(prevLogIndex + 1 + i, term));
  }),
  claim(
    'retries',
    ({ is }, { node, follower, nextIndex }) =>
      is(node).leadership?.nextIndex[follower] === nextIndex,
  ),
  claim(
    'to-follower',
    (scene, { followers }) =>
      scene.input?.to === followers.join() &&
      scene.received('/append_entries', 'reply')?.reply.success === false,
  ),
  claim('deleted', (scene) => deletedIndexes(scene).length > 0 && !overwrites(scene)),
  claim('overwritten', (scene, { from }) => resolvesConflict(scene, from, from)),
  claim(
    'committed-overwritten',
    (scene, { from }) => resolvesConflict(scene, from, from) && firstDeleted(scene).wasCommitted,
  ),
  claim('tail-deleted', (scene, { from, to }) => from < to && resolvesConflict(scene, from, to)),
  claim(
    'committed-tail-deleted',
    (scene, { from, to }) =>
      from < to && resolvesConflict(scene, from, to) && firstDeleted(scene).wasCommitted,
  ),
  claim('copies-left', (scene, { from, had, left }) => {
    const deleted = firstDeleted(scene);
    return deleted.index === from && deleted.had === had && deleted.left === left;
  }),
  claim(
    'committed',
    (scene, values) =>
      scene.is(values.node).commitIndex >= values.index && countsConfirmed(scene, values),
  ),
  claim(
    'committed-by-both',
    (scene, { node, index }) =>
      scene.is(node).commitIndex >= index &&
      scene
        .configurations(node)
        .some((one) => one.voters.length === 2 && isQuorum(one, scene.holders(node, index))),
  ),
  claim('confirmed', countsConfirmed),
  claim('confirmed-in-both', countsConfirmed),
  claim(
    'current-term',
    ({ is, actor }, { index }) => termIn(is(actor).log, index) === is(actor).currentTerm,
  ),
  claim(
    'other-term',
    ({ is, actor }, { index, term, currentTerm }) =>
      termIn(is(actor).log, index) === term &&
      is(actor).currentTerm === currentTerm &&
      term !== currentTerm,
  ),
  claim('may-not-commit', (scene) => isNamedWithheld(scene) && !isNamedCommitted(scene)),
  claim('commit-not-known', (scene) => isNamedWithheld(scene) && isNamedCommitted(scene)),
  claim('entry-copies', countsNamed),
  claim('is-committed', (scene, values) => countsNamed(scene, values) && isNamedCommitted(scene)),
  claim('not-committed', (scene, values) => countsNamed(scene, values) && !isNamedCommitted(scene)),
  claim('learns-commit', (scene, { to }) => learnsCommit(scene, to, to)),
  claim('learns-commits', (scene, { first, to }) => learnsCommit(scene, first, to)),
  claim('committed-unnoticed', (scene) => {
    const { node, index } = title(scene);
    return (
      isNamedCommitted(scene) && !scene.isMarked(index, termIn(scene.is(node).log, index) ?? 0)
    );
  }),
  claim('needs-copies', (scene, { needed }) => {
    const configuration = configurationIn(scene.is(scene.titleNode));
    return (
      !isNamedCommitted(scene) && needed === majorityOf(configuration.voters.at(-1)?.length ?? 0)
    );
  }),
  claim(
    'leader-lacks',
    (scene, { leader }) => leads(scene, leader) && !holdersOfNamed(scene).includes(leader),
  ),
  claim('takes-snapshot', ({ was, is }, { node }) => is(node).log.start > was(node).log.start),
  claim('sends-snapshot', (scene, { node, follower }) =>
    scene.sentBy(node, '/install_snapshot').some(({ to }) => to === follower),
  ),
  claim(
    'installs-snapshot',
    (scene, { node }) =>
      scene.received('/install_snapshot', 'request')?.to === node &&
      scene.is(node).log !== scene.was(node).log,
  ),
  claim(
    'snapshot-covers',
    ({ is }, { node, lastIncludedIndex }) => is(node).log.start === lastIncludedIndex,
  ),
  claim('entry-compacted', ({ is }, { node, nextIndex }) => nextIndex <= is(node).log.start),
  claim(
    'new-members',
    ({ is }, { node, index }) => entryIn(is(node).log, index)?.configuration?.voters.length === 1,
  ),
  claim(
    'joint-members',
    ({ is }, { node, index }) => entryIn(is(node).log, index)?.configuration?.voters.length === 2,
  ),
];

const clientClaims = [
  claim('forwards', (scene, { node, leader }) =>
    scene.sentBy(node, '/request').some(({ to }) => to === leader),
  ),
  claim('knows-no-leader', ({ is }, { node }) => is(node).leaderId === null),
  claim(
    'skips-entry',
    ({ was, is }, { node, index }) =>
      was(node).lastApplied < index && index <= is(node).lastApplied,
  ),
  claim('number-used', ({ is }, { node, index, client, sequence }) => {
    const { log } = is(node);
    const isAsLate = ({ session }: Entry) =>
      session?.client === client && session.sequence >= sequence;
    return log.start > 0 || log.slice(1, index - 1).some(isAsLate);
  }),
  claim(
    'no-commit-in-term',
    ({ is }, { node, term }) => termIn(is(node).log, is(node).commitIndex) !== term,
  ),
  claim(
    'read-awaits-majority',
    (scene, { node }) => holdsRead(scene, node) && asksFollowers(scene, node),
  ),
  claim('read-awaits-commit', (scene, { node }) => holdsRead(scene, node)),
  claim(
    'reads-confirmed',
    (scene, { node, heard, clusterSize }) =>
      servesRead(scene, node) &&
      clusterSize === scene.voterCount(node) &&
      heard <= 1 + Object.keys(scene.is(node).leadership?.beyond?.heardAt ?? {}).length,
  ),
  claim(
    'reads-by-lease',
    (scene, values) => leads(scene, values.node) && readsAlone(scene, values),
  ),
  claim('reads-locally', readsAlone),
];

export const verdictClaims: readonly Claim[] = [
  // A verdict has no subject, so its row must be that of the server that acted.
  claim(
    'row',
    // The end of random faults restarts several servers at once.
    (scene, { node }) =>
      scene.command('weather') ? scene.was(node) !== scene.is(node) : node === scene.actor,
  ),
  claim('follows-edit', ({ before }) => Object.keys(before.edits).length > 0),
  claim(
    'marks-it-committed',
    ({ was, is }, { node, to }) => was(node).commitIndex < to && to <= is(node).commitIndex,
  ),
  // The end of random faults restarts several servers in one event.
  claim('has-bug', ({ before, after, actor }, { bug }) =>
    before.servers.some(
      ({ id, status }, i) =>
        (id === actor || status !== after.servers[i]?.status) &&
        before.oddities.mistakes[id] === bug.text,
    ),
  ),
  ...electionClaims,
  ...logClaims,
  ...clientClaims,
];
