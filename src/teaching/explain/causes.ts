import { isAsking, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { otherVotersOf } from '../../core/raft/quorum.js';
import type { Done, Fact } from '../../core/simulation/facts.js';
import { linkName, serverOf } from '../../core/simulation/world.js';
import { does } from '../../core/history/fact-traits.js';
import { BEYOND, handingOver, nextStep } from './capability-causes.js';
import { Effect, type Cause } from './cause-search.js';
import {
  committing,
  configured,
  inTerm,
  inTheWayOfVote,
  leads,
  stored,
  type Found,
  type More,
  type Of,
} from './origins.js';
import type { Past } from './past.js';

/**
 * The direct causes of a fact, according to the rules that decided it: the message or timer behind the event, and
 * the origin of every value that the rules compared. Causes from the same event have its number.
 */
export function causesOf(past: Past, event: number, fact: Fact): readonly Cause[] {
  const effect = new Effect(past, event);
  const more = 'by' in fact ? null : (MORE[fact.kind] as More<Fact> | null);
  const { trigger, act } = effect;
  // The message already explains everything that its sending caused.
  const others = [act, ...(more?.(fact, effect) ?? [])].filter(
    (one) => one !== null && (one.event === null || one.event !== trigger?.event),
  );
  return [trigger, ...others].filter((one) => one !== null);
}

/**
 * Further causes of each kind of fact, besides the message or timer behind its event; null if there are none. Facts
 * about a command need no others.
 */
const MORE: { readonly [K in Exclude<Fact, Done>['kind']]: More<Of<K>> | null } = {
  ...BEYOND,
  'election-started': (f, effect) => [
    ...(f.rule === 'pre-vote' ? votesFor('support', f, effect) : []),
    configured(f.node, effect),
  ],
  'votes-requested-again': (f, effect) => [candidacyOf(f, effect)],
  'vote-granted': null,
  'vote-refused': (f, effect) => [inTheWayOfVote(f, effect)],
  'vote-counted': (f, effect) => [f.old === undefined ? null : configured(f.node, effect)],
  'became-leader': (f, effect) => [
    effect.sibling('candidacy', 'election-started', f.node),
    ...votesFor('vote', f, effect),
    configured(f.node, effect),
  ],
  'term-adopted': null,
  'leader-recognised': (f, effect) => [leads(f.leader, f.term, effect)],
  'append-refused': (f, effect) => [inTheWayOfAppend(f, effect), nextIndexOf(f, effect)],
  'entries-deleted': (f, effect) => [
    stored('entry-in-the-way', f.node, f.from, f.ownTerm, effect, effect.before.events),
  ],
  'append-accepted': (f, effect) => [entriesOf(f, effect)],
  'append-acknowledged': (f, effect) => [heldBy(f, effect)],
  'next-index-lowered': null,
  'heartbeat-sent': (f, effect) => [leads(f.node, f.term, effect)],
  'entry-stored': (f, effect) => [
    effect.sibling('act', 'client-asked') ??
      (f.rule === 'no-op' ? leads(f.node, f.term, effect) : null),
    f.rule === 'members' ? nextStep(f.node, effect) : null,
  ],
  'client-asked': null,
  'client-forwarded': (_, effect) => [effect.sibling('act', 'client-asked')],
  committed: (f, effect) => [
    ...copiesOf(f, effect),
    stored('entry', f.node, f.to, null, effect),
    configured(f.node, effect),
  ],
  'commit-withheld': null,
  'commit-learned': (f, effect) => [commitOf(f, effect)],
  applied: (f, effect) => [committing(f.node, effect)],
  'client-answered': (f, effect) => [
    effect.sibling('read', 'read-confirmed') ??
      effect.sibling('act', 'stepped-down') ??
      effect.sibling('snapshot', 'snapshot-installed') ??
      committing(f.node, effect) ??
      effect.sibling('act', 'client-asked'),
  ],
  'not-leader': (f, effect) => [f.successor === undefined ? null : handingOver(f.node, effect)],
  'reply-ignored': (f, effect) => [
    f.reason === 'older-term'
      ? inTerm(f.node, f.currentTerm, effect)
      : effect.since(
          'election-over',
          f.node,
          (node) =>
            node.candidacy?.term !== f.requestTerm ||
            isAsking(node) !== (f.reason === 'asked-already'),
          'leaderId',
        ),
  ],
  'message-lost': (f, effect) => [lossOf(f, effect)],
  'message-held': (f, effect) => [standing('paused', f.leg === 'reply' ? f.from : f.to, effect)],
  'call-refused': (f, effect) => [standing('down', f.to, effect)],
  'call-failed': null,
  panicked: null,
  'command-refused': null,
  'node-seen': null,
  'node-out-of-reach': null,
  'fault-used': null,
};

// Elections

function candidacyOf(
  { node, term, isPreVote }: Of<'votes-requested-again'>,
  effect: Effect,
): Cause | null {
  const stands = (one: RaftNode) =>
    one.candidacy?.term === term && isAsking(one) === (isPreVote === true);
  return effect.since('candidacy', node, stands, 'candidacy');
}

/** The votes that were counted before. */
function votesFor(
  matter: 'vote' | 'support',
  { node, term }: Of<'became-leader' | 'election-started'>,
  effect: Effect,
): Found {
  const granted = serverOf(effect.before, node)?.node.candidacy?.granted ?? [];
  return granted
    .filter((voter) => voter !== node)
    .map((voter) => {
      const has = ({ candidacy }: RaftNode) =>
        candidacy?.term === term && candidacy.granted.includes(voter);
      return effect.since(matter, node, has, 'granted', effect.before.events);
    });
}

// Replication

/** The step that added the new entries to the leader's log. */
function entriesOf(f: Of<'append-accepted'>, effect: Effect): Cause | null {
  const last = f.prevLogIndex + f.entries;
  return f.stored === 0 ? null : stored('entry', f.leader, last, null, effect, effect.sent);
}

/** For a follower that only confirmed entries it already had: what added them. */
function heldBy(f: Of<'append-acknowledged'>, effect: Effect): Cause | null {
  const accepted = effect.trigger?.fact;
  return accepted?.kind === 'append-accepted' && accepted.stored === 0
    ? stored('entry', f.follower, f.matchIndex, null, effect, effect.sent)
    : null;
}

/** The followers known to have the committed entries. */
function copiesOf({ node, to }: Of<'committed'>, effect: Effect): Found {
  // The same event can remove followers, or the leader itself.
  const leader = serverOf(effect.before, node)?.node;
  if (leader === undefined) return [];
  const last = effect.sibling('copy', 'append-acknowledged', node);
  return otherVotersOf(leader).map((follower) => {
    const holds = ({ leadership, currentTerm }: RaftNode) =>
      currentTerm === leader.currentTerm && (leadership?.matchIndex[follower] ?? 0) >= to;
    const isLast = last?.fact?.kind === 'append-acknowledged' && last.fact.follower === follower;
    return (
      effect.since('copy', node, holds, 'matchIndex', effect.before.events) ??
      (isLast ? last : null)
    );
  });
}

function commitOf({ node, to }: Of<'commit-learned'>, effect: Effect): Cause | null {
  const { trigger } = effect;
  if (trigger?.way.by !== 'message') return null;
  const { from } = trigger.way.flight;
  if (from === node) return null;
  const holds = ({ commitIndex }: RaftNode) => commitIndex >= to;
  return effect.since('commit', from, holds, 'commitIndex', effect.sent);
}

function inTheWayOfAppend(f: Of<'append-refused'>, effect: Effect): Cause | null {
  switch (f.reason) {
    case 'stale-term':
      return inTerm(f.node, f.currentTerm, effect);
    case 'other-term':
      return stored('entry-in-the-way', f.node, f.prevLogIndex, f.ownTerm, effect);
    case 'no-entry':
      return null;
  }
}

/** The step that set nextIndex, and with it prevLogIndex. */
function nextIndexOf(f: Of<'append-refused'>, effect: Effect): Cause | null {
  if (f.reason === 'stale-term') return null;
  const holds = ({ leadership, currentTerm }: RaftNode) =>
    currentTerm === f.term && leadership?.nextIndex[f.node] === f.prevLogIndex + 1;
  return effect.since('next-index', f.leader, holds, 'nextIndex', effect.sent);
}

// The network

/** The user who dropped the message or cut its link; null if the network lost it. */
function lossOf({ exchange, from, to, leg }: Of<'message-lost'>, effect: Effect): Cause | null {
  const ends = leg === 'reply' ? ([to, from] as const) : ([from, to] as const);
  const link = linkName(...ends);
  const cut = effect.sinceWorld(
    'loss',
    ({ cuts }) => cuts.includes(link),
    ({ event }) => event.facts[0] ?? null,
    effect.sent,
  );
  if (cut !== null) return cut;
  const lost = effect.sinceWorld(
    'loss',
    ({ exchanges }) => exchanges.some(({ id, lost: gone }) => id === exchange && gone !== null),
    ({ event }) => event.facts[0] ?? null,
    effect.before.events,
  );
  return lost?.event === effect.sent ? null : lost;
}

function standing(status: 'down' | 'paused', node: NodeId, effect: Effect): Cause | null {
  return effect.sinceWorld(
    status,
    (world) => serverOf(world, node)?.status === status,
    ({ event }) => event.facts.findLast((fact) => does(fact, 'sets status')) ?? null,
  );
}
