import type { CapabilityName } from '../../../core/raft/capabilities.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import type { FactOfKind } from '../../../core/simulation/facts.js';
import { CAPABILITY_PROCEDURES } from './capability-pseudocode.js';
import { MEMBERSHIP_PROCEDURES } from './membership-pseudocode.js';
import { SNAPSHOT_AND_SESSION_PROCEDURES } from './snapshot-session-pseudocode.js';
import {
  capabilityLine,
  editableLine,
  fallibleLine,
  formatMajorityCheck,
  codeLine,
  lineExecution,
  structuralLine,
  type PseudocodeLine,
  type PseudocodeProcedure,
} from './pseudocode-line.js';

const ELECTION_RULES = ['followers-2', 'candidates-4', 'pre-vote', 'transfer'] as const;
const APPEND_RULES = ['append-entries-2', 'append-entries-4'] as const;
const FOLLOWER_RULES = ['followers-1', 'candidates-3'] as const;

/** Says which case of fast log repair gave a new nextIndex. The text is empty if none did. */
function hintNote({ hint, conflictTerm, nextIndex }: FactOfKind<'next-index-lowered'>): string {
  if (hint === undefined) return '';
  if (hint === 'length') return `: its log ends at ${nextIndex - 1}`;
  return hint === 'shared-term'
    ? `: my term ${conflictTerm} ends at ${nextIndex - 1}`
    : `: I have no term ${conflictTerm}`;
}

/**
 * Figure 2 in the order in which a learner meets it: elections, replication, then the rules for all servers.
 * Procedures of capabilities follow.
 */
