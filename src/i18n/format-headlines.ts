import type { Fact } from '../core/simulation/facts.js';
import {
  frozenCandidatePhrases,
  lossReasonPhrases,
  splitCountPhrase,
} from './describe/election-outcomes.js';
import { type FactTitle, factTitle } from './describe/fact-titles.js';
import {
  commandAtIndexPhrase,
  entryByIndexPhrase,
  qualifiedCommandPhrase,
} from './describe/phrase-parts.js';
import { reasonPhrase } from './describe/reasons.js';
import { subjectTitle } from './describe/subject-titles.js';
import { formatPhrase, type PhrasesReturnedBy, type PhraseTemplates } from './phrases.js';

/** Every phrase that a language's headline texts must define. */
export type HeadlinePhrase =
  | FactTitle
  | PhrasesReturnedBy<{
      subject: typeof subjectTitle;
      reason: typeof reasonPhrase;
      loss: typeof lossReasonPhrases;
      frozen: typeof frozenCandidatePhrases;
      split: typeof splitCountPhrase;
      entry: typeof entryByIndexPhrase;
      command: typeof commandAtIndexPhrase | typeof qualifiedCommandPhrase;
    }>;

export const formatFactTitle = (texts: PhraseTemplates, fact: Fact): string =>
  formatPhrase(texts, factTitle(fact));
