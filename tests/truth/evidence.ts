import type { ViolationSaying } from '../../src/i18n/facts.js';
import type { ArgumentSaying, StepSaying } from '../../src/i18n/describe/proof.js';
import type { Log } from '../../src/core/raft/node.js';
import { endedCalls } from './calls.js';
import type { Claim } from './claims.js';
import { hasLost } from './events/processes.js';
import { agree, entryIn, isSame, majorityOf, termIn } from './paper.js';
import { claimOn } from './said.js';
import type { Scene } from './scene.js';

/** The votes counted for a new leader: its own, earlier ones, and the last one. */
const ballotsOf = ({ was, input }: Scene, leader: string): readonly string[] => {
  const before = was(leader).candidacy?.granted ?? [leader];
  return input?.leg === 'reply' ? [...before, input.to] : before;
};

const hasWon = ({ was, is }: Scene, leader: string, term: number) =>
  was(leader).leadership === null &&
  is(leader).leadership !== null &&
  is(leader).currentTerm === term;

const claim = claimOn<StepSaying>();

/** Claims about the events that led to a violation. */
export const evidence: readonly Claim[] = [
  claim('gets-bug', ({ after }, { node }) => after.oddities.mistakes[node] !== undefined),
  claim('all-get-bug', ({ after }) =>
    after.servers.every(({ id }) => after.oddities.mistakes[id] !== undefined),
  ),
  claim(
    'votes',
    ({ is, past }, { node: voter, candidate, term }) =>
      is(voter).currentTerm === term &&
      is(voter).votedFor === candidate &&
      past.votesOf(voter, term).length === 0,
  ),
  claim(
    'votes-again',
    ({ is, past }, { node: voter, term, candidate }) =>
      is(voter).currentTerm === term &&
      is(voter).votedFor === candidate &&
      past.votesOf(voter, term).some((other) => other !== candidate),
  ),
  claim(
    'wins',
    (scene, { node: leader, votes, nodes: size, term }) =>
      hasWon(scene, leader, term) &&
      size === scene.after.servers.length &&
      new Set(ballotsOf(scene, leader)).size === votes,
  ),
  claim(
    'counts-too-many',
    (scene, { node: leader, votes, voters, term }) =>
      hasWon(scene, leader, term) &&
      ballotsOf(scene, leader).length === votes &&
      new Set(ballotsOf(scene, leader)).size === voters,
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
  claim('crashes', ({ processIs }, { node }) => processIs(node).status === 'down'),
  claim('is-lost', (scene, { loses }) => hasLost(scene, scene.it, loses)),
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
      entryIn(was(node).log, index) === undefined && isSame(entryIn(is(node).log, index), entry),
  ),
  claim(
    'replaces',
    ({ was, is }, { node, entry, instead, index }) =>
      isSame(entryIn(was(node).log, index), instead) && isSame(entryIn(is(node).log, index), entry),
  ),
  claim(
    'deletes',
    ({ was, is }, { node, entry, index }) =>
      isSame(entryIn(was(node).log, index), entry) && entryIn(is(node).log, index) === undefined,
  ),
  claim('commits', ({ was, is, after }, { node, entry: committed, copies, nodes: size }) => {
    const { log, commitIndex } = is(node);
    return log.slice(was(node).commitIndex + 1, commitIndex).some((entry, i) => {
      const index = was(node).commitIndex + 1 + i;
      const holders = after.servers.filter(
        (one) => index <= one.node.log.start || isSame(entryIn(one.node.log, index), entry),
      );
      return isSame(entry, committed) && holders.length === copies && size === after.servers.length;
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
      isSame(entryIn(is(node).log, index), entry),
  ),
];

const hasHeld = ({ past }: Scene, node: string) => past.committedBy(node).length > 0;

/** True if two logs have the same term at an index but differ before it. */
const part = (a: Log, b: Log) =>
  a
    .slice(1, a.length)
    .some(
      ({ term }, i) =>
        term === termIn(b, a.start + i + 1) &&
        (!agree(a, b, 1, a.start + i + 1) || termIn(a, a.start + i) !== termIn(b, a.start + i)),
    );

const broken = claimOn<ViolationSaying>();
const because = claimOn<ArgumentSaying>();

/** Sentences about the property that this event violates, and about the reason. */
export const verdicts: readonly Claim[] = [
  broken('two-leaders', ({ past, is }, { a, b, term }) =>
    [a, b].every(
      (node) =>
        past.leadersOf(term).includes(node) ||
        (is(node).leadership !== null && is(node).currentTerm === term),
    ),
  ),
  broken(
    'rewrote-log',
    ({ was, is }, { a: node }) =>
      was(node).leadership !== null &&
      is(node).leadership !== null &&
      !agree(was(node).log, is(node).log, 1, was(node).log.length),
  ),
  broken('logs-differ', ({ past, is }, { a, b }) => {
    const logsOf = (node: string) => [...past.logsOf(node), is(node).log];
    return logsOf(a).some((one) => logsOf(b).some((other) => part(one, other)));
  }),
  broken(
    'leads-without',
    ({ past, is, was }, { a: other, b: leader }) =>
      is(leader).leadership !== null &&
      [
        ...past.committedBy(other),
        ...is(other)
          .log.slice(was(other).commitIndex + 1, is(other).commitIndex)
          .map((entry, i) => ({ index: was(other).commitIndex + 1 + i, entry })),
      ].some(({ index, entry }) => !isSame(entryIn(is(leader).log, index), entry)),
  ),
  broken('applied-different', ({ past, is, was }, { a, b }) => {
    const of = (node: string) => [
      ...past.committedBy(node),
      ...Array.from({ length: is(node).lastApplied - was(node).lastApplied }, (_, i) => {
        const index = was(node).lastApplied + 1 + i;
        return { index, entry: entryIn(is(node).log, index) };
      }),
    ];
    return of(a).some((one) =>
      of(b).some((other) => other.index === one.index && !isSame(other.entry, one.entry)),
    );
  }),
  broken(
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
      scene.after.servers.some(({ id }) => scene.past.hasHad(id, key, right)),
  ),
  broken(
    'states-differ',
    (
      { past, processIs, is },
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
      past.hasHad(a, key, right) &&
      (processIs(b).machine[key] ?? null) === wrong,
  ),
  broken(
    'executed-twice',
    ({ past, is }, { a, b, first, index }) =>
      JSON.stringify(past.committedBy(a).find((one) => one.index === first)?.entry.session) ===
      JSON.stringify(is(b).log.at(index).session),
  ),
  ...(
    [
      'rule-election-safety',
      'rule-leader-append-only',
      'rule-log-matching',
      'rule-leader-completeness',
      'rule-state-machine-safety',
      'rule-fresh-reads',
      'rule-exactly-once',
      'rule-same-state',
    ] as const
  ).map((text) => broken(text, () => true)),
  ...(['miscounted', 'unconfirmed', 'read-early', 'other-voters'] as const).map((text) =>
    because(
      text,
      ({ after }) => Object.keys({ ...after.oddities.mistakes, ...after.edits }).length > 0,
    ),
  ),
  because('by-lease', ({ after }) => after.capabilities.includes('lease-reads')),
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
  ).map((text) => because(text, () => true)),
  because(
    'majorities-share',
    ({ after }, { size }) => size === after.servers.length && 2 * majorityOf(size) > size,
  ),
  because('voted-twice', ({ past, after, is }, { nodes: shared }) =>
    shared.every((node) =>
      after.servers.some(
        ({ id }) =>
          new Set([
            ...past.votesOf(node, is(id).currentTerm),
            ...(id === node ? [is(id).votedFor ?? []].flat() : []),
          ]).size > 1,
      ),
    ),
  ),
  because(
    'counted-late',
    ({ past, input, is, actor }, { nodes }) =>
      nodes.every((node) => past.votesOf(node, is(actor).currentTerm).length === 1) &&
      input?.leg === 'reply' &&
      Math.min(input.request.term, input.reply.term) < is(actor).currentTerm,
  ),
  because(
    'too-few-voters',
    ({ after }, { voters: votes, size }) =>
      size === after.servers.length && votes < majorityOf(size),
  ),
  because(
    'too-few-copies',
    (scene, { copies, size, node }) =>
      hasHeld(scene, node) && size === scene.after.servers.length && copies < majorityOf(size),
  ),
  because('old-term', (scene, { node }) => hasHeld(scene, node)),
  because('lost', () => true),
  because('voted-behind', (scene, { nodes }) =>
    nodes.every((node) => scene.is(node).votedFor !== node),
  ),
];
