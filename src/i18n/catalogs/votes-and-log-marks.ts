import { enVotesAndLogMarks, type VotesAndLogMarksWords } from '../en/votes-and-log-marks.js';
import type { Language } from '../languages.js';
import { zhVotesAndLogMarks } from '../zh/votes-and-log-marks.js';

/**
 * The texts for the table of votes and for the logs of a cluster that has capabilities. They are loaded with either
 * view.
 */
export const votesAndLogMarksWords: Readonly<Record<Language, VotesAndLogMarksWords>> = {
  en: enVotesAndLogMarks,
  zh: zhVotesAndLogMarks,
};
