import type { MembershipChangeRefusal } from '../../../src/core/raft/capability-facts.js';
import type { Claim } from '../claims.js';
import {
  configurationIn,
  entryIn,
  hasSameIds,
  isQuorum,
  majorityOf,
  countPerVoterSet,
  termIn,
} from '../paper-rules.js';
import { claim, claimsByUserOrNot } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { matchesVoterCount, lacksOnly } from '../quorum-counts.js';
import { electionTimeoutRange } from './leadership.js';

/** The configurations that a node adopts in this event. A leader can append several. */
const adoptedConfigurations = ({ configurations, is, titleNode }: Scene) => [
  ...configurations(titleNode).slice(1),
  configurationIn(is(titleNode)),
];

const countDifferences = (a: readonly string[], b: readonly string[]) =>
  [...a, ...b].filter((id) => a.includes(id) !== b.includes(id)).length;

const catchUpOf = ({ was, titleNode }: Scene) => was(titleNode).leadership?.beyond?.catchUp;

/** The servers that count towards an election or a commit. */
const supporters = (scene: Scene, values: { readonly node: string; readonly to?: number }) =>
  values.to === undefined
    ? scene.countedVoters(values.node)
    : scene.holders(values.node, values.to);

/** For each reason, whether it applies to the requested change. */
export function applicableRefusals(
  scene: Scene,
): Readonly<Record<MembershipChangeRefusal, boolean>> {
  const { voters = [], learners = [] } = scene.command('reconfigure') ?? {};
  const { capabilities } = scene.before;
  const node = scene.was(scene.actor);
  const { log, commitIndex, currentTerm, leadership } = node;
  const now = configurationIn(node);
  const changed = countDifferences(now.voters.at(-1) ?? [], voters);
  return {
    'not-leader': leadership === null,
    'no-voters': voters.length === 0,
    'named-twice': learners.some((id) => voters.includes(id)),
    unchanged: changed === 0 && hasSameIds(now.learners, learners),
    'no-learners': learners.length > 0 && !capabilities.includes('learners'),
    'fixed-voters':
      changed > 0 &&
      !capabilities.includes('joint-consensus') &&
      !capabilities.includes('single-server'),
    transferring: leadership?.beyond?.transfer != null,
    'under-way':
      leadership?.beyond?.catchUp !== undefined ||
      log.slice(commitIndex + 1).some(({ configuration }) => configuration !== undefined),
    'too-many': changed > 1,
    'no-commit-in-term': termIn(log, commitIndex) !== currentTerm,
  };
}

const REFUSALS = [
  'not-leader',
  'no-voters',
  'named-twice',
  'unchanged',
  'no-learners',
  'fixed-voters',
  'transferring',
  'under-way',
  'too-many',
  'no-commit-in-term',
] as const;

