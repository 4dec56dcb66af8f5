import type { Fact } from '../../../core/simulation/facts.js';
import { stopNoteWords } from '../../../i18n/catalogs/stop-notes.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import { formatMs } from '../../../i18n/format-ms.js';
import { joinSentences, type Headline } from '../../../i18n/phrases.js';

/** Describes several settings that share a stop. */
export function settingsHeadline(settings: readonly Fact[], { facts, language }: Words): Headline {
  const stopNotes = stopNoteWords[language];
  const { list, tidy = String } = facts.grammar;
  const timers = settings.filter((fact) => fact.kind === 'timer-set');
  if (timers.length < settings.length) {
    const sentences = settings.map((fact) => formatFactHeadline(facts, fact).title);
    return { title: stopNotes.settingsChange, why: joinSentences(facts, sentences) };
  }
  const times = timers
    .toSorted((a, b) => a.ms - b.ms)
    .map(({ node, ms }) => stopNotes.timer(node, formatMs(ms)));
  return {
    title: stopNotes.timersSet(list(timers.map(({ node }) => node).toSorted())),
    why: tidy(stopNotes.timers(list(times))),
  };
}
