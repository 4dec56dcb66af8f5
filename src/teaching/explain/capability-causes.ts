import type { BeyondFact } from '../../core/raft/capability-facts.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { sessionOf } from '../../core/server/state.js';
import { serverOf } from '../../core/simulation/world.js';
import { does } from '../../core/history/fact-traits.js';
import type { Cause, Effect } from './cause-search.js';
import {
  committing,
  compacted,
  configured,
  elected,
  inTerm,
  inTheWayOfVote,
  stored,
  type Found,
  type More,
  type Of,
} from './origins.js';

const asked = (effect: Effect) => effect.sibling('act', 'client-asked');

/** Causes of the facts that only capabilities emit, besides the message or timer behind the event. */
export const BEYOND: { readonly [K in BeyondFact['kind']]: More<Of<K>> | null } = {
  'pre-vote-started': (f, effect) => [configured(f.node, effect)],
  'pre-vote-granted': null,
  'pre-vote-refused': (f, effect) => [inTheWayOfVote(f, effect)],
  'pre-vote-counted': (f, effect) => [f.old === undefined ? null : configured(f.node, effect)],
  'stepped-down': (f, effect) => {
    if (f.rule === 'members') return [committing(f.node, effect), configured(f.node, effect)];
    const last = contacts(
      'old-contact',
      f.node,
      effect,
      (at) => at <= effect.world.time - f.within,
    );
    return [...(last.length > 0 ? last : [elected(f.node, effect)]), configured(f.node, effect)];
  },

  'transfer-started': null,
  'timeout-now-sent': (f, effect) => [
    effect.sibling('transfer', 'transfer-started', f.node) ?? handingOver(f.node, effect),
  ],
  'timeout-now-ignored': (f, effect) => [
    f.term < f.currentTerm ? inTerm(f.node, f.currentTerm, effect) : configured(f.node, effect),
  ],
  'transfer-given-up': (f, effect) => [handingOver(f.node, effect)],

  'read-taken': (_, effect) => [asked(effect)],
  'read-waits': (f, effect) => [asked(effect), elected(f.node, effect)],
  'read-confirmed': confirmations,
  'read-by-lease': (f, effect) => [
    asked(effect),
    ...contacts('contact', f.node, effect, () => true),
  ],
  'read-locally': (_, effect) => [asked(effect)],

  'snapshot-taken': (f, effect) => [committedUpTo(f.node, f.lastIncludedIndex, effect)],
  'snapshot-sent': (f, effect) => [compacted(f.node, f.nextIndex, effect)],
  'snapshot-refused': (f, effect) => [inTerm(f.node, f.currentTerm, effect)],
  'snapshot-ignored': (f, effect) => [committedUpTo(f.node, f.lastIncludedIndex, effect)],
  'snapshot-installed': null,
  'snapshot-acknowledged': null,

  'client-registered': (f, effect) => [
    committing(f.node, effect),
    stored('entry', f.node, f.index, null, effect),
  ],
  'duplicate-skipped': (f, effect) => [
    committing(f.node, effect),
    stored('entry', f.node, f.index, null, effect),
    f.first === null ? null : stored('first-try', f.node, f.first, null, effect),
    executed(f, effect),
  ],

  configured: ({ node, how, index }, effect) => [
    how === 'applied' ? committedUpTo(node, index, effect) : null,
    how === 'appended'
      ? nextStep(node, effect)
      : (effect.sibling('snapshot', 'snapshot-installed', node) ??
        effect.sibling('entry', how === 'received' ? 'append-accepted' : 'entries-deleted', node)),
  ],
  'configuration-refused': ({ node, reason }, effect) => {
    if (reason === 'transferring') return [handingOver(node, effect)];
    if (reason === 'no-commit-in-term') return [elected(node, effect)];
    return reason === 'under-way' ? [catchingUp(node, effect) ?? configured(node, effect)] : [];
  },
  'catch-up-started': null,
  'caught-up': (f, effect) => [catchingUp(f.node, effect)],
  'catch-up-failed': (f, effect) => [catchingUp(f.node, effect)],
};

const beyondOf = (node: RaftNode | undefined) => node?.leadership?.beyond;

export function handingOver(id: NodeId, effect: Effect): Cause | null {
  const since = beyondOf(serverOf(effect.before, id)?.node)?.transfer?.since ?? NaN;
  const holds = (node: RaftNode) => beyondOf(node)?.transfer?.since === since;
  return effect.since('transfer', id, holds, 'beyond', effect.before.events);
}

function catchingUp(id: NodeId, effect: Effect): Cause | null {
  return effect.since(
    'catch-up',
    id,
    (node) => beyondOf(node)?.catchUp !== undefined,
    'beyond',
    effect.before.events,
  );
}

/** The reason why a leader continues a membership change by itself. */
export function nextStep(node: NodeId, effect: Effect): Cause | null {
  if (effect.act?.fact?.kind === 'reconfigure-by-hand') return null;
  return effect.sibling('act', 'caught-up', node) ?? committing(node, effect);
}

/** The latest reply from each follower whose contact with a leader passes a test. */
function contacts(
  matter: 'contact' | 'old-contact',
  id: NodeId,
  effect: Effect,
  counts: (at: number) => boolean,
): Found {
  return (
    Object.entries(beyondOf(serverOf(effect.before, id)?.node)?.heardAt ?? {})
      .filter(([, at]) => counts(at))
      .map(([follower, at]) => {
        const holds = (node: RaftNode) => beyondOf(node)?.heardAt[follower] === at;
        return effect.since(matter, id, holds, 'nextIndex', effect.before.events);
      })
      // A late rejection is a contact too, but has no sentence.
      .filter((cause) => cause?.fact != null)
  );
}

/** The arrival of a read, and the earlier replies that confirmed it. */
function confirmations({ node, command }: Of<'read-confirmed'>, effect: Effect): Found {
  const read = beyondOf(serverOf(effect.before, node)?.node)?.reads.find(
    (one) => one.command === command,
  );
  if (read === undefined) return [asked(effect)];
  const holds = (leader: RaftNode) =>
    beyondOf(leader)?.reads.some(({ call }) => call === read.call) === true;
  return [
    effect.since('read', node, holds, 'beyond', effect.before.events),
    ...contacts('contact', node, effect, (at) => at >= read.askedAt),
  ];
}

function committedUpTo(node: NodeId, index: number, effect: Effect): Cause | null {
  return effect.since('commit', node, ({ commitIndex }) => commitIndex >= index, 'commitIndex');
}

/** The step that recorded a client's sequence number in a node's sessions. */
function executed(
  { node, client, sequence }: Of<'duplicate-skipped'>,
  effect: Effect,
): Cause | null {
  return effect.sinceWorld(
    'session',
    (world) =>
      (sessionOf(serverOf(world, node)?.sessions ?? {}, client)?.sequence ?? -1) >= sequence,
    ({ event: { facts } }) =>
      facts.find((fact) => does(fact, 'sets commitIndex')) ?? facts[0] ?? null,
  );
}
