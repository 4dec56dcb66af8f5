import { sentencesIn } from '../../../i18n/languages.js';
import { hintWords } from '../../../i18n/catalogs/hints.js';
import { wordingIn } from '../../../i18n/wording.js';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { isAside } from '../../store/detour.js';
import { letterAt } from '../../store/view-actions.js';
import type { Raftarium } from '../../store/store.js';
import type { Announcer } from '../../ui/announcer.js';
import { awaitsAnswer } from '../../ui/awaits-answer.js';
import {
  answerSince,
  changesOf,
  modesOf,
  momentOf,
  newsSince,
  selectionOf,
} from './announcements.js';

/** Controls announce their own state when a key changes it. */
const CONTROLS = 'button, input, select, textarea, [role="tab"]';

/** Announces the user's actions and the run's important events. */
export function narrate({ store }: Raftarium, announcer: Announcer): void {
  const hints = () => hintWords[store.getState().preferences.language];
  const words = () => ({ ...sentencesIn(store.getState().preferences.language), aloud: hints() });

  /** Names a scenario or lesson that was just opened. */
  async function introduce({ name, title, lesson }: Subject): Promise<void> {
    const { language } = store.getState().preferences;
    if (name === null) announcer.say(wordingIn(title ?? '', language));
    else {
      const { scenarioWords, titleOf } = await import('../../../i18n/catalogs/scenarios.js');
      announcer.say(titleOf(name, scenarioWords[language]));
    }
    if (lesson === undefined && !store.getState().playing) announcer.say(hints().paused);
  }

  store.subscribe((now, before) => {
    const isOther =
      now.subject?.name !== before.subject?.name || now.subject?.title !== before.subject?.title;
    if (now.subject !== null && isOther && now.moment !== before.moment)
      void introduce(now.subject);
    for (const sentence of modesOf(now, before, words())) announcer.say(sentence);
    if (isAside(before) && now.branch.id === before.left?.branch) announcer.say(hints().back);
    if (before.tool?.name === 'cut' && now.tool === null) announcer.say(hints().cutDone);
    const hasMoved = now.moment !== before.moment;
    // Queued announcements are outdated once the user leaves their moment.
    if (hasMoved && !now.playing) announcer.forget();
    announcer.say(selectionOf(now, before, words()) ?? '');
    const moment = momentOf(now, before, words());
    if (moment !== null) announcer.say(moment, 'moment');
    if (!now.playing) for (const { text } of answerSince(before, now, words())) announcer.say(text);
    if (letterAt(now) !== null && letterAt(before) === null) announcer.say(hints().paused);
    if (!now.playing || !hasMoved) return;
    for (const { subject, text } of newsSince(before, now, words())) announcer.tell(subject, text);
  });

  function onKeyDown({ key, target }: KeyboardEvent): void {
    const isShortcut = key.length === 1 && key !== ' ';
    if (!isShortcut && target instanceof Element && target.matches(CONTROLS)) return;
    const before = store.getState();
    if (key === ' ' && awaitsAnswer(before)) announcer.say(hints().asks);
    setTimeout(() => {
      for (const sentence of changesOf(store.getState(), before, words())) announcer.say(sentence);
    });
  }
  window.addEventListener('keydown', onKeyDown, { capture: true });
}
