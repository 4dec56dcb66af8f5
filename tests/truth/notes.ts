import type { Entry, Log } from '../../src/core/raft/log.js';
import type { NodeId } from '../../src/core/raft/node.js';
import { noteOf, type NotePhrase } from '../../src/i18n/describe/notes.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import { commandInSentence } from '../../src/i18n/short-command-formats.js';
import { beatOf } from '../../src/teaching/marks/beat.js';
import { markEntry } from '../../src/teaching/marks/mark-entry.js';
import { markEvent } from '../../src/teaching/marks/mark-event.js';
import type { Claim } from './claims.js';
import { timerRan } from './events/elections.js';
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

const claim = createPhraseClaimer<NotePhrase>();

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

/** The event's note, and that of a stop about one server's last entry. The servers take turns. */
export function notesOf({ before, after, moment }: Scene): readonly (readonly Phrase[])[] {
  if (moment === null) return [];
  const server = after.servers[after.events % after.servers.length];
  const events = [
    markEvent(before, moment),
    server && markEntry(moment, server.id, server.node.log.length),
  ];
  return events.flatMap((event) => {
    const note = event && noteOf(beatOf(event, [], after));
    return note ? [note.phrases] : [];
  });
}

const title = (scene: Scene) =>
  scene.titleValues[0] as { node: NodeId; index: number; candidate: NodeId };

const voteRequest = (scene: Scene) =>
  (scene.received('/request_vote', 'request') ?? scene.received('/pre_vote', 'request'))?.request;
const appendRequest = (scene: Scene) => scene.received('/append_entries', 'request')?.request;

/** True if the server's reply to this event's request says yes or no. A reply that is lost at once is not seen. */
function replies(scene: Scene, field: string, value: boolean): boolean {
  const reply = scene.after.exchanges.find(({ id }) => id === scene.input?.id)?.reply;
  const body = (reply?.body ?? { [field]: value }) as Record<string, unknown>;
  return body[field] === value;
}

const answersVote =
  (path: '/request_vote' | '/pre_vote', isGranted: boolean) =>
  (scene: Scene, { node, candidate }: { node: NodeId; candidate: NodeId }) => {
    const message = scene.received(path, 'request');
    return (
      message?.to === node && message.from === candidate && replies(scene, 'voteGranted', isGranted)
    );
  };

/** The last index and term of the voter's log, or of the candidate's as its request gives them. */
function logEnd(scene: Scene, id: NodeId) {
  const { log } = scene.was(id);
  const request = voteRequest(scene);
  return id === title(scene).candidate
    ? { index: request?.lastLogIndex, term: request?.lastLogTerm }
    : { index: log.length, term: termIn(log, log.length) ?? 0 };
}

const bothEnds = (scene: Scene, { ahead, behind }: { ahead: NodeId; behind: NodeId }) =>
  [logEnd(scene, ahead), logEnd(scene, behind)] as const;

function messageTerm({ input }: Scene): unknown {
  if (input === null) return undefined;
  return 'term' in input.request ? input.request.term : undefined;
}

const rangeOf = ({ values }: Phrase) => values as { first: number; last: number };

/** Checks `2 of 3 copies` against the voters of a server. */
function countsCopies(scene: Scene, node: NodeId, { values }: Phrase, ids: readonly NodeId[]) {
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
    command: entryIn(log, index)?.command ?? '',
    had: copies(scene.before),
    left: copies(scene.after),
    wasCommitted: scene.isCommitted(index, termIn(log, index) ?? 0),
  };
}

const leads = (scene: Scene, id: NodeId) => scene.is(id).leadership !== null;
const hasFact = (scene: Scene, kind: string) =>
  scene.after.event.facts.some((f) => f.kind === kind);

