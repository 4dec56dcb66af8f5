import type { Case } from './cases/case.js';
import { COMMAND_CASE } from './cases/command-case.js';
import { COMMIT_CASES } from './cases/commit-cases.js';
import { CONFLICT_REPAIR_CASE } from './cases/conflict-repair-case.js';
import { DISK_CASES } from './cases/disk-cases.js';
import { STARTS_ELECTION_CASE } from './cases/first-case.js';
import { HALF_COMMIT_CASE, HALF_VOTES_CASE } from './cases/four-server-cases.js';
import { LEADER_CASES } from './cases/leader-cases.js';
import { LOG_CASES } from './cases/log-cases.js';
import { SEED_CASE } from './cases/seed-case.js';
import { UP_TO_DATE_CASES } from './cases/up-to-date-cases.js';
import { VOTE_CASES } from './cases/vote-cases.js';
import { TABLE_CASES, TABLE_DISK_CASE } from './table/table-cases.js';

/** All test cases, in the order of the report. */
export const CASES: readonly Case[] = [
  STARTS_ELECTION_CASE,
  ...VOTE_CASES,
  SEED_CASE,
  HALF_VOTES_CASE,
  ...LOG_CASES,
  ...UP_TO_DATE_CASES,
  ...LEADER_CASES,
  CONFLICT_REPAIR_CASE,
  COMMAND_CASE,
  ...COMMIT_CASES,
  HALF_COMMIT_CASE,
  ...TABLE_CASES,
  ...DISK_CASES,
  TABLE_DISK_CASE,
];

/** Returns the case or group with this name, or else the cases whose name or title contains the text. */
export function selectCases(text: string): readonly Case[] {
  const wanted = text.trim().toLowerCase().replaceAll("'", '’');
  const named = CASES.filter(({ name, stage }) => name === wanted || stage === wanted);
  if (named.length > 0 || wanted === '') return named;
  return CASES.filter(({ name, title }) => `${name}\n${title.toLowerCase()}`.includes(wanted));
}
