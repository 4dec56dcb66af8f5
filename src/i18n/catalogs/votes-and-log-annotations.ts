import {
  enVotesAndLogAnnotations,
  type VotesAndLogAnnotationsWords,
} from '../en/votes-and-log-annotations.js';
import type { Language } from '../languages.js';
import { zhVotesAndLogAnnotations } from '../zh/votes-and-log-annotations.js';

/**
 * The texts for the table of votes and for the logs of a cluster that has capabilities. They are loaded with either
 * view.
 */
export const votesAndLogAnnotationsWords: Readonly<Record<Language, VotesAndLogAnnotationsWords>> =
  {
    en: enVotesAndLogAnnotations,
    zh: zhVotesAndLogAnnotations,
  };