const electionClaims = [
  claim(
    'asks-for-votes',
    ({ is }, { node, term }) => is(node).candidacy?.term === term && is(node).currentTerm === term,
  ),
  claim(
    'asks-first',
    ({ is, was }, { node }) =>
      is(node).candidacy !== null && is(node).currentTerm === was(node).currentTerm,
  ),
  claim('timer-ran-out', (scene, { ms }) => Math.abs(timerRan(scene, scene.subject) - ms) <= 0.5),
  claim('timer-forced', (scene) => scene.command('time-out') !== null),
  claim(
    'got-no-majority',
    ({ was }, { node, before }) => was(node).candidacy !== null && was(node).currentTerm === before,
  ),
  claim('leader-asked', (scene) => scene.received('/timeout_now', 'request') !== null),
  claim(
    'pre-vote-won',
    (scene) => scene.received('/pre_vote', 'reply')?.reply.voteGranted === true,
  ),
  claim('vote-for', answersVote('/request_vote', true)),
  claim('no-vote-for', answersVote('/request_vote', false)),
  claim('would-vote-for', answersVote('/pre_vote', true)),
  claim('would-not-vote-for', answersVote('/pre_vote', false)),
  claim(
    'vote-free',
    ({ was }, { node, term }) => was(node).currentTerm < term || was(node).votedFor === null,
  ),
  claim('term-is-reached', ({ is }, { node, term }) => is(node).currentTerm === term),
  claim(
    'vote-used',
    ({ is }, { node, term, votedFor }) =>
      is(node).votedFor === votedFor && is(node).currentTerm === term,
  ),
  claim(
    'has-leader',
    ({ was }, { node }) => was(node).leadership !== null || was(node).leaderHeardAt !== null,
  ),
  claim('both-empty', (scene, names) => bothEnds(scene, names).every(({ index }) => index === 0)),
  claim('logs-end-alike', (scene, names) => {
    const [a, b] = bothEnds(scene, names);
    return a.index === b.index && a.term === b.term;
  }),
  claim('one-empty', (scene, names) => {
    const [a, b] = bothEnds(scene, names);
    return a.index !== 0 && b.index === 0;
  }),
  claim('log-longer', (scene, values) => {
    const [a, b] = bothEnds(scene, values);
    const { high, low } = values;
    return a.term === b.term && a.index === high && b.index === low && high > low;
  }),
  claim('last-term-newer', (scene, values) => {
    const [a, b] = bothEnds(scene, values);
    return a.term === values.high && b.term === values.low && values.high > values.low;
  }),
  claim(
    'term-is-old',
    (scene, { term, currentTerm }) =>
      messageTerm(scene) === term &&
      scene.is(scene.actor).currentTerm === currentTerm &&
      term < currentTerm,
  ),
  claim('split-vote', (scene) => {
    const { currentTerm } = scene.is(scene.actor);
    return (
      scene.after.servers.filter(({ id }) =>
        scene.after.servers.some(
          (voter) => scene.history.timesAsked(id, voter.id, currentTerm) > 0,
        ),
      ).length > 1
    );
  }),
  claim('nobody-can-win', ({ after: { servers } }, { term }) => {
    const canVoteFor = (candidate: NodeId) =>
      servers
        .filter(({ status }) => status !== 'down')
        .filter(({ node }) => node.currentTerm < term || (node.votedFor ?? candidate) === candidate)
        .map(({ id }) => id);
    return servers
      .filter(({ node }) => node.candidacy?.term === term)
      .every(({ id, node }) => !isQuorum(configurationIn(node), canVoteFor(id)));
  }),
  claim(
    'steps-down',
    ({ was, is }, { node }) =>
      (was(node).leadership ?? was(node).candidacy) !== null && is(node).leadership === null,
  ),
  claim(
    'term-is-higher',
    ({ was, is }, { node, from, to }) =>
      was(node).currentTerm === from && is(node).currentTerm === to && to > from,
  ),
  claim('no-majority-heard', (scene, { node }) => {
    const { heardAt = {} } = scene.was(node).leadership?.beyond ?? {};
    const [shortest] = scene.after.settings.electionTimeout;
    const recent = Object.keys(heardAt).filter(
      (id) => scene.now - (heardAt[id] ?? 0) < shortest / 2,
    );
    return !isQuorum(configurationIn(scene.was(node)), [node, ...recent]);
  }),
  claim(
    'no-longer-voter',
    ({ is }, { node }) => !configurationIn(is(node)).voters.flat().includes(node),
  ),
  claim('follows', ({ is }, { node, leader }) => is(node).leaderId === leader),
  claim('has-won', ({ history }, { leader, term }) => history.leadersOf(term).includes(leader)),
  claim(
    'reply-too-late',
    (scene, { node }) => scene.input?.leg === 'reply' && scene.isUnchanged(node),
  ),
  claim('hands-over', ({ is }, { node, to }) => is(node).leadership?.beyond?.transfer?.to === to),
];

