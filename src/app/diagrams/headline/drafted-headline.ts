import type { FactOfKind } from '../../../core/simulation/facts.js';
import { stopNoteWords } from '../../../i18n/catalogs/stop-notes.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatMs } from '../../../i18n/format-ms.js';
import type { Headline } from '../../../i18n/phrases.js';
import { listFinalSettings } from '../../../teaching/story/staged-settings.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentHeadline, currentSubjectOf } from './current-headline.js';
import { type HeadlineContent, formatSubject } from './headline-content.js';
import { activeStops } from '../../store/playback/scenario-stops.js';
import { compareRunPoints } from '../../../core/history/run-point.js';
import { choosePageReason } from '../../../teaching/headline/choose-page-reason.js';

/** Returns the text of a generated stop: the title of its step, and one reason for a reader who has missed other steps. */
export function draftedHeadline(state: AppState, words: Words): HeadlineContent {
  const { moment, lastStop, cellsShowCommands } = state;
  const settings = lastStop?.at === moment.world.time ? listFinalSettings(moment) : [];
  if (settings.length > 1 && settings.every((fact) => fact.kind === 'timer-set'))
    return timersHeadline(settings, words);
  const chosen = currentSubjectOf(state);
  if (chosen === null) return currentHeadline({ ...state, isAtRest: false }, words);
  const here = lastStop ?? { at: moment.world.time };
  const previous = activeStops(state).findLast((stop) => compareRunPoints(stop, here) < 0) ?? here;
  return formatSubject(
    chosen,
    words,
    cellsShowCommands,
    choosePageReason(chosen.subject, chosen.moment, previous),
  );
}

/** Describes the election timers that were set at one instant, which share a stop. */
function timersHeadline(
  timers: readonly FactOfKind<'timer-set'>[],
  { facts, language }: Words,
): Headline {
  const stopNotes = stopNoteWords[language];
  const { list, tidy = String } = facts.grammar;
  const times = timers
    .toSorted((a, b) => a.ms - b.ms)
    .map(({ node, ms }) => stopNotes.timer(node, formatMs(ms)));
  return {
    title: stopNotes.timersSet(list(timers.map(({ node }) => node).toSorted())),
    why: tidy(stopNotes.timers(list(times))),
  };
}
