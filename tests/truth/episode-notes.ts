import type { EpisodeNotePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { idsIn } from './openings.js';
import { allEntries, leads } from './outcomes.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<EpisodeNotePhrase>();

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
  claim(
    'slow-heartbeats',
    (scene, { interval, min, max }) =>
      hasTimeouts(scene, min, max) &&
      scene.after.settings.heartbeatInterval === interval &&
      interval > max,
  ),
  claim(
    'tight-heartbeats',
    (scene, { interval, min, max }) =>
      hasTimeouts(scene, min, max) &&
      scene.after.settings.heartbeatInterval === interval &&
      interval >= min,
  ),
  claim('slow-votes', (scene, { roundTrip, min, max }) => {
    const { oddities, settings } = scene.after;
    const delay = (from: string, to: string): number =>
      (oddities.links[`${from}>${to}`]?.latency ?? settings.latency)[1];
    const ids = idsIn(scene);
    return (
      hasTimeouts(scene, min, max) &&
      roundTrip > min &&
      ids.some((a) => ids.some((b) => a !== b && delay(a, b) + delay(b, a) === roundTrip))
    );
  }),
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
  claim(
    'sessions-prevent-repeat',
    (scene, { index }) => markedAt(scene, index)?.session === undefined,
  ),
];