const logClaims = [
  claim('sends-heartbeats', (scene, { node }) => scene.sentBy(node, '/append_entries').length > 0),
  claim('heartbeat-due', (scene) => leads(scene, scene.subject)),
  claim(
    'hears-leader',
    (scene, { node, leader }) =>
      scene.is(node).leaderId === leader && appendRequest(scene) !== undefined,
  ),
  claim(
    'timer-reset',
    (scene, { node }) => scene.is(node).electionTimer !== scene.was(node).electionTimer,
  ),
  claim(
    'leader-stores',
    ({ is }, { node, index, command }) =>
      commandInSentence(is(node).log.at(index).command) === command,
  ),
  claim('keeps-log', ({ was, is }, { node }) => was(node).log === is(node).log),
  claim('has-them-already', (scene) => {
    const { prevLogIndex = 0, entries = [] } = appendRequest(scene) ?? {};
    const { log } = scene.is(scene.subject);
    const has = (index: number, term: number) => index <= log.start || termIn(log, index) === term;
    return entries.length > 0 && entries.every(({ term }, i) => has(prevLogIndex + 1 + i, term));
  }),
  claim('only-copy', (scene) => holdersOfNamed(scene).length === 1),
  claim('stores', (scene, { node, entries }) => {
    const { first, last } = rangeOf(entries);
    const { log } = scene.is(node);
    return scene.was(node).log !== log && log.has(first) && log.has(last);
  }),
  claim('entry-matches', (scene, { node, prevLogIndex, prevLogTerm }) => {
    const request = appendRequest(scene);
    return (
      request?.prevLogIndex === prevLogIndex &&
      request.prevLogTerm === prevLogTerm &&
      termIn(scene.was(node).log, prevLogIndex) === prevLogTerm
    );
  }),
  claim('sent-by', (scene, { leader }) => appendRequest(scene)?.leaderId === leader),
  claim(
    'rejects',
    (scene, { leader }) =>
      appendRequest(scene)?.leaderId === leader && replies(scene, 'success', false),
  ),
  claim(
    'no-match',
    (scene, { node, prevLogIndex }) =>
      appendRequest(scene)?.prevLogIndex === prevLogIndex &&
      termIn(scene.was(node).log, prevLogIndex) !== appendRequest(scene)?.prevLogTerm,
  ),
  claim('entry-missing', ({ was }, { node, prevLogIndex }) => was(node).log.length < prevLogIndex),
  claim(
    'terms-differ',
    (scene, { node, prevLogIndex, ownTerm, prevLogTerm }) =>
      termIn(scene.was(node).log, prevLogIndex) === ownTerm &&
      appendRequest(scene)?.prevLogTerm === prevLogTerm,
  ),
  claim(
    'goes-back',
    ({ is }, { node, follower, nextIndex }) =>
      is(node).leadership?.nextIndex[follower] === nextIndex,
  ),
  claim('was-rejected', (scene, { follower, index }) => {
    const message = scene.received('/append_entries', 'reply');
    return (
      message?.to === follower && !message.reply.success && message.request.prevLogIndex === index
    );
  }),
  claim('overwritten', (scene, { index }) => {
    const { prevLogIndex = 0, entries = [] } = appendRequest(scene) ?? {};
    const [was, is] = [scene.was(scene.actor).log, scene.is(scene.actor).log];
    const sent = entries[index - prevLogIndex - 1];
    return sent?.term !== termIn(was, index) && isSameEntry(sent, entryIn(is, index));
  }),
  claim('later-deleted', (scene, { count }) => deletedIndexes(scene).length === count + 1),
  claim('not-confirmed', (scene, { nodes }) => {
    const { node, index } = title(scene);
    return nodes.every(
      (id) => holdersOfNamed(scene).includes(id) && scene.matchOf(node, id) < index,
    );
  }),
  claim('deleted', (scene, { count }) => deletedIndexes(scene).length === count),
  claim('copies-left', (scene, { command, had, left, size }) => {
    const deleted = firstDeleted(scene);
    return (
      commandInSentence(deleted.command) === command &&
      deleted.had === had &&
      deleted.left === left &&
      size === scene.after.servers.length
    );
  }),
  claim('was-not-committed', (scene) => !firstDeleted(scene).wasCommitted),
  claim('majority-not-committed', (scene) => {
    const { index, wasCommitted } = firstDeleted(scene);
    const own = scene.was(scene.actor);
    const holders = scene.before.servers.filter(({ node }) =>
      isSameEntry(entryIn(node.log, index), entryIn(own.log, index)),
    );
    return (
      !wasCommitted &&
      isQuorum(
        configurationIn(own),
        holders.map(({ id }) => id),
      )
    );
  }),
  claim('was-committed', (scene) => firstDeleted(scene).wasCommitted),
  claim(
    'committed',
    (scene, { node, index, copies }) =>
      scene.is(node).commitIndex >= index &&
      countsCopies(scene, node, copies, scene.holders(node, index)),
  ),
  claim('majority-in-own-term', (scene, { index, term }) => {
    const { node } = title(scene);
    const isMajority = scene
      .configurations(node)
      .some((one) => isQuorum(one, scene.holders(node, index)));
    return (
      isMajority &&
      scene.is(node).currentTerm === term &&
      termIn(scene.is(node).log, index) === term
    );
  }),
  claim('not-own-term', (scene, { index, term }) => {
    const { currentTerm, log } = scene.is(scene.subject);
    return currentTerm === term && termIn(log, index) !== term;
  }),
  claim('commits-earlier', (scene, { earlier }) => {
    const { first, last } = rangeOf(earlier);
    return (
      scene.was(scene.subject).commitIndex < first && last < scene.is(scene.subject).commitIndex
    );
  }),
  claim(
    'may-not-commit',
    (scene, { node, index, copies }) =>
      scene.is(node).commitIndex < index &&
      countsCopies(scene, node, copies, scene.holders(node, index)),
  ),
  claim(
    'from-earlier-term',
    (scene, { node, index, term, currentTerm }) =>
      termIn(scene.is(node).log, index) === term &&
      leads(scene, node) &&
      scene.is(node).currentTerm === currentTerm,
  ),
  claim('learns-commit', ({ was, is }, { node }) => is(node).commitIndex > was(node).commitIndex),
  claim('leader-says', (scene, { leader, index }) => {
    const request = appendRequest(scene);
    return request?.leaderId === leader && request.leaderCommit >= index;
  }),
  claim(
    'entry-copies',
    (scene, { node, index, command, copies }) =>
      commandInSentence(scene.is(node).log.at(index).command) === command &&
      countsCopies(scene, node, copies, holdersOfNamed(scene)),
  ),
  claim('is-committed', isNamedCommitted),
  claim('committed-unnoticed', (scene) => {
    const { node, index } = title(scene);
    return (
      isNamedCommitted(scene) && !scene.isMarked(index, termIn(scene.is(node).log, index) ?? 0)
    );
  }),
  claim('needs-copies', (scene, { needed }) => {
    const configuration = configurationIn(scene.is(scene.subject));
    return (
      !isNamedCommitted(scene) && needed === majorityOf(configuration.voters.at(-1)?.length ?? 0)
    );
  }),
  claim('not-counted', (scene) => !isNamedCommitted(scene)),
  claim(
    'leader-lacks',
    (scene, { leader }) => leads(scene, leader) && !holdersOfNamed(scene).includes(leader),
  ),
];

