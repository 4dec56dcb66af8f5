import type { Moment } from '../../../core/history/moment.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { Words } from '../../../i18n/en/words.js';
import { localizeText } from '../../../i18n/localized-text.js';
import type { StopText } from '../../../teaching/scenarios/scenario-stops.js';
import { currentStop, picturedStopText } from '../../store/playback/scenario-stops.js';
import type { AppState } from '../../store/state/app-state.js';
import { wordsForReader } from '../../../i18n/words-for-reader.js';
import { draftedHeadline } from './drafted-headline.js';
import { headlineForMoment, type HeadlineContent } from './headline-content.js';
import type { StoryEvent } from '../../../teaching/scenarios/story-items.js';

/** Returns the text that is displayed at the current stop. Returns null between stops and at the start. */
export function stopHeadlineOf(state: AppState, words: Words): HeadlineContent | null {
  const [stop, generated] = [
    currentStop(state),
    generatedStopHeadlineOf(state, wordsForReader(words)),
  ];
  return stop && generated && withText(generated, stop, words);
}

/** Returns true if an author wrote the explanation of the current stop, or of a scenario's start. */
export function hasAuthoredExplanation(state: AppState): boolean {
  const stop = currentStop(state);
  if (stop === null || stop.place === 'start') return true;
  return stop.why !== undefined || picturedStopText(state) !== null;
}

/** Returns the text that the current stop has if nobody types over it. A written scenario has its original text. */
function generatedStopHeadlineOf(state: AppState, words: Words): HeadlineContent | null {
  const stop = currentStop(state);
  if (stop === null || stop.place === 'start') return null;
  if (stop.explains !== undefined) return draftedHeadline(state, words);
  const written = picturedStopText(state);
  if (written !== null) return withText({ title: '', why: '' }, written, words);
  return headlineForMoment(
    state.moment,
    words,
    stop.event && [factOfStop(state.moment, stop.event)],
  );
}

/**
 * Returns a stop's fact as the moment has it, if the stop is about the moment's event. The stop can come from another
 * replay, and the headline gives details only for the facts of its moment.
 */
function factOfStop({ world }: Moment, { event, fact }: StoryEvent): Fact {
  const facts = event === world.events ? world.event.facts : [];
  return facts.findLast((own) => own.kind === fact.kind && nodeOf(own) === nodeOf(fact)) ?? fact;
}

const nodeOf = (fact: Fact): unknown => 'node' in fact && fact.node;

/** Replaces parts of a headline. The section of the paper belongs to the explanation, and is removed with it. */
function withText(base: HeadlineContent, text: StopText, { language }: Words): HeadlineContent {
  const title = localizeText(text.title ?? base.title, language);
  return text.why === undefined
    ? { ...base, title }
    : { title, why: localizeText(text.why, language) };
}
