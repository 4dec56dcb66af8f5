import { isDeepStrictEqual } from 'node:util';
import type { NodeId, RaftNode } from '../../src/core/raft/node.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { leaderIn } from './client-calls.js';
import { isShortFormOf } from './events/replication.js';
import { canCommit, isConnected, leads, idsIn, reachesMajority } from './outcomes.js';
import { configurationIn, isQuorum } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

/** The last commands, without automatic requests, randomly mistreated messages and deliveries by hand. */
function lastCommands({ history }: Scene, count: number) {
  return history.changes.commands
    .flatMap(({ before, after: { event } }) =>
      event.kind === 'command' ? { ...event, before } : [],
    )
    .filter(
      ({ command, facts }) => command.do !== 'deliver' || facts[0]?.kind === 'command-refused',
    )
    .filter(({ by, command }) => by !== 'weather' || !('exchange' in command))
    .filter(
      ({ by, command, before }) =>
        by === 'you' || command.do !== 'request' || before.stream === null,
    )
    .slice(-count);
}

const endsWith = (scene: Scene, name: SimulationCommand['do'], count = 1) =>
  lastCommands(scene, count).filter(({ command }) => command.do === name).length === count;

const isByUser = (scene: Scene) => lastCommands(scene, 1)[0]?.by === 'you';

const lastRequest = (scene: Scene) => {
  const command = lastCommands(scene, 1)[0]?.command;
  return command?.do === 'request' ? command.command : '';
};

const ledBefore = (scene: Scene, [id = '']: readonly NodeId[]) =>
  lastCommands(scene, 1).some(({ before }) => findServer(before, id)?.node.leadership);

/** The last command has changed one of the servers, and all still have the status that it gave them. */
const isLatestChange = (scene: Scene, nodes: readonly NodeId[], from: RegExp, to: string) =>
  nodes.every((id) => scene.processIs(id).status === to) &&
  lastCommands(scene, 1).some(({ before }) =>
    nodes.some((id) => from.test(findServer(before, id)!.status)),
  );

const STATUS_CHANGES = [
  ['killed', /up|paused/, 'down'],
  ['killed-leader', /up|paused/, 'down'],
  ['frozen', /up/, 'paused'],
  ['frozen-leader', /up/, 'paused'],
  ['restarted', /down/, 'up'],
  ['thawed', /paused/, 'up'],
] as const;

const isCutOff = (scene: Scene, { nodes }: { readonly nodes: readonly NodeId[] }) =>
  isByUser(scene) &&
  (endsWith(scene, 'partition') || endsWith(scene, 'isolate')) &&
  nodes.every((id) =>
    idsIn(scene).every((other) => nodes.includes(other) || !isConnected(scene, id, other)),
  );

const openCall = ({ after }: Scene, call: number) =>
  after.exchanges.find(({ id, abandoned }) => id === call && !abandoned);