const capabilityClaims = [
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
    ({ is }, { node, index }) => entryIn(is(node).log, index)?.configuration !== undefined,
  ),
  claim(
    'counts-once-stored',
    (scene) => scene.is(scene.subject).log.configured?.index !== undefined,
  ),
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
  claim('read-waits', ({ is }, { node }) => (is(node).leadership?.beyond?.reads.length ?? 0) > 0),
  claim(
    'must-confirm-leadership',
    (scene) => scene.sentBy(scene.subject, '/append_entries').length > 0,
  ),
  claim(
    'no-commit-in-term',
    ({ is }, { node, term }) => termIn(is(node).log, is(node).commitIndex) !== term,
  ),
  claim(
    'serves-read',
    (scene, { node }) =>
      hasFact(scene, 'client-answered') ||
      endsAbandonedRead(scene, node) ||
      scene.after.exchanges.some(({ path, phase }) => path === '/request' && phase !== 'served'),
  ),
  claim(
    'still-follow',
    (scene, { node, heard, clusterSize }) =>
      clusterSize === scene.voterCount(node) &&
      heard <= 1 + Object.keys(scene.is(node).leadership?.beyond?.heardAt ?? {}).length,
  ),
  claim('asks-nobody', (scene) => scene.sentBy(scene.subject, '/append_entries').length === 0),
];

