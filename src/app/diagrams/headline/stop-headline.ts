import type { Words } from '../../../i18n/en/words.js';
import { localizeText } from '../../../i18n/localized-text.js';
import { sideEffectPhrases } from '../../../i18n/describe/side-effects.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import { commandInSentence } from '../../../i18n/short-command-formats.js';
import { formatPhrase, joinSentences } from '../../../i18n/phrases.js';
import type { StopExplanation, StopText } from '../../../teaching/scenarios/scenario-stops.js';
import { mainChangeOf } from '../../../teaching/spans/summarize-span.js';
import { listStopNotes, type StopNote } from '../../../teaching/story/stop-notes.js';
import { currentStop, picturedStopText } from '../../store/playback/scenario-stops.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentEpisode } from '../../store/state/current-episode.js';
import { chooseHeadline } from './current-headline.js';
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

/** The notes that come before the headline's own explanation, because they describe what led to the stop. */
const LEADING_NOTES: ReadonlySet<StopNote['kind']> = new Set([
  'action',
  'requests',
  'timeouts',
  'voters',
]);

/** Returns the run's own headline with the stop's notes. The voters replace its general sentence about them. */
function headlineWithNotes(
  state: AppState,
  explains: StopExplanation,
  words: Words,
): HeadlineContent {
  const notes = listStopNotes(state.moment, explains);
  const format = (note: StopNote): readonly string[] =>
    formatNote(note, state.moment.deviations.lines.length === 0, words);
  const hasVoters = notes.some(({ kind }) => kind === 'voters');
  const headline = chooseHeadline(state, words, hasVoters ? ['majority-voted'] : []);
  const sentences = new Set([
    ...notes.filter(({ kind }) => LEADING_NOTES.has(kind)).flatMap(format),
    ...(headline.why ? [headline.why] : fallbackExplanation(state, explains, words)),
    ...notes.filter(({ kind }) => !LEADING_NOTES.has(kind)).flatMap(format),
  ]);
  return { ...headline, why: joinSentences(words.facts, [...sentences]) };
}

/** Returns the rule of Raft that applies to a stop's event or open question, or else a description of its last event. */
function fallbackExplanation(
  state: AppState,
  explains: StopExplanation,
  words: Words,
): readonly string[] {
  const { moment, span } = state;
  const { facts } = moment.world.event;
  const { episode } = currentEpisode(state);
  const rules: Readonly<Partial<Record<string, string>>> = words.headline.stopNotes.rules;
  const topic =
    explains === 'result' && episode.phase === 'open'
      ? episode.opening
      : mainChangeOf(span?.changes ?? [])?.fact;
  const rule = topic && rules[topic.kind];
  if (rule !== undefined && moment.deviations.lines.length === 0) return [rule];
  const { title, why } = headlineForMoment(moment, words, facts);
  // The explanation can refer to the title's subject as "it".
  return why ? [title, why] : [headlineForMoment(moment, words, []).title];
}

function formatNote(
  note: StopNote,
  isCorrectRaft: boolean,
  { facts, headline: { stopNotes } }: Words,
): readonly string[] {
  switch (note.kind) {
    case 'action':
      return [formatFactHeadline(facts, note.fact).title];
    case 'requests':
      return [
        stopNotes.requests(facts.grammar.list(note.commands.map((one) => commandInSentence(one)))),
      ];
    case 'timeouts':
      return [stopNotes.timeouts(note.node, note.from, note.to)];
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
