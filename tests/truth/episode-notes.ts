import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { allEntries, leads, idsIn } from './outcomes.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

const markedEntries = (scene: Scene) =>
  allEntries(scene).filter(({ index, term }) => scene.isMarked(index, term));

const markedAt = (scene: Scene, index: number) =>
  markedEntries(scene).find((entry) => entry.index === index);

const hasFailedCall = ({ history }: Scene, command?: string): boolean =>
  history.changes.answers.some((end) => end.command === command && !('index' in end.answer));

/** Returns true if a call with this entry's command has failed, and the command is committed at two indexes. */
function isRepeated(scene: Scene, { index }: { readonly index: number }): boolean {
  const command = markedAt(scene, index)?.command;
  return (
    hasFailedCall(scene, command) &&
    markedEntries(scene).some((entry) => entry.command === command && entry.index !== index)
  );
}

const hasTimeouts = ({ after }: Scene, min: number, max: number): boolean =>
  String(after.settings.electionTimeout) === String([min, max]);

const hasFailedElection = ({ history }: Scene): boolean => history.changes.attemptsSinceWin > 1;

const roundTripOf = ({ after: { oddities, settings } }: Scene, a: string, b: string): number =>
  [`${a}>${b}`, `${b}>${a}`].reduce(
    (sum, link) => sum + (oddities.links[link]?.latency ?? settings.latency)[1],
    0,
  );

const shortestWaitOf = ({ after }: Scene, id: string): number =>
  Math.round(after.settings.electionTimeout[0] / (after.oddities.clocks[id] ?? 1));

/** Claims about the causes of elections, and about clients that disagree with the cluster. */
export const episodeNoteClaims: readonly Claim[] = [
  claim(
    'equal-timeouts',
    (scene, { min }) => hasTimeouts(scene, min, min) && hasFailedElection(scene),
  ),
  claim(
    'close-timeouts',
    (scene, { min, spread }) => hasTimeouts(scene, min, min + spread) && hasFailedElection(scene),
  ),
  claim('slow-votes', (scene, { roundTrip, min, max }) => {
    const ids = idsIn(scene);
    return (
      hasTimeouts(scene, min, max) &&
      roundTrip > min &&
      ids.some((a) => ids.some((b) => a !== b && roundTripOf(scene, a, b) === roundTrip))
    );
  }),
  claim(
    'slow-link',
    (scene, { node, voter, roundTrip }) =>
      hasFailedElection(scene) &&
      roundTrip === roundTripOf(scene, node, voter) &&
      roundTrip > Math.max(2 * scene.after.settings.latency[1], shortestWaitOf(scene, node)),
  ),
  claim(
    'fast-clock',
    (scene, { node, roundTrip, wait }) =>
      hasFailedElection(scene) &&
      wait === shortestWaitOf(scene, node) &&
      wait < Math.min(roundTrip, scene.after.settings.electionTimeout[0]) &&
      idsIn(scene).some((id) => id !== node && roundTripOf(scene, node, id) === roundTrip),
  ),
  claim(
    'lossy-network',
    ({ after }, { percent }) => Math.abs(after.settings.loss * 100 - percent) < 1,
  ),
  claim(
    'timed-out-first',
    (scene, { node, leader }) =>
      leads(scene, leader) &&
      scene.is(node).candidacy !== null &&
      scene.is(node).leaderId !== leader,
  ),
  claim('random-timeouts', (scene, { node, term }) => {
    const { history, after } = scene;
    const [min, max] = after.settings.electionTimeout;
    const later = history.changes.timeoutsSinceWin.filter((timeout) => timeout.term > term);
    return (
      min < max &&
      Object.keys({ ...after.edits, ...after.oddities.mistakes }).length === 0 &&
      history.leadersOf(term).length === 0 &&
      idsIn(scene).filter((id) => history.votesOf(id, term).includes(id)).length > 1 &&
      later.length > 0 &&
      later.every(({ id, isForced }) => id === node && !isForced)
    );
  }),
  claim(
    'was-elected-in',
    (scene, { node, term }) =>
      leads(scene, node, term) || scene.history.leadersOf(term).includes(node),
  ),
  claim(
    'no-op-committed',
    (scene, { leader }) =>
      leads(scene, leader) &&
      allEntries(scene).some(
        ({ index, term, command }) =>
          command === '' &&
          term === scene.is(leader).currentTerm &&
          index === scene.is(leader).commitIndex,
      ),
  ),
  claim('client-unaware', (scene, { command, index }) => {
    const full = markedAt(scene, index)?.command ?? '';
    const wasConfirmed = scene.history.changes.answers.some(
      (end) => end.command === full && 'index' in end.answer && end.answer.index === index,
    );
    return isShortFormOf(full, command) && hasFailedCall(scene, full) && !wasConfirmed;
  }),
  claim(
    'added-twice',
    (scene, values) =>
      isRepeated(scene, values) &&
      markedAt(scene, values.index)?.command ===
        `ADD ${values.key} ${Number(values.result) - Number(values.once)}`,
  ),
  claim('executed-again', isRepeated),
];
