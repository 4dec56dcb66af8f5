import type { CapabilityDecision } from '../../src/teaching/explain/predictions/capability-predictions.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import { appliedSince } from './applied-entries.js';
import type { Claim } from './claims.js';
import { actorStates } from './pseudocode.js';
import { applicableRefusals } from './events/members.js';
import { snapshotRequest } from './events/snapshots.js';
import { configurationIn, isQuorum, countPerVoterSet, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import { readConfirmers } from './quorum-counts.js';
import type { Scene } from './scene.js';

type AnswerPhrase<Q> = Q extends CapabilityDecision
  ? Phrase<Q['decision'], Q['given'] & Pick<Q, 'outcome'>>
  : never;

const claim = createPhraseClaimer<AnswerPhrase<CapabilityDecision>>();

const commits = (scene: Scene) =>
  actorStates(scene).after.commitIndex > actorStates(scene).before.commitIndex;

/** The change in the number of reads that wait. */
const pendingReadsChange = (scene: Scene) => {
  const [was = 0, is = 0] = Object.values(actorStates(scene)).map(
    ({ leadership }) => leadership?.beyond?.reads.length,
  );
  return is - was;
};

function missingMajorityOutcome(scene: Scene, ids: readonly string[]): string {
  const [old, next] = countPerVoterSet(configurationIn(actorStates(scene).before), ids).map(
    ([count, size]) => 2 * count <= size,
  );
  return `lacks-${old === true && next === true ? 'both' : old === true ? 'old' : next === true ? 'new' : 'none'}`;
}

/** The right answer to each question about a capability, from the worlds alone. */
export const predictionClaims: readonly Claim[] = [
  claim(
    'noOp',
    (scene, { outcome, index }) =>
      actorStates(scene).after.log.at(index).command === '' &&
      outcome === (commits(scene) ? 'commits-all' : 'commits-nothing'),
  ),
  claim('backup', (scene, { outcome, follower }) => {
    const [was = 0, is = 0] = Object.values(actorStates(scene)).map(
      ({ leadership }) => leadership?.nextIndex[follower],
    );
    return outcome === (was - is > 1 ? 'skips-back' : 'one-back');
  }),
  claim(
    'quorum',
    (scene, { outcome, silent, ms }) =>
      silent.length > 0 &&
      silent.every(
        (id) =>
          scene.msSince(actorStates(scene).before.leadership?.beyond?.heardAt[id] ?? -Infinity) >=
          ms,
      ) &&
      outcome === (actorStates(scene).after.leadership === null ? 'steps-down' : 'keeps-leading'),
  ),
  claim(
    'takeOver',
    (scene, { outcome }) => outcome === (scene.isUnchanged() ? 'ignores' : 'starts-election'),
  ),
  claim('read', (scene, { outcome }) => {
    const { log, commitIndex, currentTerm, leadership } = actorStates(scene).after;
    if (pendingReadsChange(scene) === 0) return outcome === 'answers';
    const waits =
      leadership?.beyond?.reads.at(-1)?.readIndex === null &&
      termIn(log, commitIndex) !== currentTerm;
    return outcome === (waits ? 'commits-first' : 'confirms-first');
  }),
  claim(
    'confirmation',
    (scene, { outcome, node, follower, isSentAfterRead }) =>
      isSentAfterRead === readConfirmers(scene, node)[0]?.includes(follower) &&
      outcome === (pendingReadsChange(scene) < 0 ? 'answers' : 'read-waits'),
  ),
  claim(
    'compacted',
    (scene, { outcome, node }) =>
      scene.sentBy(node, outcome === 'tries-again' ? '/append_entries' : '/install_snapshot')
        .length > 0,
  ),
  claim('snapshot', (scene, { outcome }) => {
    const { before, after } = actorStates(scene);
    if ((snapshotRequest(scene)?.term ?? 0) < before.currentTerm) return outcome === 'stale-term';
    if (after.log.snapshot === before.log.snapshot) return outcome === 'ignores';
    return outcome === (after.log.last() === undefined ? 'replaces-log' : 'keeps-newer');
  }),
  claim(
    'session',
    ({ before, after }, { outcome, index }) =>
      outcome ===
      (appliedSince(before, after).some((one) => one.index === index) ? 'executes' : 'skips'),
  ),
  claim('change', (scene, { outcome }) =>
    outcome === 'accepts' ? !scene.isUnchanged() : applicableRefusals(scene)[outcome],
  ),
  claim('configuration', (scene, { outcome, index }) => {
    const { after } = actorStates(scene);
    return (
      outcome === 'at-once' &&
      after.commitIndex < index &&
      configurationIn(after) === after.log.at(index).configuration
    );
  }),
  claim('join', ({ configurations }, { node, learners }) =>
    configurations(node).some((one) => learners.every((id) => one.learners.includes(id))),
  ),
  claim(
    'learnerCopy',
    (scene, { outcome, follower }) =>
      configurationIn(actorStates(scene).before).learners.includes(follower) &&
      outcome === (commits(scene) ? 'commits' : 'not-a-voter'),
  ),
  claim('voterCopy', (scene, { outcome, node, index }) =>
    outcome === 'commits'
      ? commits(scene)
      : !commits(scene) && !isQuorum(configurationIn(scene.is(node)), scene.holders(node, index)),
  ),
  claim(
    'jointCopy',
    (scene, { outcome, node, index }) =>
      outcome ===
      (commits(scene) ? 'commits' : missingMajorityOutcome(scene, scene.holders(node, index))),
  ),
  claim(
    'jointVote',
    (scene, { outcome, node }) =>
      outcome ===
      (scene.is(node).candidacy === null
        ? 'leads'
        : missingMajorityOutcome(scene, scene.countedVoters(node))),
  ),
];