/** A title must name the last command of the run, never an earlier one. */
export const actionClaims: readonly Claim[] = [
  ...STATUS_CHANGES.flatMap(([change, from, to]) =>
    (['user', 'run'] as const).map((by) =>
      claim(
        `${by}-${change}`,
        (scene, { nodes }) =>
          isByUser(scene) === (by === 'user') &&
          isLatestChange(scene, nodes, from, to) &&
          (!change.endsWith('leader') || ledBefore(scene, nodes)),
      ),
    ),
  ),
  claim('servers-timed-out', (scene, { nodes }) =>
    nodes.every((id) => scene.history.changes.has('timed out', id) || endsWith(scene, 'time-out')),
  ),
  claim('after-timers-met', (scene) => endsWith(scene, 'meet')),
  claim('after-timers-spread', (scene) => endsWith(scene, 'spread')),
  claim('after-settings-changed', (scene) => endsWith(scene, 'configure')),
  claim('after-partition', (scene) => endsWith(scene, 'partition') && scene.after.cuts.length > 0),
  claim(
    'handover-began',
    (scene, { node }) => endsWith(scene, 'transfer') && ledBefore(scene, [node]),
  ),
  claim(
    'change-began',
    (scene, { node }) => endsWith(scene, 'reconfigure') && ledBefore(scene, [node]),
  ),
  claim('user-cut-off', isCutOff),
  claim(
    'user-cut-off-leader',
    (scene, values) => isCutOff(scene, values) && ledBefore(scene, values.nodes),
  ),
  claim(
    'user-cut-off-with-leader',
    (scene, { leader, nodes }) =>
      isCutOff(scene, { nodes: [leader, ...nodes] }) && ledBefore(scene, [leader]),
  ),
  claim('repeated-link-cut', (scene, { count }) => endsWith(scene, 'cut', count)),
  claim('repeated-link-healed', (scene, { count }) => endsWith(scene, 'heal', count)),
  claim('repeated-message-dropped', (scene, { count }) => endsWith(scene, 'drop', count)),
  claim('client-wrote', (scene, { command }) => isShortFormOf(lastRequest(scene), command)),
  claim('requests-came', (scene, { count }) => endsWith(scene, 'request', count)),
  claim('too-few-run', (scene) => {
    const up = idsIn(scene).filter((id) => scene.processIs(id).status === 'up');
    return idsIn(scene).some((id) => !isQuorum(configurationIn(scene.is(id)), up));
  }),
  claim('majority-not-connected', (scene) =>
    idsIn(scene).every(
      (id) =>
        !reachesMajority(scene, id) || !configurationIn(scene.is(id)).voters.flat().includes(id),
    ),
  ),
  claim('is-stuck', (scene, { leader }) => leads(scene, leader) && !canCommit(scene, leader)),
  claim(
    'stored-without-majority',
    (scene, { leader }) =>
      !canCommit(scene, leader) &&
      [...scene.history.logsOf(leader), scene.is(leader).log].some(
        (log) => log.last()?.command === lastRequest(scene),
      ),
  ),
  claim(
    'went-to-old-leader',
    ({ is }, { node, leader }) =>
      [node, leader].every((id) => is(id).leadership !== null) &&
      is(leader).currentTerm > is(node).currentTerm &&
      is(node).log.last()?.term === is(node).currentTerm,
  ),
  claim('no-leader-took', (scene, { count }) =>
    lastCommands(scene, count).every(({ before }) => !leaderIn(before)),
  ),
  claim(
    'was-forwarded',
    (scene, { call, node, leader }) => node !== leader && openCall(scene, call)?.to === node,
  ),
  claim('waits-at', (scene, { call, node }) => openCall(scene, call)?.to === node),
  claim('down-and-wiped', ({ processIs, is }, { nodes }) =>
    nodes.every((id) => processIs(id).status === 'down' && is(id).log.length === 0),
  ),
  claim(
    'request-given-up',
    (scene, { call }) =>
      openCall(scene, call) === undefined &&
      scene.history.changes.answers.some(({ answer }) =>
        isDeepStrictEqual(answer, { failure: 'timed-out' }),
      ),
  ),
  claim('request-failed', (scene, { call }) => openCall(scene, call) === undefined),
];

/** A server's state just after its latest restart. */
function restartedNode({ history }: Scene, id: NodeId): RaftNode {
  const isRestart = ({ before, after }: { before: World; after: World }) =>
    findServer(before, id)!.status === 'down' && findServer(after, id)!.status === 'up';
  return findServer(history.changes.commands.findLast(isRestart)!.after, id)!.node;
}

/** Claims about a restart, which a playing run's headline keeps for some time. */
export const restartClaims: readonly Claim[] = [
  claim('restarts-from-disk', (scene, { node }) => {
    const { currentTerm, votedFor, candidacy, leadership } = restartedNode(scene, node);
    const crash = scene.history.changes.stops.findLast(
      ({ id, after }) => id === node && findServer(after, id)!.status === 'down',
    );
    const was = crash && findServer(crash.before, node)!.node;
    return (
      (candidacy ?? leadership) === null &&
      (was === undefined ||
        (was.currentTerm <= currentTerm &&
          (was.currentTerm < currentTerm || was.votedFor === votedFor)))
    );
  }),
  claim(
    'returns-wiped',
    (scene, { node }) =>
      scene.history.hasLostDisk(node) && restartedNode(scene, node).log.length === 0,
  ),
  claim('was-lost', (scene, { node, loses }) => {
    const { currentTerm, votedFor, log } = restartedNode(scene, node);
    const isMissing = {
      currentTerm: currentTerm === 0,
      votedFor: votedFor === null,
      log: log.length === 0,
    };
    return loses.every((part) => typeof part === 'object' || isMissing[part]);
  }),
];
