import type { Lost } from '../../../src/core/server/server.js';
import type { Claim } from '../claims.js';
import { claim, done } from '../said.js';
import type { Scene } from '../scene.js';

/** True if a node has lost exactly these parts of its disk. */
export function hasLost({ was, is }: Scene, node: string, loses: readonly Lost[]): boolean {
  const [old, now] = [was(node), is(node)];
  const newest = old.log.length - now.log.length;
  const isEmpty = newest > 0 && now.log.length === 0;
  const lost: Lost[] = [];
  if (now.currentTerm < old.currentTerm) lost.push('currentTerm');
  if (now.votedFor !== old.votedFor) lost.push('votedFor');
  if (newest > 0) lost.push(isEmpty && loses.includes('log') ? 'log' : { newest });
  return JSON.stringify(lost) === JSON.stringify(loses);
}

const heldFor = ({ before }: Scene, node: string) =>
  before.exchanges.filter(
    ({ held, phase, from, to }) => held && (phase === 'reply' ? from : to) === node,
  );

/** True if these are all running nodes with an election timer. */
const isAllWithTimer = ({ after }: Scene, nodes: readonly string[]) =>
  String(
    after.servers.flatMap(({ id, status, node }) =>
      status === 'up' && node.electionTimer !== null ? [id] : [],
    ),
  ) === String(nodes);

/** Claims about processes, their disks, clocks and timers. */
export const processes: readonly Claim[] = [
  ...done(
    'you-crashed',
    'crashes',
    ({ processWas, processIs }, { node }) =>
      processWas(node).status !== 'down' && processIs(node).status === 'down',
  ),
  claim(
    'disk-without-entries',
    ({ it, is }, { term }) =>
      is(it).currentTerm === term && is(it).log.length === 0 && is(it).commitIndex === 0,
  ),
  claim(
    'disk-with-entries',
    ({ it, is }, { term, entries }) =>
      is(it).currentTerm === term && is(it).log.length === entries && is(it).commitIndex === 0,
  ),
  claim('is-lost', (scene, { loses }) => hasLost(scene, scene.it, loses)),
  claim(
    'panicked',
    ({ processIs }, { node, message }) =>
      processIs(node).status === 'down' && processIs(node).panic === message,
  ),
  claim(
    'own-error',
    ({ it, processWas, processIs }) =>
      processWas(it).panic === null && processIs(it).panic !== null,
  ),
  ...done(
    'you-restarted',
    'is-restarted',
    ({ processWas, processIs }, { node }) =>
      processWas(node).status === 'down' && processIs(node).status === 'up',
  ),
  claim('log-is-empty', ({ it, is }) => is(it).log.length === 0),
  claim(
    'finds-entries',
    ({ it, is }, { entries }) => is(it).log.length === entries && is(it).commitIndex === 0,
  ),
  ...done('you-wiped', 'is-wiped', ({ processIs }, { node }) => processIs(node).status === 'down'),
  claim('disk-gone', ({ it, is }) => {
    const { currentTerm, votedFor, log } = is(it);
    return currentTerm === 0 && votedFor === null && log.length === 0;
  }),
  // A general statement about Raft.
  claim('not-survived', (scene) => scene.command('wipe') !== null),
  ...done(
    'you-froze',
    'is-frozen',
    ({ processIs }, { node }) => processIs(node).status === 'paused',
  ),
  claim('stands-still', ({ it, processIs }) => processIs(it).status === 'paused'),
  ...done(
    'you-thawed',
    'is-thawed',
    ({ processWas, processIs }, { node }) =>
      processWas(node).status === 'paused' && processIs(node).status === 'up',
  ),
  claim('nothing-queued', (scene) => heldFor(scene, scene.it).length === 0),
  claim('queue-arrives', (scene, { waiting: count }) => {
    const held = heldFor(scene, scene.it);
    return (
      held.length === count &&
      scene.after.exchanges.every((one) => !one.held || !held.some(({ id }) => id === one.id))
    );
  }),

  ...done(
    'you-expired-timer',
    'timer-expired',
    (scene, { node }) =>
      scene.command('time-out')?.node === node && scene.was(node).electionTimer !== null,
  ),
  ...done(
    'you-made-beat',
    'made-to-beat',
    (scene, { node }) =>
      scene.command('beat')?.node === node &&
      (scene.was(node).leadership !== null || scene.was(node).candidacy !== null),
  ),
  claim('clock-is-usual', ({ after }, { node }) => after.oddities.clocks[node] === undefined),
  claim('clock-runs-at', ({ after }, { node, rate }) => after.oddities.clocks[node] === rate),
  claim('new-timers-follow', (scene) => scene.command('clock') !== null),
  claim(
    'timers-meet',
    (scene, { nodes, at }) =>
      isAllWithTimer(scene, nodes) &&
      nodes.length > 1 &&
      nodes.every((node) => scene.is(node).electionTimer?.deadline === at),
  ),
  claim(
    'one-timer-set',
    (scene, { nodes: [node = ''], at }) =>
      isAllWithTimer(scene, [node]) && scene.is(node).electionTimer?.deadline === at,
  ),
  claim('unless-reset', () => true),
  claim('timers-spread', (scene, { nodes }) => {
    const deadlines = nodes.map((node) => scene.is(node).electionTimer?.deadline ?? NaN);
    return (
      isAllWithTimer(scene, nodes) &&
      deadlines.every((at, i) => i === 0 || at > (deadlines[i - 1] ?? NaN))
    );
  }),
  claim('one-timer-drawn', (scene, { nodes: [node = ''] }) => isAllWithTimer(scene, [node])),
  claim('first-may-win', (_, { nodes }) => nodes.length > 1),
];