const hasStatus =
  (status: string) =>
  (scene: Scene, { nodes }: { nodes: readonly NodeId[] }) =>
    nodes.every(
      (id) => scene.processIs(id).status === status && scene.processWas(id).status !== status,
    );

const processClaims = [
  claim('crashed', hasStatus('down')),
  claim('heartbeats-stop', ({ was }, { node }) => was(node).leadership !== null),
  claim('logs-stay', ({ was, is }, { nodes }) =>
    nodes.every((id) => is(id).log.length === was(id).log.length),
  ),
  claim('restarted', hasStatus('up')),
  claim(
    'read-from-disk',
    ({ is }, { node, term, entries }) =>
      (is(node).leadership ?? is(node).candidacy) === null &&
      is(node).currentTerm === term &&
      is(node).log.length === entries,
  ),
  claim('wiped', (scene, { node }) => scene.command('wipe')?.node === node),
  claim(
    'all-gone',
    ({ is }, { node }) =>
      is(node).log.length === 0 && is(node).currentTerm === 0 && is(node).votedFor === null,
  ),
  claim('frozen', (scene, { node }) => scene.processWas(node).status === 'up'),
  claim('messages-wait', (scene, { node }) => scene.processIs(node).status === 'paused'),
  claim('clock-rate', ({ after }, { node, rate }) => (after.oddities.clocks[node] ?? 1) === rate),
  claim(
    'lost-message',
    ({ exchange, input }, { from, to }) =>
      input === null && [exchange?.from, exchange?.to].every((id) => id === from || id === to),
  ),
  claim('forwards', (scene, { node, leader }) =>
    scene.sentBy(node, '/request').some(({ to }) => to === leader),
  ),
  claim('not-leader', (scene, { node }) => !leads(scene, node)),
  claim('values-may-be-old', (scene, { node }) => !leads(scene, node)),
  claim('cannot-serve', (scene) => scene.isUnchanged(scene.subject)),
  claim('knows-no-leader', ({ is }, { node }) => is(node).leaderId === null),
  claim(
    'departs-from-raft',
    ({ before: { edits, oddities, preset } }) =>
      preset !== 'figure-2' || Object.keys({ ...edits, ...oddities.mistakes }).length > 0,
  ),
];

export const noteClaims: readonly Claim[] = [
  ...electionClaims,
  ...logClaims,
  ...capabilityClaims,
  ...processClaims,
];