export const PSEUDOCODE_PROCEDURES: readonly PseudocodeProcedure[] = [
  {
    id: 'election',
    head: 'on election timeout:',
    lines: [
      codeLine(
        1,
        'convert to candidate',
        'followers-2',
        'election-started',
        (f) => `${f.waited} ms`,
      ),
      codeLine(
        1,
        'already a candidate: start a new election',
        'candidates-4',
        'election-started',
        (f) => `${f.waited} ms`,
      ),
      editableLine(
        ['election-term'],
        codeLine(1, 'currentTerm ← currentTerm + 1', ELECTION_RULES, 'election-started', (f) =>
          lineExecution(f.term === f.before + 1, `currentTerm = ${f.term}`),
        ),
      ),
      codeLine(
        1,
        'votedFor ← self',
        ELECTION_RULES,
        'election-started',
        (f) => `votedFor = ${f.node}`,
      ),
      editableLine(['disk-term', 'disk-vote'], structuralLine(1, 'save both to disk')),
      editableLine(
        ['election-timeout'],
        codeLine(1, 'reset election timer', ELECTION_RULES, 'election-started'),
      ),
      codeLine(
        1,
        'send RequestVote to all other servers',
        ELECTION_RULES,
        'election-started',
        (f) => (f.asked === 0 ? null : ''),
      ),
      codeLine(
        1,
        'no reply yet: send RequestVote again',
        'retry-rpc',
        'votes-requested-again',
        (f) => (f.isPreVote ? null : f.from.join(', ')),
      ),
    ],
  },
  {
    id: 'request-vote',
    head: 'RequestVote(term, candidateId, lastLogIndex, lastLogTerm):',
    lines: [
      editableLine(
        ['stale'],
        codeLine(1, 'if term < currentTerm:', 'request-vote-1', 'vote-refused', (f) =>
          f.reason === 'stale-term' ? `${f.term} < ${f.currentTerm}` : null,
        ),
      ),
      codeLine(2, 'return (currentTerm, false)', 'request-vote-1', 'vote-refused'),
      editableLine(
        ['vote'],
        codeLine(1, 'if votedFor ∉ {null, candidateId}:', 'request-vote-2', 'vote-refused', (f) =>
          f.reason === 'already-voted' ? `${f.votedFor} ∉ {null, ${f.candidate}}` : null,
        ),
      ),
      codeLine(2, 'return (currentTerm, false)', 'request-vote-2', 'vote-refused', (f) =>
        f.reason === 'already-voted' ? '' : null,
      ),
      editableLine(
        ['up-to-date'],
        codeLine(
          1,
          'if (lastLogTerm, lastLogIndex) < own last:',
          'request-vote-2',
          'vote-refused',
          (f) => {
            if (f.reason !== 'log-behind') return null;
            const last = `(${f.lastLogTerm}, ${f.lastLogIndex})`;
            const own = `(${f.ownLastLogTerm}, ${f.ownLastLogIndex})`;
            return f.despite === undefined
              ? `${last} < ${own}`
              : lineExecution(false, `${last} ≥ ${own}`);
          },
        ),
      ),
      codeLine(2, 'return (currentTerm, false)', 'request-vote-2', 'vote-refused', (f) =>
        f.reason === 'log-behind' ? '' : null,
      ),
      codeLine(
        1,
        'votedFor ← candidateId',
        'request-vote-2',
        'vote-granted',
        (f) => `votedFor = ${f.candidate}`,
      ),
      editableLine(
        ['vote-resets-timer'],
        codeLine(1, 'reset election timer', 'request-vote-2', 'vote-granted', (f) =>
          f.restartsTimer ? '' : null,
        ),
      ),
      codeLine(1, 'return (currentTerm, true)', 'request-vote-2', 'vote-granted'),
    ],
  },
  {
    id: 'vote-reply',
    head: 'on reply (term, voteGranted) to RequestVote:',
    lines: [
      codeLine(1, 'if no longer candidate: return', 'stale-reply', 'reply-ignored', (f) =>
        f.reason === 'election-over' ? '' : null,
      ),
      editableLine(
        ['count-vote'],
        codeLine(
          1,
          'if voteGranted for the first time: votes ← votes + 1',
          'candidates-2',
          'vote-counted',
          (f) => {
            const isCounted = f.granted && (!f.again || f.despite === 'twice');
            return isCounted ? lineExecution(f.despite !== 'twice', `votes = ${f.votes}`) : 'false';
          },
        ),
      ),
      editableLine(
        ['majority'],
        codeLine(
          1,
          'if votes ≥ majority: become leader',
          'candidates-2',
          ['vote-counted', 'became-leader'],
          (f, factsOfEvent) => {
            const needed =
              f.kind === 'vote-counted' ? f.needed : FIGURE_2_RULES.majority(f.clusterSize);
            const isEnough =
              f.votes >= needed && (f.old === undefined || f.old.count >= f.old.needed);
            const hasWon = factsOfEvent.some(({ kind }) => kind === 'became-leader');
            return lineExecution(
              f.kind === 'vote-counted' ? hasWon || !isEnough : isEnough,
              formatMajorityCheck(f.votes, needed, f),
            );
          },
        ),
      ),
    ],
  },
  {
    id: 'leader',
    head: 'become leader:',
    lines: [
      codeLine(1, 'nextIndex[i] ← last log index + 1', 'candidates-2', 'became-leader'),
      editableLine(
        ['first-match'],
        codeLine(1, 'matchIndex[i] ← 0', 'candidates-2', 'became-leader', (f) =>
          lineExecution(!f.remembers, ''),
        ),
      ),
      capabilityLine(
        'no-op',
        editableLine(
          ['first-entry', 'skips-no-op'],
          codeLine(1, 'append an empty entry of this term', 'no-op', 'entry-stored', (f) =>
            lineExecution(f.despite === undefined, `log[${f.index}].term = ${f.term}`),
          ),
        ),
      ),
      codeLine(1, 'send AppendEntries to all other servers', 'candidates-2', 'became-leader', (f) =>
        f.clusterSize === 1 ? null : '',
      ),
      editableLine(
        ['heartbeat-interval', 'leader-timer', 'heartbeat-entries'],
        structuralLine(1, 'every heartbeat interval:'),
      ),
      fallibleLine(
        ['send'],
        codeLine(2, 'send AppendEntries to all other servers', 'leaders-1', 'heartbeat-sent'),
      ),
    ],
  },
  {
    id: 'client',
    head: 'on command from client:',
    lines: [
      codeLine(1, 'if not leader: redirect to leader', 'client-to-leader', 'not-leader', (f) =>
        f.successor === undefined ? `leader = ${f.leader}` : null,
      ),
      codeLine(
        1,
        'append entry to log',
        'leaders-2',
        'entry-stored',
        (f) => `log[${f.index}].term = ${f.term}`,
      ),
      codeLine(
        1,
        'send AppendEntries where no reply is pending',
        'leaders-2',
        'entry-stored',
        (f) => (f.others === 0 ? null : `${f.sent} / ${f.others}`),
      ),
      structuralLine(1, 'respond after entry is applied'),
    ],
  },
  {
    id: 'append-entries',
    head: 'AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries[], leaderCommit):',
    lines: [
      editableLine(
        ['stale'],
        codeLine(1, 'if term < currentTerm:', 'append-entries-1', 'append-refused', (f) =>
          f.reason === 'stale-term' ? `${f.term} < ${f.currentTerm}` : null,
        ),
      ),
      codeLine(2, 'return (currentTerm, false)', 'append-entries-1', 'append-refused'),
      editableLine(['append-resets-timer'], structuralLine(1, 'reset election timer')),
      editableLine(
        ['vote-after-yielding', 'log-after-leading'],
        codeLine(
          1,
          'leader ← leaderId; convert to follower',
          FOLLOWER_RULES,
          'leader-recognised',
          (f) => (f.bySnapshot ? null : `leader = ${f.leader}`),
        ),
      ),
      fallibleLine(
        ['consistency-check'],
        editableLine(
          ['log-matches', 'checked', 'tells-length'],
          codeLine(
            1,
            'if log[prevLogIndex].term ≠ prevLogTerm:',
            'append-entries-2',
            ['append-refused', 'append-accepted'],
            (f) => {
              if ('despite' in f && f.despite === 'no-match') return lineExecution(false, 'true');
              if ('uncompared' in f || ('snapshot' in f && f.prevLogIndex < f.snapshot))
                return null;
              if (!('ownTerm' in f)) return 'false';
              return f.ownTerm === null
                ? `${f.prevLogIndex} > ${f.lastLogIndex}`
                : `log[${f.prevLogIndex}].term = ${f.ownTerm} ≠ ${f.prevLogTerm}`;
            },
          ),
        ),
      ),
      codeLine(2, 'return (currentTerm, false)', 'append-entries-2', 'append-refused'),
      capabilityLine(
        'fast-backup',
        editableLine(
          ['too-short', 'tells-conflict'],
          codeLine(
            2,
            'with the term of that entry and the first index of the term',
            'append-entries-2',
            'append-refused',
            (f) =>
              f.reason === 'other-term' && f.conflictIndex !== undefined
                ? `term ${f.ownTerm}, index ${f.conflictIndex}`
                : null,
          ),
        ),
      ),
      fallibleLine(
        ['conflict-check', 'read-request'],
        editableLine(
          ['conflict'],
          codeLine(
            1,
            'if an entry conflicts with a new one:',
            'append-entries-3',
            'entries-deleted',
            (f) =>
              f.despite === 'no-conflict'
                ? lineExecution(false, 'false')
                : `log[${f.from}].term = ${f.ownTerm} ≠ ${f.leaderTerm}`,
          ),
        ),
      ),
      editableLine(
        ['delete-to'],
        codeLine(2, 'delete it and all that follow', 'append-entries-3', 'entries-deleted', (f) =>
          lineExecution(
            f.despite !== 'tail-kept',
            f.from === f.to ? `log[${f.from}]` : `log[${f.from}…${f.to}]`,
          ),
        ),
      ),
      editableLine(
        ['append', 'disk-log'],
        codeLine(
          1,
          'append entries not already in the log',
          'append-entries-4',
          'append-accepted',
          (f) => lineExecution(f.despite !== 'stored-already', `${f.stored} / ${f.entries}`),
        ),
      ),
      codeLine(
        1,
        'if leaderCommit > commitIndex:',
        'append-entries-5',
        'commit-learned',
        (f) => `${f.leaderCommit} > ${f.from}`,
      ),
      editableLine(
        ['follower-commit'],
        codeLine(
          2,
          'raise commitIndex to min(leaderCommit, last new index)',
          'append-entries-5',
          'commit-learned',
          (f) => lineExecution(f.despite === undefined, `commitIndex = ${f.to}`),
        ),
      ),
      codeLine(1, 'return (currentTerm, true)', APPEND_RULES, 'append-accepted'),
    ],
  },
  {
    id: 'append-reply',
    head: 'on reply (term, success) to AppendEntries:',
    lines: [
      editableLine(['success'], structuralLine(1, 'if success:')),
      editableLine(
        ['match-index'],
        codeLine(
          2,
          'raise matchIndex to prevLogIndex + |entries|',
          'leaders-3',
          'append-acknowledged',
          (f) => {
            const deviates =
              typeof f.despite === 'object' &&
              f.matchIndex !== Math.max(f.before, f.despite.vouched);
            return lineExecution(!deviates, `matchIndex[${f.follower}] = ${f.matchIndex}`);
          },
        ),
      ),
      codeLine(2, 'raise nextIndex to the one after that', 'leaders-3', 'append-acknowledged'),
      structuralLine(1, 'else:'),
      {
        ...editableLine(
          ['next-index'],
          codeLine(2, 'decrement nextIndex', 'leaders-3', 'next-index-lowered', (f) =>
            lineExecution(
              f.nextIndex === f.before - 1,
              `nextIndex[${f.follower}] = ${f.nextIndex}`,
            ),
          ),
        ),
        replacedBy: 'fast-backup',
      },
      capabilityLine(
        'fast-backup',
        editableLine(
          ['after-hint', 'late-rejection'],
          codeLine(2, 'or skip what the reply rules out', 'leaders-3', 'next-index-lowered', (f) =>
            f.nextIndex < f.before - 1 ? `${f.before} → ${f.nextIndex}${hintNote(f)}` : null,
          ),
        ),
      ),
      codeLine(2, 'send AppendEntries again', 'leaders-3', 'next-index-lowered', (f) =>
        f.snapshot === undefined ? '' : null,
      ),
    ],
  },
  {
    id: 'commit',
    head: 'whenever the log grows or a matchIndex rises:',
    lines: [
      codeLine(
        1,
        'if exists N > commitIndex with',
        'leaders-4',
        'committed',
        (f) => `${f.to} > ${f.from}`,
      ),
      codeLine(
        3,
        'a majority (self included) has matchIndex ≥ N and',
        'leaders-4',
        ['committed', 'commit-withheld'],
        (f) =>
          lineExecution(
            !('despite' in f && f.despite === 'too-few'),
            `${f.copies} / ${f.clusterSize}`,
          ),
      ),
      fallibleLine(
        ['commit-check'],
        editableLine(
          ['commit'],
          codeLine(
            3,
            'log[N].term = currentTerm:',
            'leaders-4',
            ['committed', 'commit-withheld'],
            (f) => {
              if (f.kind === 'commit-withheld') return `${f.term} ≠ ${f.currentTerm}`;
              return f.despite === 'earlier-term' ? lineExecution(false, 'false') : '';
            },
          ),
        ),
      ),
      codeLine(2, 'commitIndex ← N', 'leaders-4', 'committed', (f) => `commitIndex = ${f.to}`),
    ],
  },
  {
    id: 'apply',
    head: 'whenever commitIndex rises:',
    lines: [
      codeLine(
        1,
        'while commitIndex > lastApplied:',
        'all-servers-1',
        'applied',
        (f) => `${f.to} > ${f.from}`,
      ),
      codeLine(
        2,
        'lastApplied ← lastApplied + 1',
        'all-servers-1',
        'applied',
        (f) => `lastApplied = ${f.to}`,
      ),
      fallibleLine(
        ['apply', 'apply-no-op'],
        codeLine(2, 'apply log[lastApplied] to state machine', 'all-servers-1', 'applied'),
      ),
    ],
  },
  {
    id: 'terms',
    head: 'on every request and reply, first:',
    lines: [
      editableLine(
        ['newer-request', 'newer-reply'],
        codeLine(
          1,
          'if term > currentTerm:',
          'all-servers-2',
          'term-adopted',
          (f) => `${f.to} > ${f.from}`,
        ),
      ),
      codeLine(
        2,
        'currentTerm ← term; votedFor ← null',
        'all-servers-2',
        'term-adopted',
        (f) => `currentTerm = ${f.to}`,
      ),
      codeLine(2, 'convert to follower', 'all-servers-2', 'term-adopted', (f) => f.role),
      editableLine(
        ['vote-reply', 'append-reply'],
        codeLine(
          1,
          'if reply to a request from an older term:',
          'stale-reply',
          'reply-ignored',
          (f) => (f.reason === 'older-term' ? `${f.requestTerm} ≠ ${f.currentTerm}` : null),
        ),
      ),
      codeLine(2, 'return', 'stale-reply', 'reply-ignored', (f) =>
        f.reason === 'older-term' ? '' : null,
      ),
    ],
  },
  ...CAPABILITY_PROCEDURES,
  ...SNAPSHOT_AND_SESSION_PROCEDURES,
  ...MEMBERSHIP_PROCEDURES,
];

/** Returns the pseudocode for a cluster, without the lines of capabilities that it lacks. */
export function proceduresForCapabilities(
  capabilities: readonly CapabilityName[],
): readonly PseudocodeProcedure[] {
  const isIncluded = ({ requires: capability }: PseudocodeLine) =>
    capability === undefined || capability.some((name) => capabilities.includes(name));
  const allowReplacement = (original: PseudocodeLine): PseudocodeLine =>
    original.replacedBy !== undefined && capabilities.includes(original.replacedBy)
      ? {
          ...original,
          executionFor(...facts) {
            const execution = original.executionFor(...facts);
            return execution?.asWritten === true ? execution : null;
          },
        }
      : original;
  return PSEUDOCODE_PROCEDURES.map((procedure) => ({
    ...procedure,
    lines: procedure.lines.filter(isIncluded).map(allowReplacement),
  })).filter(({ lines }) => lines.length > 0);
}
