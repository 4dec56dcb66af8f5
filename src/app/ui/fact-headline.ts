import type { Moment } from '../../core/history/moment.js';
import type { Fact } from '../../core/simulation/facts.js';
import { factTitle } from '../../i18n/describe/fact-titles.js';
import { reasonPhrase } from '../../i18n/describe/reasons.js';
import {
  formatHeadline,
  type Headline,
  type Phrase,
  type PhraseTemplates,
} from '../../i18n/phrases.js';
import { chooseFactReason } from '../../teaching/headline/choose-reason.js';
import { useAppState, useWords } from './app-context.js';

/** Describes one fact, with the values that it compared. The reason states no rule that the run at `moment` can break. */
export function formatFactHeadline(texts: PhraseTemplates, fact: Fact, moment: Moment): Headline {
  const reason = chooseFactReason(fact, moment);
  const title: Phrase = factTitle(fact);
  const why: readonly Phrase[] = reason === null ? [] : [reasonPhrase(reason)];
  return formatHeadline(texts, [title, ...why]);
}

/** Returns the reason for a fact in the run at the playhead, or an empty string. */
export function useFactReason(fact: Fact | null | undefined): string {
  const { facts } = useWords();
  return useAppState(({ moment }) => (fact && formatFactHeadline(facts, fact, moment).why) ?? '');
}
