import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import type { CommandRefusalReason } from '../../../src/core/simulation/facts.js';
import type { Claim } from '../claims.js';
import { configurationIn } from '../paper-rules.js';
import { claim, claimsByUserOrNot } from '../phrase-claims.js';
import type { Scene } from '../scene.js';

/** True if a command changed nothing. */
const isWithoutEffect = ({ before, after }: Scene) =>
  after.servers.every((server, i) => server === before.servers[i]) &&
  after.cuts === before.cuts &&
  after.settings === before.settings &&
  after.oddities === before.oddities;

const hasStrengthIn = ({ weather }: Scene['after'], above: number, atMost: number) =>
  weather !== null && weather.strength > above && weather.strength <= atMost;

/** A rejected command with its reason. */
const claimRefusal = (
  reason: CommandRefusalReason,
  holds: (scene: Scene, values: { readonly node: string }) => boolean,
): Claim => claim(reason, (scene, values) => isWithoutEffect(scene) && holds(scene, values));

/** Claims about the whole run, and about rejected commands. */
export const runSettingClaims: readonly Claim[] = [
  claim('no-stream', ({ after }) => after.stream === null),
  claim(
    'stream-to-leader',
    ({ after }, { every }) => after.stream?.to === 'leader' && after.stream.every === every,
  ),
  claim(
    'stream-to-node',
    ({ after }, { every, to: node }) => after.stream?.to === node && after.stream.every === every,
  ),
  ...(
    [
      ['another-cluster', 'figure-2'],
      ['another-cluster-in-memory', 'memory-only'],
    ] as const
  ).map(([text, preset]) =>
    claim(
      text,
      ({ after }, { nodes }) => after.servers.length === nodes && after.preset === preset,
    ),
  ),
  claim(
    'extended-cluster',
    ({ after }, { nodes, names }) =>
      after.servers.length === nodes &&
      names.length > 0 &&
      names.every(({ text }) => after.capabilities.includes(text)),
  ),
  claim('new-nodes', ({ after }) =>
    after.servers.every(({ node }) => node.currentTerm === 0 && node.log.length === 0),
  ),
  ...claimsByUserOrNot(
    'you-set',
    'is-set',
    ({ after }, { settings, percent }) =>
      String(Object.values(settings)) === String(Object.values(after.settings)) &&
      Math.abs(after.settings.loss * 100 - percent) <= 0.5,
  ),
  claim('entry-limit', ({ after }, { count }) => after.settings.entriesPerRequest === count),
  claim(
    'random-faults-off',
    ({ after }) =>
      after.weather === null &&
      after.cuts.length === 0 &&
      after.servers.every(({ status }) => status === 'up'),
  ),
  claim('random-faults-light', ({ after }) => hasStrengthIn(after, 0, 0.2)),
  claim('random-faults-rough', ({ after }) => hasStrengthIn(after, 0.2, 0.7)),
  claim('random-faults-storm', ({ after }) => hasStrengthIn(after, 0.7, 1)),
  claim('no-line-edited', ({ after }) => Object.keys(after.edits).length === 0),
  claim('line-edited', ({ after }) => Object.keys(after.edits).length === 1),
  claim('lines-edited', ({ after }, { count }) => Object.keys(after.edits).length === count),
  claim('no-bug-in', ({ after }, { node }) => after.oddities.mistakes[node] === undefined),
  claim('no-bugs', ({ after }) => Object.keys(after.oddities.mistakes).length === 0),
  claim('bug-in', ({ after }, { node }) => after.oddities.mistakes[node] !== undefined),
  claim('bug-in-all', ({ after }) =>
    after.servers.every(({ id }) => after.oddities.mistakes[id] !== undefined),
  ),

  claimRefusal('no-such-node', ({ before }, { node }) =>
    before.servers.every(({ id }) => id !== node),
  ),
  claimRefusal('no-such-link', ({ before }, { node }) =>
    before.servers.some(({ id }) => id === node),
  ),
  claimRefusal('node-down', ({ processWas }, { node }) => processWas(node).status === 'down'),
  claim('restart-first', () => true),
  claimRefusal('node-up', ({ processWas }, { node }) => processWas(node).status !== 'down'),
  claimRefusal('no-leader', ({ before }) =>
    before.servers.every(({ node }) => node.leadership === null),
  ),
  claim(
    'wait-or-choose',
    ({ before, after }) =>
      after.nextExchangeId === before.nextExchangeId &&
      after.servers.every(({ node }) => node.leadership === null),
  ),
  claimRefusal(
    'leader-has-no-election-timer',
    ({ was }, { node }) => was(node).leadership !== null,
  ),
  claimRefusal('not-a-command', (scene) => scene.command('request') !== null),
  claimRefusal(
    'no-such-message',
    ({ exchange }) =>
      exchange === null || exchange.held || !['request', 'reply'].includes(exchange.phase),
  ),
  claimRefusal('capability-off', (scene) => {
    const lacks = (name: CapabilityName) => !scene.before.capabilities.includes(name);
    if (scene.command('transfer')) return lacks('transfer');
    if (scene.command('compact')) return lacks('snapshots');
    if (scene.command('reconfigure'))
      return lacks('learners') && lacks('joint-consensus') && lacks('single-server');
    return lacks(scene.command('request')?.read === 'lease' ? 'lease-reads' : 'read-index');
  }),
  claimRefusal('leads-already', ({ was }, { node }) => was(node).leadership !== null),
  claimRefusal(
    'not-a-voter',
    ({ was, actor }, { node }) => !configurationIn(was(actor)).voters.flat().includes(node),
  ),
  claimRefusal(
    'not-applied',
    (scene, { node }) => (scene.command('compact')?.index ?? 0) > scene.was(node).lastApplied,
  ),
  claimRefusal(
    'nothing-to-compact',
    (scene, { node }) =>
      !scene.was(node).log.has(scene.command('compact')?.index ?? scene.was(node).lastApplied),
  ),
  claimRefusal('cannot-send', (scene, { node }) => {
    const { to = '', upTo = 0 } = scene.command('send') ?? {};
    const { leadership, log } = scene.was(node);
    const nextIndex = leadership?.nextIndex[to] ?? Infinity;
    return nextIndex <= log.start || nextIndex > upTo || upTo > log.length;
  }),
  claimRefusal('wrong-setting', () => true),
  claimRefusal('node-paused', ({ processWas }, { node }) => processWas(node).status === 'paused'),
  claim('thaw-first', () => true),
  claimRefusal(
    'node-not-paused',
    ({ processWas }, { node }) => processWas(node).status !== 'paused',
  ),
  claimRefusal(
    'no-heartbeat-timer',
    ({ was }, { node }) => was(node).leadership === null && was(node).candidacy === null,
  ),
  claimRefusal('no-election-timers', ({ before }) =>
    before.servers.every(({ status, node }) => status !== 'up' || node.electionTimer === null),
  ),
  claimRefusal(
    'node-in-two-groups',
    (scene, { node }) =>
      (scene.command('partition')?.groups.flat() ?? []).filter((id) => id === node).length > 1,
  ),
  claimRefusal('no-such-mistake', () => true),
  claimRefusal('unreadable-line', () => true),
];
