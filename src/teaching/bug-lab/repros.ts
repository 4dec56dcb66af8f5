import { needsOf } from '../../core/edits/lines.js';
import { mistakes, type MistakeName } from '../../core/edits/bugs.js';
import { complete } from '../../core/raft/capabilities.js';
import type { Directed } from './repro-builders.js';
import { commitment } from './repros/commitment.js';
import { elections } from './repros/elections.js';
import { first } from './repros/first.js';
import { leaders } from './repros/leaders.js';
import { log } from './repros/log.js';
import { members } from './repros/members.js';
import { reads } from './repros/reads.js';
import { state } from './repros/state.js';

const written: Readonly<Record<MistakeName, Directed>> = {
  ...first,
  ...elections,
  ...log,
  ...commitment,
  ...leaders,
  ...reads,
  ...state,
  ...members,
};

/** The smallest run that shows each bug, in a cluster with the capabilities that the bug's lines belong to. */
export const runs = Object.fromEntries(
  Object.entries(written).map(([name, run]): [string, Directed] => {
    const needs = needsOf(mistakes[name as MistakeName]);
    return [name, { ...run, capabilities: complete([...needs, ...(run.capabilities ?? [])]) }];
  }),
) as typeof written;

const namesOf = (group: Partial<Record<MistakeName, Directed>>) =>
  Object.keys(group) as readonly MistakeName[];

/** The bugs in display order, starting with the most likely ones in a first Raft. */
export const GROUPS = {
  first: namesOf(first),
  elections: namesOf(elections),
  log: namesOf(log),
  commitment: namesOf(commitment),
  leaders: namesOf(leaders),
  reads: namesOf(reads),
  state: namesOf(state),
  members: namesOf(members),
} as const;

export type GroupName = keyof typeof GROUPS;
