import type {
  SafetyArgumentPhrase,
  ProofStepPhrase,
} from '../../src/i18n/describe/violation-proof.js';
import type { Log, RaftNode } from '../../src/core/raft/node.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import { endedCalls } from './client-calls.js';
import type { Claim } from './claims.js';
import { hasLost } from './events/processes.js';
import { logsAgree, entryIn, isSameEntry, majorityOf, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

/** The votes counted for a new leader: its own, earlier ones, and the last one. */
const countedVoters = ({ was, input }: Scene, leader: string): readonly string[] => {
  const before = was(leader).candidacy?.granted ?? [leader];
  return input?.leg === 'reply' ? [...before, input.to] : before;
};

const hasWon = ({ was, is }: Scene, leader: string, term: number) =>
  was(leader).leadership === null &&
  is(leader).leadership !== null &&
  is(leader).currentTerm === term;

/** True if an event makes the election timer of `node` expire early, while `leader` leads its term and has heard from it. */
function forcesTimeoutUnder(
  before: World,
  { event, time }: World,
  node: string,
  leader: string,
): boolean {
  const [follower, { currentTerm, leadership }] = [nodeIn(before, node), nodeIn(before, leader)];
  const command = event.kind === 'command' ? event.command : null;
  if (command?.do !== 'time-out' && command?.do !== 'set-timer') return false;
  if (command.node !== node || follower.electionTimer === null) return false;
  const { deadline, duration } = follower.electionTimer;
  const shortest = before.settings.electionTimeout[0] / (before.oddities.clocks[node] ?? 1);
  const isEarly =
    command.do === 'time-out'
      ? time < deadline
      : time + command.ms < deadline - duration + shortest;
  return (
    isEarly &&
    follower.currentTerm === currentTerm &&
    leadership?.beyond?.heardAt[node] !== undefined
  );
}

const nodeIn = (world: World, id: string): RaftNode => findServer(world, id)!.node;

/** True if each node was timed out early under `leader`, and then voted for the leader of a later term. */
function electedAfterForcedTimeouts(
  { history, is, after }: Scene,
  nodes: readonly string[],
  leader: string,
  by?: 'you',
): boolean {
  const lastTerm = Math.max(...after.servers.map(({ node }) => node.currentTerm));
  const laterTerms = Array.from(
    { length: lastTerm - is(leader).currentTerm },
    (_, i) => lastTerm - i,
  );
  return nodes.every(
    (node) =>
      history.changes.commands.some(
        ({ before, after: forced }) =>
          forcesTimeoutUnder(before, forced, node, leader) &&
          (by === undefined || ('by' in forced.event && forced.event.by === by)),
      ) &&
      laterTerms.some((term) =>
        history.leadersOf(term).some((winner) => history.votesOf(node, term).includes(winner)),
      ),
  );
}

const claim = createPhraseClaimer<ProofStepPhrase>();

/** Claims about the events that led to a violation. */
export const proofStepClaims: readonly Claim[] = [
  claim('gets-bug', ({ after }, { node }) => after.oddities.mistakes[node] !== undefined),
  claim('all-get-bug', ({ after }) =>
    after.servers.every(({ id }) => after.oddities.mistakes[id] !== undefined),
  ),
  claim(
    'votes',
    ({ is, history }, { node: voter, candidate, term }) =>
      is(voter).currentTerm === term &&
      is(voter).votedFor === candidate &&
      history.votesOf(voter, term).length === 0,
  ),
  claim(
    'votes-again',
    ({ is, history }, { node: voter, term, candidate }) =>
      is(voter).currentTerm === term &&
      is(voter).votedFor === candidate &&
      history.votesOf(voter, term).some((other) => other !== candidate),
  ),
  claim(
    'wins',
    (scene, { node: leader, votes, nodes: size, term }) =>
      hasWon(scene, leader, term) &&
      size === scene.after.servers.length &&
      new Set(countedVoters(scene, leader)).size === votes,
  ),
  claim(
    'counts-too-many',
    (scene, { node: leader, votes, voters, term }) =>
      hasWon(scene, leader, term) &&
      countedVoters(scene, leader).length === votes &&
      new Set(countedVoters(scene, leader)).size === voters,
  ),
  claim(
    'restarts-with-snapshot',
    ({ is }, { node, term, snapshot }) =>
      is(node).currentTerm === term && is(node).log.start === snapshot,
  ),
  claim(
    'compacts',
    ({ was, is }, { node, index }) => was(node).log.has(index) && is(node).log.start === index,
  ),
  ...(['answers', 'answers-nothing'] as const).map((text) =>
    claim(text, (scene, { node, command }) =>
      endedCalls(scene).some((call) => call.node === node && call.command === command),
    ),
  ),
  ...(['you-forced-timeout', 'forced-timeout'] as const).map((text) =>
    claim(
      text,
      ({ before, after, isByUser }, { node, leader }) =>
        forcesTimeoutUnder(before, after, node, leader) &&
        isByUser === (text === 'you-forced-timeout'),
    ),
  ),
  claim(
    'shortened-timeout',
    (scene, { node, leader }) =>
      scene.command('set-timer') !== null &&
      forcesTimeoutUnder(scene.before, scene.after, node, leader),
  ),
  claim('crashes', ({ processIs }, { node }) => processIs(node).status === 'down'),
  claim('is-lost', (scene, { loses }) => hasLost(scene, scene.titleNode, loses)),
  claim(
    'restarts',
    ({ is }, { node, term, votedFor, entries }) =>
      is(node).currentTerm === term &&
      (is(node).votedFor ?? 'null') === votedFor &&
      is(node).log.length === entries,
  ),
  claim(
    'stores',
    ({ was, is }, { node, entry, index }) =>
      entryIn(was(node).log, index) === undefined &&
      isSameEntry(entryIn(is(node).log, index), entry),
  ),
  claim(
    'replaces',
    ({ was, is }, { node, entry, instead, index }) =>
      isSameEntry(entryIn(was(node).log, index), instead) &&
      isSameEntry(entryIn(is(node).log, index), entry),
  ),
  claim(
    'keeps',
    ({ was, is }, { node, entry, index }) =>
      [was(node), is(node)].every(({ log }) => isSameEntry(entryIn(log, index), entry)) &&
      !isSameEntry(entryIn(was(node).log, index - 1), entryIn(is(node).log, index - 1)),
  ),
  claim(
    'deletes',
    ({ was, is }, { node, entry, index }) =>
      isSameEntry(entryIn(was(node).log, index), entry) &&
      entryIn(is(node).log, index) === undefined,
  ),
  claim('commits', ({ was, is, after }, { node, entry: committed, copies, nodes: size }) => {
    const { log, commitIndex } = is(node);
    return log.slice(was(node).commitIndex + 1, commitIndex).some((entry, i) => {
      const index = was(node).commitIndex + 1 + i;
      const holders = after.servers.filter(
        (one) => index <= one.node.log.start || isSameEntry(entryIn(one.node.log, index), entry),
      );
      return (
        isSameEntry(entry, committed) && holders.length === copies && size === after.servers.length
      );
    });
  }),
  claim(
    'applies-nothing',
    ({ is }, { node, index }) =>
      is(node).lastApplied >= index && entryIn(is(node).log, index) === undefined,
  ),
  claim(
    'applies',
    ({ was, is }, { node, entry, index }) =>
      was(node).lastApplied < index &&
      is(node).lastApplied >= index &&
      isSameEntry(entryIn(is(node).log, index), entry),
  ),
];

const hasCommittedAny = ({ history }: Scene, node: string) => history.committedBy(node).length > 0;

/** True if two logs have the same term at an index but differ before it. */
const violatesLogMatching = (a: Log, b: Log) =>
  a
    .slice(1, a.length)
    .some(
      ({ term }, i) =>
        term === termIn(b, a.start + i + 1) &&
        (!logsAgree(a, b, 1, a.start + i + 1) || termIn(a, a.start + i) !== termIn(b, a.start + i)),
    );

const claimViolation = createPhraseClaimer<HeadlinePhrase>();
const claimArgument = createPhraseClaimer<SafetyArgumentPhrase>();

/** Sentences about the property that this event violates, and about the reason. */
export const violationClaims: readonly Claim[] = [
  claimViolation('two-leaders', ({ history, is }, { a, b, term }) =>
    [a, b].every(
      (node) =>
        history.leadersOf(term).includes(node) ||
        (is(node).leadership !== null && is(node).currentTerm === term),
    ),
  ),
  claimViolation(
    'rewrote-log',
    ({ was, is }, { a: node }) =>
      was(node).leadership !== null &&
      is(node).leadership !== null &&
      !logsAgree(was(node).log, is(node).log, 1, was(node).log.length),
  ),
  claimViolation('logs-differ', ({ is }, { a, b }) => violatesLogMatching(is(a).log, is(b).log)),
  claimViolation('entry-differs-from-earlier', ({ history, is }, { a, b, index, term }) =>
    history.logsOf(a).some((log) => {
      const [earlier, own] = [entryIn(log, index), entryIn(is(b).log, index)];
      return earlier?.term === term && own?.term === term && !isSameEntry(earlier, own);
    }),
  ),
  claimViolation(
    'previous-differs-from-earlier',
    ({ history, is }, { a, b, index, earlierTerm, previousTerm }) =>
      earlierTerm !== previousTerm &&
      termIn(is(b).log, index - 1) === previousTerm &&
      history
        .logsOf(a)
        .some(
          (log) =>
            isSameEntry(entryIn(log, index), is(b).log.at(index)) &&
            termIn(log, index - 1) === earlierTerm,
        ),
  ),
  claimViolation(
    'leads-without',
    ({ history, is, was }, { a: other, b: leader }) =>
      is(leader).leadership !== null &&
      [
        ...history.committedBy(other),
        ...is(other)
          .log.slice(was(other).commitIndex + 1, is(other).commitIndex)
          .map((entry, i) => ({ index: was(other).commitIndex + 1 + i, entry })),
      ].some(({ index, entry }) => !isSameEntry(entryIn(is(leader).log, index), entry)),
  ),
  claimViolation('applied-different', ({ history, is, was }, { a, b }) => {
    const of = (node: string) => [
      ...history.committedBy(node),
      ...Array.from({ length: is(node).lastApplied - was(node).lastApplied }, (_, i) => {
        const index = was(node).lastApplied + 1 + i;
        return { index, entry: entryIn(is(node).log, index) };
      }),
    ];
    return of(a).some((one) =>
      of(b).some((other) => other.index === one.index && !isSameEntry(other.entry, one.entry)),
    );
  }),
  claimViolation(
    'stale-read',
    (
      scene,
      {
        b,
        differs: {
          key,
          values: [right, wrong],
        },
      },
    ) =>
      right !== wrong &&
      endedCalls(scene).some(({ node, command }) => node === b && command === `GET ${key}`) &&
      scene.after.servers.some(({ id }) => scene.history.hasHad(id, key, right)),
  ),
  claimViolation(
    'states-differ',
    (
      { history, processIs, is },
      {
        a,
        b,
        index,
        differs: {
          key,
          values: [right, wrong],
        },
      },
    ) =>
      is(b).lastApplied === index &&
      history.hasHad(a, key, right) &&
      (processIs(b).machine.get(key) ?? null) === wrong,
  ),
  claimViolation(
    'executed-twice',
    ({ history, is }, { a, b, first, index }) =>
      JSON.stringify(history.committedBy(a).find((one) => one.index === first)?.entry.session) ===
      JSON.stringify(is(b).log.at(index).session),
  ),
  ...(
    [
      'rule-election-safety',
      'rule-leader-append-only',
      'rule-log-matching',
      'rule-log-matching-over-time',
      'rule-leader-completeness',
      'rule-state-machine-safety',
      'rule-fresh-reads',
      'rule-exactly-once',
      'rule-same-state',
    ] as const
  ).map((text) => claimViolation(text, () => true)),
  ...(['miscounted', 'unconfirmed', 'read-early', 'other-voters'] as const).map((text) =>
    claimArgument(
      text,
      ({ after }) => Object.keys({ ...after.oddities.mistakes, ...after.edits }).length > 0,
    ),
  ),
  claimArgument('by-lease', ({ after }) => after.capabilities.includes('lease-reads')),
  claimViolation('lease-was-broken', (scene, { nodes, leader }) =>
    electedAfterForcedTimeouts(scene, nodes, leader),
  ),
  claimArgument('lease-cut-short', (scene, { nodes, node }) =>
    electedAfterForcedTimeouts(scene, nodes, node),
  ),
  // The paper's own arguments, which hold for any run.
  ...(
    [
      'voters-have-it',
      'previous-matches',
      'applies-confirmed',
      'accepts-from-none',
      'majorities-overlap',
      'state-follows',
      'reads-are-confirmed',
      'sessions-are-state',
    ] as const
  ).map((text) => claimArgument(text, () => true)),
  claimArgument(
    'majorities-share',
    ({ after }, { size }) => size === after.servers.length && 2 * majorityOf(size) > size,
  ),
  claimArgument('voted-twice', ({ history, after, is }, { nodes: shared }) =>
    shared.every((node) =>
      after.servers.some(
        ({ id }) =>
          new Set([
            ...history.votesOf(node, is(id).currentTerm),
            ...(id === node ? [is(id).votedFor ?? []].flat() : []),
          ]).size > 1,
      ),
    ),
  ),
  claimArgument(
    'counted-late',
    ({ history, input, is, actor }, { nodes }) =>
      nodes.every((node) => history.votesOf(node, is(actor).currentTerm).length === 1) &&
      input?.leg === 'reply' &&
      Math.min(input.request.term, input.reply.term) < is(actor).currentTerm,
  ),
  claimArgument(
    'too-few-voters',
    ({ after }, { voters: votes, size }) =>
      size === after.servers.length && votes < majorityOf(size),
  ),
  claimArgument(
    'too-few-copies',
    (scene, { copies, size, node }) =>
      hasCommittedAny(scene, node) &&
      size === scene.after.servers.length &&
      copies < majorityOf(size),
  ),
  claimArgument('old-term', (scene, { node }) => hasCommittedAny(scene, node)),
  claimArgument('lost', () => true),
  claimArgument('voted-behind', (scene, { nodes }) =>
    nodes.every((node) => scene.is(node).votedFor !== node),
  ),
];
