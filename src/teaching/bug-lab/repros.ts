import { BUG_EDITS, type BugName } from '../../core/edits/bugs.js';
import { withRequiredCapabilities } from '../../core/raft/capabilities.js';
import type { BugRepro } from './repro-builders.js';
import { COMMITMENT_BUG_REPROS } from './repros/commitment.js';
import { ELECTION_BUG_REPROS } from './repros/elections.js';
import { BEGINNER_BUG_REPROS } from './repros/beginner-bugs.js';
import { LEADERSHIP_BUG_REPROS } from './repros/leadership.js';
import { LOG_BUG_REPROS } from './repros/log.js';
import { MEMBERSHIP_BUG_REPROS } from './repros/membership.js';
import { READ_BUG_REPROS } from './repros/reads.js';
import { STATE_MACHINE_BUG_REPROS } from './repros/snapshots-and-sessions.js';
import { capabilitiesNeededByEdits } from '../../core/edits/edit-requirements.js';

const BASE_REPROS: Readonly<Record<BugName, BugRepro>> = {
  ...BEGINNER_BUG_REPROS,
  ...ELECTION_BUG_REPROS,
  ...LOG_BUG_REPROS,
  ...COMMITMENT_BUG_REPROS,
  ...LEADERSHIP_BUG_REPROS,
  ...READ_BUG_REPROS,
  ...STATE_MACHINE_BUG_REPROS,
  ...MEMBERSHIP_BUG_REPROS,
};

/** The smallest run that shows each bug, in a cluster with the capabilities that the bug's lines belong to. */
export const BUG_REPROS = Object.fromEntries(
  Object.entries(BASE_REPROS).map(([name, repro]): [string, BugRepro] => {
    const required = capabilitiesNeededByEdits(BUG_EDITS[name as BugName]);
    return [
      name,
      {
        ...repro,
        capabilities: withRequiredCapabilities([...required, ...(repro.capabilities ?? [])]),
      },
    ];
  }),
) as typeof BASE_REPROS;

const bugNamesOf = (group: Partial<Record<BugName, BugRepro>>) =>
  Object.keys(group) as readonly BugName[];

/** The bugs in display order, starting with the most likely ones in a first Raft. */
export const BUG_GROUPS = {
  first: bugNamesOf(BEGINNER_BUG_REPROS),
  elections: bugNamesOf(ELECTION_BUG_REPROS),
  log: bugNamesOf(LOG_BUG_REPROS),
  commitment: bugNamesOf(COMMITMENT_BUG_REPROS),
  leaders: bugNamesOf(LEADERSHIP_BUG_REPROS),
  reads: bugNamesOf(READ_BUG_REPROS),
  state: bugNamesOf(STATE_MACHINE_BUG_REPROS),
  members: bugNamesOf(MEMBERSHIP_BUG_REPROS),
} as const;

export type BugGroupName = keyof typeof BUG_GROUPS;
