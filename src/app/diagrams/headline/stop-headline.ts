import type { Words } from '../../../i18n/en/words.js';
import { localizeText } from '../../../i18n/localized-text.js';
import { sideEffectPhrases } from '../../../i18n/describe/side-effects.js';
import { formatPhrase, joinSentences } from '../../../i18n/phrases.js';
import type { StopExplanation, StopText } from '../../../teaching/scenarios/scenario-stops.js';
import { listStopNotes, type StopNote } from '../../../teaching/story/stop-notes.js';
import { currentStop, picturedStopText } from '../../store/playback/scenario-stops.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentHeadline } from './current-headline.js';
import type { HeadlineContent } from './episode-headline.js';
import { headlineForMoment } from './headline-content.js';

/** Returns the text that is displayed at the current stop. Returns null between stops and at the start. */
export function stopHeadlineOf(state: AppState, words: Words): HeadlineContent | null {
  const [stop, generated] = [currentStop(state), generatedStopHeadlineOf(state, words)];
  return stop && generated && withText(generated, stop, words);
}

/** Returns the text that the current stop has if nobody types over it. A written scenario has its original text. */
function generatedStopHeadlineOf(state: AppState, words: Words): HeadlineContent | null {
  const stop = currentStop(state);
  if (stop === null || stop.place === 'start') return null;
  if (stop.explains !== undefined) return headlineWithNotes(state, stop.explains, words);
  const written = picturedStopText(state);
  if (written !== null) return withText({ title: '', why: '' }, written, words);
  return headlineForMoment(state.moment, words, stop.event && [stop.event.fact]);
}

/** Returns the run's own headline. The voters replace its general sentence about them, and other notes follow it. */
function headlineWithNotes(
  state: AppState,
  explains: StopExplanation,
  words: Words,
): HeadlineContent {
  const notes = listStopNotes(state.moment, explains);
  if (notes.length === 0) return currentHeadline(state, words);
  const format = (note: StopNote): readonly string[] =>
    formatNote(note, state.moment.deviations.lines.length === 0, words);
  const voters = notes.filter(({ kind }) => kind === 'voters');
  const texts = { ...words.facts.texts, ...(voters.length > 0 && { 'majority-voted': '' }) };
  const headline = currentHeadline(state, { ...words, facts: { ...words.facts, texts } });
  const others = notes.filter((note) => !voters.includes(note));
  const sentences = [voters.flatMap(format), headline.why || [], others.flatMap(format)].flat();
  return { ...headline, why: joinSentences(words.facts, sentences) };
}

function formatNote(
  note: StopNote,
  isCorrectRaft: boolean,
  { facts, headline: { stopNotes } }: Words,
): readonly string[] {
  switch (note.kind) {
    case 'voters':
      return [stopNotes.voters(note.leader, facts.grammar.list(note.servers), isCorrectRaft)];
    case 'copies':
      return [stopNotes.copies(note.index, facts.grammar.list(note.servers), isCorrectRaft)];
    case 'uncommitted':
      return [stopNotes.uncommitted(note.leader, note.index)];
    case 'step-down':
      return sideEffectPhrases({ kind: 'stepped-down', node: note.leader, cause: note.reason }).map(
        (one) => formatPhrase(facts, one),
      );
  }
}

/** Replaces parts of a headline. The section of the paper belongs to the explanation, and is removed with it. */
function withText(base: HeadlineContent, text: StopText, { language }: Words): HeadlineContent {
  const title = localizeText(text.title ?? base.title, language);
  return text.why === undefined
    ? { ...base, title }
    : { title, why: localizeText(text.why, language) };
}
