import { enVotes, type VoteWords } from '../en/votes.js';
import type { Language } from '../languages.js';
import { zhVotes } from '../zh/votes.js';

/** The text of the table of votes, loaded with it. */
export const voteWords: Readonly<Record<Language, VoteWords>> = { en: enVotes, zh: zhVotes };
