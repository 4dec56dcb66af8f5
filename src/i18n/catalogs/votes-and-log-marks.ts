import { enVotesAndLogMarks, type VotesAndLogMarksWords } from '../en/votes-and-log-marks.js';
import type { Language } from '../languages.js';
import { zhVotesAndLogMarks } from '../zh/votes-and-log-marks.js';

/** Loaded with the table of votes, and with the logs of a cluster that has capabilities. */
export const votesAndLogMarksWords: Readonly<Record<Language, VotesAndLogMarksWords>> = {
  en: enVotesAndLogMarks,
  zh: zhVotesAndLogMarks,
};
