import type { Machine } from '../../core/kv/machine.js';
import type { Beyond, Timer } from '../../core/raft/node.js';
import type { NodeState } from '../../core/server/event-stream.js';
import {
  isCount,
  isFlag,
  isNumber,
  isText,
  isTrue,
  listOf,
  orNothing,
  orNull,
  recordOf,
  shaped,
  type Check,
} from './checks.js';
import {
  isConfiguration,
  isEntries,
  isMembers,
  isNames,
  isSessions,
  SNAPSHOT,
} from './reading-log.js';

const isTimer: Check<Timer> = shaped({
  deadline: isNumber,
  duration: isNumber,
  unsure: orNothing(isNumber),
});
const isIndexes = recordOf(isCount);
const isLog: Check<NodeState['log']> = shaped({
  length: isCount,
  from: isCount,
  entries: isEntries,
  start: orNothing(isCount),
  snapshot: orNothing(shaped(SNAPSHOT)),
});
const isCandidacy: Check<NonNullable<NodeState['candidacy']>> = shaped({
  term: orNothing(isCount),
  isTransfer: orNothing(isTrue),
  granted: isNames,
  refused: isNames,
  retryTimer: orNull(isTimer),
});
const isBeyond: Check<Beyond> = shaped({
  since: isNumber,
  heardAt: recordOf(isNumber),
  transfer: orNull(shaped({ to: isText, since: isNumber, until: isNumber, isTold: isFlag })),
  catchUp: orNothing(
    shaped({
      members: isMembers,
      learners: isNames,
      round: isCount,
      since: isNumber,
      upTo: isCount,
    }),
  ),
  hasYielded: isFlag,
  reads: listOf(
    shaped({ call: isCount, command: isText, askedAt: isNumber, readIndex: orNull(isCount) }),
  ),
});
const isLeadership: Check<NonNullable<NodeState['leadership']>> = shaped({
  beyond: orNothing(isBeyond),
  nextIndex: isIndexes,
  matchIndex: isIndexes,
  heartbeatTimer: orNull(isTimer),
});
const isMachine: Check<Machine> = recordOf(isText);

const hasForm: Check<NodeState> = shaped({
  currentTerm: isCount,
  votedFor: orNull(isText),
  log: isLog,
  commitIndex: isCount,
  lastApplied: isCount,
  leaderId: orNull(isText),
  electionTimer: orNull(isTimer),
  candidacy: orNull(isCandidacy),
  leadership: orNull(isLeadership),
  leaderHeardAt: orNothing(isNumber),
  machine: isMachine,
  sessions: orNothing(isSessions),
  firstConfiguration: orNothing(isConfiguration),
  paused: isFlag,
  down: orNothing(isFlag),
  cut: isNames,
});

/** Applied entries must be committed, and committed ones must be in the log, because they are processed one by one. */
export const isState: Check<NodeState> = (value): value is NodeState =>
  hasForm(value) && value.lastApplied <= value.commitIndex && value.commitIndex <= value.log.length;
