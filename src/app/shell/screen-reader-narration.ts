import { headlineKindOf } from '../diagrams/headline/headline-source.js';
import { loadedWords } from '../../i18n/languages.js';
import { announcementWords } from '../../i18n/catalogs/screen-reader-announcements.js';
import { localizeText } from '../../i18n/localized-text.js';
import type { RunDescription } from '../../teaching/scenarios/run-description.js';
import { detourStartOf, isOnDetour } from '../store/modes/detour.js';
import { currentStop } from '../store/playback/scenario-stops.js';
import type { Raftarium } from '../store/store.js';
import type { ScreenReaderAnnouncer } from '../ui/screen-reader-announcer.js';
import { isAwaitingQuizAnswer } from '../store/modes/is-awaiting-quiz-answer.js';
import {
  describeNewClientReply,
  describeShortcutEffects,
  describeViewAndModeChanges,
  describeMomentChange,
  describeNewHeadline,
  describeUndoOrRedo,
  reportsClientReplies,
} from '../diagrams/headline/screen-reader-announcements.js';
import { describeSelectionChange } from '../diagrams/stage/selection-announcement.js';

/** Matches controls, which announce their own state when a key changes it. */
const CONTROL_SELECTOR = 'button, input, select, textarea, [role="tab"]';

/** Announces the user's actions, and the headlines of a playing run. */
export function startScreenReaderNarration(
  { store }: Raftarium,
  announcer: ScreenReaderAnnouncer,
): void {
  const hints = () => announcementWords[store.getState().preferences.language];
  const words = () => ({ ...loadedWords(store.getState().preferences.language), aloud: hints() });

  /** Names a scenario or lesson that was just opened. */
  async function announceRunDescription({ name, title, lesson }: RunDescription): Promise<void> {
    const { language } = store.getState().preferences;
    if (name === null) announcer.announceNow(localizeText(title ?? '', language));
    else {
      const { scenarioWords, scenarioTitle } = await import('../../i18n/catalogs/scenarios.js');
      announcer.announceNow(scenarioTitle(name, scenarioWords[language]));
    }
    if (lesson === undefined && !store.getState().playing) announcer.announceNow(hints().paused);
  }

  store.subscribe((now, before) => {
    const hasNewDescription =
      now.runDescription?.name !== before.runDescription?.name ||
      now.runDescription?.title !== before.runDescription?.title;
    if (now.runDescription !== null && hasNewDescription && now.moment !== before.moment)
      void announceRunDescription(now.runDescription);
    for (const sentence of describeViewAndModeChanges(now, before, words()))
      announcer.announceNow(sentence);
    if (isOnDetour(before) && now.branch.id === detourStartOf(before)?.branch)
      announcer.announceNow(hints().back);
    announcer.announceNow(describeUndoOrRedo(now, before, words()) ?? '');
    const hasMoved = now.moment !== before.moment;
    // Discard queued announcements when the user moves to another moment, because they are now outdated.
    if (hasMoved && !now.playing) announcer.clearQueue();
    announcer.announceNow(describeSelectionChange(now, before, words()) ?? '');
    const stop = currentStop(now);
    if (stop !== null && stop.place !== 'start' && headlineKindOf(now) !== 'broken') {
      // The stop's headline announces itself.
      if (stop !== currentStop(before)) announcer.clearQueue();
      if (before.playing && !now.playing) announcer.announceNow(hints().paused);
      return;
    }
    const momentText = describeMomentChange(now, before, words());
    if (momentText !== null) {
      announcer.clearQueue();
      announcer.announceNow(momentText, 'moment');
    }
    const reply = describeNewClientReply(before, now, words());
    if (!now.playing) {
      if (reply !== null && !(momentText && reportsClientReplies(now)))
        announcer.announceNow(reply);
      return;
    }
    if (reply !== null) announcer.enqueue('reply', reply);
    // Queue the new headline only if `momentText` has not just announced it, as happens after a user action.
    const headline = momentText === null ? describeNewHeadline(before, now, words()) : null;
    if (headline !== null) announcer.enqueue('headline', headline);
  });

  function onKeyDown({ key, target }: KeyboardEvent): void {
    const isShortcut = key.length === 1 && key !== ' ';
    if (!isShortcut && target instanceof Element && target.matches(CONTROL_SELECTOR)) return;
    const before = store.getState();
    if (key === ' ' && isAwaitingQuizAnswer(before)) announcer.announceNow(hints().asks);
    setTimeout(() => {
      for (const sentence of describeShortcutEffects(store.getState(), before, words()))
        announcer.announceNow(sentence);
    });
  }
  window.addEventListener('keydown', onKeyDown, { capture: true });
}