/** Claims about membership changes (§6, D§4). */
export const membershipClaims: readonly Claim[] = [
  ...(['says-yes', 'says-no'] as const).map((text) =>
    claim(text, (scene, { voter }) => {
      const response =
        scene.received('/request_vote', 'reply') ?? scene.received('/pre_vote', 'reply');
      return response?.to === voter && response.reply.voteGranted === (text === 'says-yes');
    }),
  ),
  claim(
    'yes-in-both',
    ({ was, countedVoters }, values) =>
      String(
        countPerVoterSet(configurationIn(was(values.node)), countedVoters(values.node)).map(
          ([count, size]) => [count, majorityOf(size)],
        ),
      ) === String([values.oldCount, values.oldNeeded, values.votes, values.needed]),
  ),
  ...(['old', 'new'] as const).map((which) =>
    claim(`lacks-${which}`, ({ was, countedVoters }, { node }) =>
      lacksOnly(which, configurationIn(was(node)), countedVoters(node)),
    ),
  ),
  claim(
    'wins-among',
    (scene, { node, term, share }) =>
      scene.was(node).leadership === null &&
      scene.is(node).candidacy === null &&
      scene.is(node).currentTerm === term &&
      matchesVoterCount(scene, share, configurationIn(scene.was(node)), scene.countedVoters(node)),
  ),
  claim(
    'commits-among',
    (scene, values) =>
      scene.hasCommitted(values.node, values.from, values.to) &&
      scene
        .configurations(values.node)
        .some((configuration) =>
          matchesVoterCount(scene, values.share, configuration, supporters(scene, values)),
        ),
  ),
  claim(
    'withholds-among',
    (scene, { node, index, share }) =>
      scene.is(node).commitIndex < index &&
      matchesVoterCount(scene, share, configurationIn(scene.was(node)), scene.holders(node, index)),
  ),
  claim('one-majority-wrong', (scene, values) =>
    scene
      .configurations(values.node)
      .some(
        (configuration) =>
          configuration.voters.length === 2 && !isQuorum(configuration, supporters(scene, values)),
      ),
  ),
  claim(
    'denies-non-voter',
    ({ was }, { node, candidate }) =>
      ![node, candidate].every((id) => configurationIn(was(node)).voters.flat().includes(id)),
  ),
  claim('non-voter-wrong', ({ before }, { node }) => before.oddities.mistakes[node] !== undefined),

  ...claimsByUserOrNot(
    'you-reconfigure',
    'is-to-reconfigure',
    (scene, { node }) => scene.command('reconfigure') !== null && scene.actor === node,
  ),
  claim(
    'stores-configuration',
    ({ was, is }, { node, index }) =>
      index > was(node).log.length && entryIn(is(node).log, index)?.configuration !== undefined,
  ),
  claim('goes-by-both', (scene) =>
    adoptedConfigurations(scene).some(({ voters }) => voters.length === 2),
  ),
  claim('two-majorities', (scene, { old, voters }) =>
    adoptedConfigurations(scene).some(
      (configuration) => configuration.voters.join('+') === [old, voters].join('+'),
    ),
  ),
  claim('goes-by', (scene, { voters }) =>
    adoptedConfigurations(scene).some(
      (configuration) =>
        configuration.voters.length === 1 && hasSameIds(configuration.voters.flat(), voters),
    ),
  ),
  claim('has-learners', (scene, { learners }) =>
    adoptedConfigurations(scene).some((configuration) =>
      hasSameIds(configuration.learners, learners),
    ),
  ),
  claim(
    'has-no-learners',
    ({ was, is }, { node }) =>
      configurationIn(was(node)).learners.length > 0 &&
      configurationIn(is(node)).learners.length === 0,
  ),
  claim(
    'belongs-nowhere',
    ({ is }, { node }) => configurationIn(is(node)).voters.flat().length === 0,
  ),
  claim('counts-at-once', ({ was, is }, { node }) => is(node).log !== was(node).log),
  claim('configuration-deleted', ({ was, is }, { node }) =>
    [...is(node).log].every(({ configuration }) => configuration !== configurationIn(was(node))),
  ),
  claim(
    'switches-directly-wrong',
    ({ was, is }, { node }) =>
      countDifferences(
        configurationIn(was(node)).voters.flat(),
        configurationIn(is(node)).voters.flat(),
      ) > 1,
  ),
  claim(
    'steps-down-removed',
    ({ is }, { node }) =>
      is(node).leadership === null && !configurationIn(is(node)).voters.flat().includes(node),
  ),
  claim(
    'refuses-change',
    ({ was, is, actor }, { node }) => actor === node && is(node).log === was(node).log,
  ),
  ...REFUSALS.map((reason) =>
    claim(`change-${reason}`, (scene) => applicableRefusals(scene)[reason]),
  ),

  claim('promotes-once-caught-up', (scene, { node, learners }) => {
    const isWaiting = scene.is(node).leadership?.beyond?.catchUp !== undefined;
    const voters = configurationIn(scene.is(node)).voters.flat();
    return learners.every(
      (id) =>
        scene.command('reconfigure')?.voters.includes(id) === true &&
        scene.configurations(node).some((configuration) => configuration.learners.includes(id)) &&
        (isWaiting
          ? !voters.includes(id)
          : voters.includes(id) && scene.matchOf(node, id) >= scene.was(node).log.length),
    );
  }),
  claim('learners-do-not-count', ({ after }) => after.capabilities.includes('learners')),
  claim('have-caught-up', (scene, { node, learners }) =>
    learners.every(
      (id) =>
        configurationIn(scene.is(node)).voters.flat().includes(id) &&
        scene.matchOf(node, id) >= (catchUpOf(scene)?.upTo ?? scene.was(node).log.length),
    ),
  ),
  claim(
    'round-was-short',
    (scene, { node }) =>
      scene.now - (catchUpOf(scene)?.since ?? scene.now) < electionTimeoutRange(scene, node)[1],
  ),
  claim(
    'gives-up-change',
    (scene, { node }) =>
      catchUpOf(scene) !== undefined &&
      scene.is(node).leadership?.beyond?.catchUp === undefined &&
      scene.configurations(node).length === 1,
  ),
  claim('learners-silent', (scene, { node, learners }) =>
    learners.every(
      (id) =>
        scene.msSince(
          scene.was(node).leadership?.beyond?.heardAt[id] ??
            scene.was(node).leadership!.beyond!.since,
        ) > electionTimeoutRange(scene, node)[1],
    ),
  ),
  claim('learners-stepped-down', ({ is }, { node }) => is(node).leadership === null),
  claim('learners-too-slow', (scene, { rounds }) => catchUpOf(scene)?.round === rounds),
];
