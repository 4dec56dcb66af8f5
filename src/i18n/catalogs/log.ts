import { enVotesAndLogMarks, type VotesAndLogMarksWords } from '../en/log.js';
import type { Language } from '../languages.js';
import { zhVotesAndLogMarks } from '../zh/log.js';

/** Loaded with the table of votes, and with the logs of a cluster that has capabilities. */
export const votesAndLogMarksWords: Readonly<Record<Language, VotesAndLogMarksWords>> = { en: enVotesAndLogMarks, zh: zhVotesAndLogMarks };
