import { isDeepStrictEqual } from 'node:util';
import type { DiskLoss } from '../../../src/core/server/raft-server.js';
import type { Claim } from '../claims.js';
import { claim, claimsByUserOrNot } from '../phrase-claims.js';
import type { Scene } from '../scene.js';

/** True if `node` starts a new election timer, because it receives entries, a heartbeat or a snapshot from `leader`. */
function restartsTimer(scene: Scene, leader: string, node: string): boolean {
  const message =
    scene.received('/append_entries', 'request') ?? scene.received('/install_snapshot', 'request');
  const timer = scene.is(node).electionTimer;
  return (
    message?.from === leader &&
    message.to === node &&
    timer !== null &&
    timer.deadline === scene.now + timer.duration
  );
}

/** True if a node has lost exactly these parts of its disk. */
export function hasLost({ was, is }: Scene, node: string, loses: readonly DiskLoss[]): boolean {
  const [old, now] = [was(node), is(node)];
  const newest = old.log.length - now.log.length;
  const isEmpty = newest > 0 && now.log.length === 0;
  const lost: DiskLoss[] = [];
  if (now.currentTerm < old.currentTerm) lost.push('currentTerm');
  if (now.votedFor !== old.votedFor) lost.push('votedFor');
  if (newest > 0) lost.push(isEmpty && loses.includes('log') ? 'log' : { newest });
  return JSON.stringify(lost) === JSON.stringify(loses);
}

const messagesHeldFor = ({ before }: Scene, node: string) =>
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

function returnsAsFollower({ was, is, processWas }: Scene, node: string, term: number): boolean {
  const { leadership, candidacy, currentTerm } = is(node);
  const hasSavedTerm = was(node).currentTerm === term && currentTerm === term;
  return processWas(node).status === 'down' && (leadership ?? candidacy) === null && hasSavedTerm;
}

