import type { Configuration, Members } from '../../core/raft/configuration.js';
import type { Entry, Snapshot } from '../../core/raft/log.js';
import type { Sessions, State } from '../../core/server/state.js';
import { isCount, isText, listOf, orNothing, orNull, recordOf, shaped } from './checks.js';
import type { Check, Checks } from './checks.js';

/* Checks for the contents of a log, which appear in states, messages and facts. */

export const isNames = listOf(isText);

const BESIDES_VOTERS = { learners: isNames, addresses: orNothing(recordOf(isText)) };

export const isMembers: Check<Members> = shaped({ voters: isNames, ...BESIDES_VOTERS });

export const isConfiguration: Check<Configuration> = shaped({
  voters: (value): value is Configuration['voters'] =>
    listOf(isNames)(value) && [1, 2].includes(value.length),
  ...BESIDES_VOTERS,
});

export const NUMBERED = { client: isText, sequence: isCount };

export const isEntries = listOf(
  shaped<Entry>({
    term: isCount,
    command: isText,
    session: orNothing(shaped(NUMBERED)),
    configuration: orNothing(isConfiguration),
  }),
);

export const isSessions: Check<Sessions> = recordOf(
  shaped({ sequence: isCount, index: isCount, term: isCount, result: orNull(isText) }),
);

export const LAST_INCLUDED = { lastIncludedIndex: isCount, lastIncludedTerm: isCount };

export const SNAPSHOT: Checks<Snapshot> = {
  ...LAST_INCLUDED,
  lastConfig: orNull(isConfiguration),
  data: shaped<State>({ machine: recordOf(isText), sessions: isSessions }),
};
