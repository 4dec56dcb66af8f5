import type { EditableLineName } from '../../core/edits/editable-lines.js';

type Lines = readonly EditableLineName[];

const majority: Lines = ['majority', 'counts-learners', 'both-majorities', 'outsider-counts'];
const replies: Lines = ['success', 'match-index', 'append-reply', 'first-match'];
const logCheck: Lines = ['checked', 'log-matches'];
const votes: Lines = [...majority, 'count-vote', 'vote-reply', 'pre-vote-answer'];
const copies: Lines = [...majority, ...replies, ...logCheck, 'append', 'commit'];

/** The editable lines that determine whether a server has counted enough real votes or copies. */
export const COUNTING_LINES = { majority, replies, logCheck, votes, copies } as const;

/** Returns true if editing these lines can make a leader commit without the copies that Raft requires. */
export const mayMiscountCopies = (lines: Lines): boolean =>
  lines.some((line) => copies.includes(line));

/** Returns true if editing these lines can make a candidate win without the votes that Raft requires. */
export const mayMiscountVotes = (lines: Lines): boolean =>
  lines.some((line) => votes.includes(line));