/** Claims about processes, their disks, clocks and timers. */
export const processClaims: readonly Claim[] = [
  ...claimsByUserOrNot(
    'you-crashed',
    'crashes',
    ({ processWas, processIs }, { node }) =>
      processWas(node).status !== 'down' && processIs(node).status === 'down',
  ),
  claim('is-silent', ({ titleNode, processIs }) => processIs(titleNode).status === 'down'),
  claim('is-lost', (scene, { loses }) => hasLost(scene, scene.titleNode, loses)),
  ...claimsByUserOrNot(
    'you-restarted',
    'is-restarted',
    ({ processWas, processIs }, { node }) =>
      processWas(node).status === 'down' && processIs(node).status === 'up',
  ),
  claim('returns-in-term', (scene, { node, term }) => returnsAsFollower(scene, node, term)),
  claim(
    'returns-with-vote',
    (scene, { node, term, votedFor }) =>
      returnsAsFollower(scene, node, term) && scene.was(node).votedFor === votedFor,
  ),
  claim(
    'returns-without-vote',
    (scene, { node, term }) =>
      returnsAsFollower(scene, node, term) && scene.was(node).votedFor === null,
  ),
  // The crash itself is checked with `is-lost`. Here, the lost parts must still be missing.
  claim('was-lost', ({ titleNode, is }, { loses }) => {
    const { currentTerm, votedFor, log } = is(titleNode);
    const isMissing = {
      currentTerm: currentTerm === 0,
      votedFor: votedFor === null,
      log: log.length === 0,
    };
    return loses.every((part) => typeof part === 'object' || isMissing[part]);
  }),
  claim(
    'finds-entries',
    ({ titleNode, is }, { entries }) =>
      is(titleNode).log.length === entries && is(titleNode).commitIndex === 0,
  ),
  ...claimsByUserOrNot(
    'you-wiped',
    'is-wiped',
    ({ processIs }, { node }) => processIs(node).status === 'down',
  ),
  claim('disk-gone', ({ titleNode, is }) => {
    const { currentTerm, votedFor, log } = is(titleNode);
    return currentTerm === 0 && votedFor === null && log.length === 0;
  }),
  ...claimsByUserOrNot(
    'you-froze',
    'is-frozen',
    ({ processIs }, { node }) => processIs(node).status === 'paused',
  ),
  claim('stands-still', ({ titleNode, processIs }) => processIs(titleNode).status === 'paused'),
  ...claimsByUserOrNot(
    'you-thawed',
    'is-thawed',
    ({ processWas, processIs }, { node }) =>
      processWas(node).status === 'paused' && processIs(node).status === 'up',
  ),
  claim('nothing-queued', (scene) => messagesHeldFor(scene, scene.titleNode).length === 0),
  claim('queue-arrives', (scene, { waiting: count }) => {
    const held = messagesHeldFor(scene, scene.titleNode);
    return (
      held.length === count &&
      scene.after.exchanges.every((one) => !one.held || !held.some(({ id }) => id === one.id))
    );
  }),

  ...claimsByUserOrNot(
    'you-expired-timer',
    'timer-expired',
    (scene, { node }) =>
      scene.command('time-out')?.node === node && scene.was(node).electionTimer !== null,
  ),
  ...claimsByUserOrNot(
    'you-made-beat',
    'made-to-beat',
    (scene, { node }) =>
      scene.command('beat')?.node === node && scene.was(node).leadership !== null,
  ),
  ...claimsByUserOrNot(
    'you-made-retry',
    'made-to-retry',
    (scene, { node }) => scene.command('beat')?.node === node && scene.was(node).candidacy !== null,
  ),
  claim('sends-up-to', ({ before, after }, { node, to, upTo }) =>
    after.exchanges.some(
      (sent) =>
        sent.id >= before.nextExchangeId &&
        sent.path === '/append_entries' &&
        sent.from === node &&
        sent.to === to &&
        sent.request.prevLogIndex + sent.request.entries.length === upTo,
    ),
  ),
  claim('request-may-end-early', (scene) => {
    const { from = '', to = '' } = scene.command('send') ?? {};
    const sent = scene.after.exchanges.find(({ id }) => id === scene.before.nextExchangeId);
    return (
      sent?.path === '/append_entries' &&
      sent.request.prevLogIndex + 1 === scene.was(from).leadership?.nextIndex[to]
    );
  }),
  ...(['you-set-timer', 'timer-is-set'] as const).map((text) =>
    claim(
      text,
      ({ is, now, isByUser }, { node, ms }) =>
        is(node).electionTimer?.deadline === now + ms && isByUser === (text === 'you-set-timer'),
    ),
  ),
  claim(
    'only-this-timeout',
    ({ before, after, was, is }, { node }) =>
      before.settings === after.settings &&
      before.oddities.clocks === after.oddities.clocks &&
      isDeepStrictEqual(was(node), { ...is(node), electionTimer: was(node).electionTimer }),
  ),
  claim(
    'heartbeat-resets-timer',
    (scene, { node, leader }) =>
      restartsTimer(scene, leader, node) &&
      scene.received('/append_entries', 'request')?.request.entries.length === 0,
  ),
  claim('message-resets-timer', (scene, { node, leader }) => restartsTimer(scene, leader, node)),
  claim('set-time-is-gone', ({ history, was }, { node }) =>
    history.changes.commands.some(
      ({ after: { event, time } }) =>
        event.kind === 'command' &&
        event.command.do === 'set-timer' &&
        event.command.node === node &&
        time + event.command.ms === was(node).electionTimer?.deadline,
    ),
  ),
  claim(
    'set-time-ran-out',
    ({ history, titleNode, was, now }, { ms }) =>
      was(titleNode).electionTimer?.deadline === now &&
      history.changes.commands.some(
        ({ after: { event, time } }) =>
          event.kind === 'command' &&
          event.command.do === 'set-timer' &&
          event.command.node === titleNode &&
          event.command.ms === ms &&
          time + ms === now,
      ),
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
