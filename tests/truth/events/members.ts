import type { ChangeRefusal } from '../../../src/core/raft/capability-facts.js';
import type { Claim } from '../claims.js';
import {
  configurationIn,
  entryIn,
  isAlike,
  isQuorum,
  majorityOf,
  tallies,
  termIn,
} from '../paper.js';
import { claim, done } from '../said.js';
import type { Scene } from '../scene.js';
import { isShare, lacksOnly } from '../shares.js';
import { timeoutsOf } from './leadership.js';

/** The configurations that a node adopts in this event. A leader can append several. */
const adopted = ({ configurations, is, it }: Scene) => [
  ...configurations(it).slice(1),
  configurationIn(is(it)),
];

const moved = (a: readonly string[], b: readonly string[]) =>
  [...a, ...b].filter((id) => a.includes(id) !== b.includes(id)).length;

const catchUpOf = ({ was, it }: Scene) => was(it).leadership?.beyond?.catchUp;

/** The servers that count towards an election or a commit. */
const behind = (scene: Scene, f: { readonly node: string; readonly to?: number }) =>
  f.to === undefined ? scene.ballots(f.node) : scene.holders(f.node, f.to);

/** For each reason, whether it applies to the requested change. */
export function objections(scene: Scene): Readonly<Record<ChangeRefusal, boolean>> {
  const { voters = [], learners = [] } = scene.command('reconfigure') ?? {};
  const { capabilities } = scene.before;
  const node = scene.was(scene.actor);
  const { log, commitIndex, currentTerm, leadership } = node;
  const now = configurationIn(node);
  const changed = moved(now.voters.at(-1) ?? [], voters);
  return {
    'not-leader': leadership === null,
    'no-voters': voters.length === 0,
    'named-twice': learners.some((id) => voters.includes(id)),
    unchanged: changed === 0 && isAlike(now.learners, learners),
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
export const members: readonly Claim[] = [
  ...(['says-yes', 'says-no'] as const).map((text) =>
    claim(text, (scene, { voter }) => {
      const heard = scene.taken('/request_vote', 'reply') ?? scene.taken('/pre_vote', 'reply');
      return heard?.to === voter && heard.reply.voteGranted === (text === 'says-yes');
    }),
  ),
  claim(
    'yes-in-both',
    ({ was, ballots }, f) =>
      String(
        tallies(configurationIn(was(f.node)), ballots(f.node)).map(([count, size]) => [
          count,
          majorityOf(size),
        ]),
      ) === String([f.oldCount, f.oldNeeded, f.votes, f.needed]),
  ),
  ...(['old', 'new'] as const).map((which) =>
    claim(`lacks-${which}`, ({ was, ballots }, { node }) =>
      lacksOnly(which, configurationIn(was(node)), ballots(node)),
    ),
  ),
  claim(
    'wins-among',
    (scene, { node, term, share }) =>
      scene.was(node).leadership === null &&
      scene.is(node).candidacy === null &&
      scene.is(node).currentTerm === term &&
      isShare(scene, share, configurationIn(scene.was(node)), scene.ballots(node)),
  ),
  claim(
    'commits-among',
    (scene, f) =>
      scene.hasCommitted(f.node, f.from, f.to) &&
      scene.configurations(f.node).some((one) => isShare(scene, f.share, one, behind(scene, f))),
  ),
  claim(
    'withholds-among',
    (scene, { node, index, share }) =>
      scene.is(node).commitIndex < index &&
      isShare(scene, share, configurationIn(scene.was(node)), scene.holders(node, index)),
  ),
  claim('both-majorities', (scene, f) =>
    scene
      .configurations(f.node)
      .some((one) => one.voters.length === 2 && isQuorum(one, behind(scene, f))),
  ),
  claim('one-majority-wrong', (scene, f) =>
    scene
      .configurations(f.node)
      .some((one) => one.voters.length === 2 && !isQuorum(one, behind(scene, f))),
  ),
  claim(
    'denies-non-voter',
    ({ was }, { node, candidate }) =>
      ![node, candidate].every((id) => configurationIn(was(node)).voters.flat().includes(id)),
  ),
  claim('non-voter-wrong', ({ before }, { node }) => before.oddities.mistakes[node] !== undefined),

  ...done(
    'you-reconfigure',
    'is-to-reconfigure',
    (scene, { node }) => scene.command('reconfigure') !== null && scene.actor === node,
  ),
  claim(
    'stores-configuration',
    ({ was, is }, { node, index }) =>
      index > was(node).log.length && entryIn(is(node).log, index)?.configuration !== undefined,
  ),
  claim('goes-by-both', (scene) => adopted(scene).some(({ voters }) => voters.length === 2)),
  claim('two-majorities', (scene, { old, voters }) =>
    adopted(scene).some((one) => one.voters.join('+') === [old, voters].join('+')),
  ),
  claim('goes-by', (scene, { voters }) =>
    adopted(scene).some((one) => one.voters.length === 1 && isAlike(one.voters.flat(), voters)),
  ),
  claim('has-learners', (scene, { learners }) =>
    adopted(scene).some((one) => isAlike(one.learners, learners)),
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
      moved(configurationIn(was(node)).voters.flat(), configurationIn(is(node)).voters.flat()) > 1,
  ),
  claim(
    'steps-down-removed',
    ({ is }, { node }) =>
      is(node).leadership === null && !configurationIn(is(node)).voters.flat().includes(node),
  ),
  claim('led-until-committed', ({ is }, { node }) =>
    is(node)
      .log.slice(is(node).commitIndex + 1)
      .every(({ configuration }) => configuration === undefined),
  ),
  claim(
    'refuses-change',
    ({ was, is, actor }, { node }) => actor === node && is(node).log === was(node).log,
  ),
  ...REFUSALS.map((reason) => claim(`change-${reason}`, (scene) => objections(scene)[reason])),

  claim('promotes-once-caught-up', (scene, { node, learners }) => {
    const isWaiting = scene.is(node).leadership?.beyond?.catchUp !== undefined;
    const voters = configurationIn(scene.is(node)).voters.flat();
    return learners.every(
      (id) =>
        scene.command('reconfigure')?.voters.includes(id) === true &&
        scene.configurations(node).some((one) => one.learners.includes(id)) &&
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
      scene.now - (catchUpOf(scene)?.since ?? scene.now) < timeoutsOf(scene, node)[1],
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
        scene.now - (scene.was(node).leadership?.beyond?.heardAt[id] ?? 0) >
        timeoutsOf(scene, node)[1],
    ),
  ),
  claim('learners-too-slow', (scene, { rounds }) => catchUpOf(scene)?.round === rounds),
];
