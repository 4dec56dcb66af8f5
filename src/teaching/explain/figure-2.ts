import type { CapabilityName } from '../../core/raft/capabilities.js';
import { figure2 } from '../../core/raft/rules.js';
import { BEYOND } from './figure-2-capabilities.js';
import { MEMBERS } from './figure-2-members.js';
import { SNAPSHOTS } from './figure-2-snapshots.js';
import {
  beyond,
  editable,
  enough,
  line,
  mark,
  silent,
  type Line,
  type Procedure,
} from './pseudocode.js';

const ELECTION = ['followers-2', 'candidates-4', 'pre-vote', 'transfer'] as const;
const APPEND = ['append-entries-2', 'append-entries-4'] as const;
const FOLLOWS = ['followers-1', 'candidates-3'] as const;

/**
 * Figure 2 in the order in which a learner meets it: elections, replication, then the rules for all servers.
 * Procedures of capabilities follow.
 */
export const PROCEDURES: readonly Procedure[] = [
  {
    id: 'election',
    head: 'on election timeout:',
    lines: [
      line(1, 'convert to candidate', 'followers-2', 'election-started', (f) => `${f.waited} ms`),
      line(
        1,
        'already a candidate: start a new election',
        'candidates-4',
        'election-started',
        (f) => `${f.waited} ms`,
      ),
      editable(
        ['election-term'],
        line(1, 'currentTerm ← currentTerm + 1', ELECTION, 'election-started', (f) =>
          mark(f.term === f.before + 1, `currentTerm = ${f.term}`),
        ),
      ),
      line(1, 'votedFor ← self', ELECTION, 'election-started', (f) => `votedFor = ${f.node}`),
      editable(['disk-term', 'disk-vote'], silent(1, 'save both to disk')),
      editable(['election-timeout'], line(1, 'reset election timer', ELECTION, 'election-started')),
      line(1, 'send RequestVote to all other servers', ELECTION, 'election-started', (f) =>
        f.asked === 0 ? null : '',
      ),
      line(1, 'no reply yet: send RequestVote again', 'retry-rpc', 'votes-requested-again', (f) =>
        f.isPreVote ? null : f.from.join(', '),
      ),
    ],
  },
  {
    id: 'request-vote',
    head: 'RequestVote(term, candidateId, lastLogIndex, lastLogTerm):',
    lines: [
      editable(
        ['stale'],
        line(1, 'if term < currentTerm:', 'request-vote-1', 'vote-refused', (f) =>
          f.reason === 'stale-term' ? `${f.term} < ${f.currentTerm}` : null,
        ),
      ),
      line(2, 'return (currentTerm, false)', 'request-vote-1', 'vote-refused'),
      editable(
        ['vote'],
        line(1, 'if votedFor ∉ {null, candidateId}:', 'request-vote-2', 'vote-refused', (f) =>
          f.reason === 'already-voted' ? `${f.votedFor} ∉ {null, ${f.candidate}}` : null,
        ),
      ),
      line(2, 'return (currentTerm, false)', 'request-vote-2', 'vote-refused', (f) =>
        f.reason === 'already-voted' ? '' : null,
      ),
      editable(
        ['up-to-date'],
        line(
          1,
          'if (lastLogTerm, lastLogIndex) < own last:',
          'request-vote-2',
          'vote-refused',
          (f) => {
            if (f.reason !== 'log-behind') return null;
            const last = `(${f.lastLogTerm}, ${f.lastLogIndex})`;
            const own = `(${f.ownLastLogTerm}, ${f.ownLastLogIndex})`;
            return f.despite === undefined ? `${last} < ${own}` : mark(false, `${last} ≥ ${own}`);
          },
        ),
      ),
      line(2, 'return (currentTerm, false)', 'request-vote-2', 'vote-refused', (f) =>
        f.reason === 'log-behind' ? '' : null,
      ),
      line(
        1,
        'votedFor ← candidateId',
        'request-vote-2',
        'vote-granted',
        (f) => `votedFor = ${f.candidate}`,
      ),
      editable(
        ['vote-resets-timer'],
        line(1, 'reset election timer', 'request-vote-2', 'vote-granted', (f) =>
          f.restartsTimer ? '' : null,
        ),
      ),
      line(1, 'return (currentTerm, true)', 'request-vote-2', 'vote-granted'),
    ],
  },
  {
    id: 'vote-reply',
    head: 'on reply (term, voteGranted) to RequestVote:',
    lines: [
      line(1, 'if no longer candidate: return', 'stale-reply', 'reply-ignored', (f) =>
        f.reason === 'election-over' ? '' : null,
      ),
      editable(
        ['count-vote'],
        line(
          1,
          'if voteGranted for the first time: votes ← votes + 1',
          'candidates-2',
          'vote-counted',
          (f) => {
            const counts = f.granted && (!f.again || f.despite === 'twice');
            return counts ? mark(f.despite !== 'twice', `votes = ${f.votes}`) : 'false';
          },
        ),
      ),
      editable(
        ['majority'],
        line(
          1,
          'if votes ≥ majority: become leader',
          'candidates-2',
          ['vote-counted', 'became-leader'],
          (f) => {
            const needed = f.kind === 'vote-counted' ? f.needed : figure2.majority(f.clusterSize);
            const isEnough =
              f.votes >= needed && (f.old === undefined || f.old.count >= f.old.needed);
            return mark(f.kind === 'vote-counted' || isEnough, enough(f.votes, needed, f));
          },
        ),
      ),
    ],
  },
  {
    id: 'leader',
    head: 'become leader:',
    lines: [
      line(1, 'nextIndex[i] ← last log index + 1', 'candidates-2', 'became-leader'),
      editable(
        ['first-match'],
        line(1, 'matchIndex[i] ← 0', 'candidates-2', 'became-leader', (f) =>
          mark(!f.remembers, ''),
        ),
      ),
      beyond(
        'no-op',
        editable(
          ['first-entry', 'skips-no-op'],
          line(1, 'append an empty entry of this term', 'no-op', 'entry-stored', (f) =>
            mark(f.despite === undefined, `log[${f.index}].term = ${f.term}`),
          ),
        ),
      ),
      line(1, 'send AppendEntries to all other servers', 'candidates-2', 'became-leader', (f) =>
        f.clusterSize === 1 ? null : '',
      ),
      editable(
        ['heartbeat-interval', 'leader-timer', 'heartbeat-entries'],
        silent(1, 'every heartbeat interval:'),
      ),
      line(2, 'send AppendEntries to all other servers', 'leaders-1', 'heartbeat-sent'),
    ],
  },
  {
    id: 'client',
    head: 'on command from client:',
    lines: [
      line(1, 'if not leader: redirect to leader', 'client-to-leader', 'not-leader', (f) =>
        f.successor === undefined ? `leader = ${f.leader}` : null,
      ),
      line(
        1,
        'append entry to log',
        'leaders-2',
        'entry-stored',
        (f) => `log[${f.index}].term = ${f.term}`,
      ),
      line(1, 'send AppendEntries where no reply is pending', 'leaders-2', 'entry-stored', (f) =>
        f.others === 0 ? null : `${f.sent} / ${f.others}`,
      ),
      silent(1, 'respond after entry is applied'),
    ],
  },
  {
    id: 'append-entries',
    head: 'AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries[], leaderCommit):',
    lines: [
      editable(
        ['stale'],
        line(1, 'if term < currentTerm:', 'append-entries-1', 'append-refused', (f) =>
          f.reason === 'stale-term' ? `${f.term} < ${f.currentTerm}` : null,
        ),
      ),
      line(2, 'return (currentTerm, false)', 'append-entries-1', 'append-refused'),
      editable(['append-resets-timer'], silent(1, 'reset election timer')),
      editable(
        ['vote-after-yielding', 'log-after-leading'],
        line(1, 'leader ← leaderId; convert to follower', FOLLOWS, 'leader-recognised', (f) =>
          f.bySnapshot ? null : `leader = ${f.leader}`,
        ),
      ),
      editable(
        ['log-matches', 'checked', 'tells-length'],
        line(
          1,
          'if log[prevLogIndex].term ≠ prevLogTerm:',
          'append-entries-2',
          ['append-refused', 'append-accepted'],
          (f) => {
            if ('despite' in f && f.despite === 'no-match') return mark(false, 'true');
            if ('uncompared' in f || ('snapshot' in f && f.prevLogIndex < f.snapshot)) return null;
            if (!('ownTerm' in f)) return 'false';
            return f.ownTerm === null
              ? `${f.prevLogIndex} > ${f.lastLogIndex}`
              : `log[${f.prevLogIndex}].term = ${f.ownTerm} ≠ ${f.prevLogTerm}`;
          },
        ),
      ),
      line(2, 'return (currentTerm, false)', 'append-entries-2', 'append-refused'),
      beyond(
        'fast-backup',
        editable(
          ['too-short', 'tells-conflict'],
          line(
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
      editable(
        ['conflict'],
        line(
          1,
          'if an entry conflicts with a new one:',
          'append-entries-3',
          'entries-deleted',
          (f) =>
            f.despite === 'no-conflict'
              ? mark(false, 'false')
              : `log[${f.from}].term = ${f.ownTerm} ≠ ${f.leaderTerm}`,
        ),
      ),
      editable(
        ['delete-to'],
        line(2, 'delete it and all that follow', 'append-entries-3', 'entries-deleted', (f) =>
          mark(
            f.despite !== 'tail-kept',
            f.from === f.to ? `log[${f.from}]` : `log[${f.from}…${f.to}]`,
          ),
        ),
      ),
      editable(
        ['append', 'disk-log'],
        line(
          1,
          'append entries not already in the log',
          'append-entries-4',
          'append-accepted',
          (f) => mark(f.despite !== 'stored-already', `${f.stored} / ${f.entries}`),
        ),
      ),
      line(
        1,
        'if leaderCommit > commitIndex:',
        'append-entries-5',
        'commit-learned',
        (f) => `${f.leaderCommit} > ${f.from}`,
      ),
      editable(
        ['follower-commit'],
        line(
          2,
          'raise commitIndex to min(leaderCommit, last new index)',
          'append-entries-5',
          'commit-learned',
          (f) => mark(f.despite === undefined, `commitIndex = ${f.to}`),
        ),
      ),
      line(1, 'return (currentTerm, true)', APPEND, 'append-accepted'),
    ],
  },
  {
    id: 'append-reply',
    head: 'on reply (term, success) to AppendEntries:',
    lines: [
      editable(['success'], silent(1, 'if success:')),
      editable(
        ['match-index'],
        line(
          2,
          'raise matchIndex to prevLogIndex + |entries|',
          'leaders-3',
          'append-acknowledged',
          (f) => {
            const isOther =
              typeof f.despite === 'object' &&
              f.matchIndex !== Math.max(f.before, f.despite.vouched);
            return mark(!isOther, `matchIndex[${f.follower}] = ${f.matchIndex}`);
          },
        ),
      ),
      line(2, 'raise nextIndex to the one after that', 'leaders-3', 'append-acknowledged'),
      silent(1, 'else:'),
      {
        ...editable(
          ['next-index'],
          line(2, 'decrement nextIndex', 'leaders-3', 'next-index-lowered', (f) =>
            mark(f.nextIndex === f.before - 1, `nextIndex[${f.follower}] = ${f.nextIndex}`),
          ),
        ),
        unless: 'fast-backup',
      },
      beyond(
        'fast-backup',
        editable(
          ['after-hint', 'late-rejection'],
          line(2, 'or skip what the reply rules out', 'leaders-3', 'next-index-lowered', (f) =>
            f.nextIndex < f.before - 1 ? `${f.before} → ${f.nextIndex}` : null,
          ),
        ),
      ),
      line(2, 'send AppendEntries again', 'leaders-3', 'next-index-lowered', (f) =>
        f.snapshot === undefined ? '' : null,
      ),
    ],
  },
  {
    id: 'commit',
    head: 'whenever a matchIndex rises:',
    lines: [
      line(
        1,
        'if exists N > commitIndex with',
        'leaders-4',
        'committed',
        (f) => `${f.to} > ${f.from}`,
      ),
      line(
        3,
        'a majority (self included) has matchIndex ≥ N and',
        'leaders-4',
        ['committed', 'commit-withheld'],
        (f) => mark(!('despite' in f && f.despite === 'too-few'), `${f.copies} / ${f.clusterSize}`),
      ),
      editable(
        ['commit'],
        line(
          3,
          'log[N].term = currentTerm:',
          'leaders-4',
          ['committed', 'commit-withheld'],
          (f) => {
            if (f.kind === 'commit-withheld') return `${f.term} ≠ ${f.currentTerm}`;
            return f.despite === 'earlier-term' ? mark(false, 'false') : '';
          },
        ),
      ),
      line(2, 'commitIndex ← N', 'leaders-4', 'committed', (f) => `commitIndex = ${f.to}`),
    ],
  },
  {
    id: 'apply',
    head: 'whenever commitIndex rises:',
    lines: [
      line(
        1,
        'while commitIndex > lastApplied:',
        'all-servers-1',
        'applied',
        (f) => `${f.to} > ${f.from}`,
      ),
      line(
        2,
        'lastApplied ← lastApplied + 1',
        'all-servers-1',
        'applied',
        (f) => `lastApplied = ${f.to}`,
      ),
      line(2, 'apply log[lastApplied] to state machine', 'all-servers-1', 'applied'),
    ],
  },
  {
    id: 'terms',
    head: 'on every request and reply, first:',
    lines: [
      editable(
        ['newer-request', 'newer-reply'],
        line(
          1,
          'if term > currentTerm:',
          'all-servers-2',
          'term-adopted',
          (f) => `${f.to} > ${f.from}`,
        ),
      ),
      line(
        2,
        'currentTerm ← term; votedFor ← null',
        'all-servers-2',
        'term-adopted',
        (f) => `currentTerm = ${f.to}`,
      ),
      line(2, 'convert to follower', 'all-servers-2', 'term-adopted', (f) => f.role),
      editable(
        ['vote-reply', 'append-reply'],
        line(1, 'if reply to a request from an older term:', 'stale-reply', 'reply-ignored', (f) =>
          f.reason === 'older-term' ? `${f.requestTerm} ≠ ${f.currentTerm}` : null,
        ),
      ),
      line(2, 'return', 'stale-reply', 'reply-ignored', (f) =>
        f.reason === 'older-term' ? '' : null,
      ),
    ],
  },
  ...BEYOND,
  ...SNAPSHOTS,
  ...MEMBERS,
];

/** Leaves out the lines of capabilities that the cluster lacks. */
export function proceduresWith(capabilities: readonly CapabilityName[]): readonly Procedure[] {
  const isRun = ({ beyond: capability }: Line) =>
    capability === undefined || capability.some((one) => capabilities.includes(one));
  const excused = (one: Line): Line =>
    one.unless !== undefined && capabilities.includes(one.unless)
      ? { ...one, told: (fact) => (one.told(fact)?.asWritten === true ? one.told(fact) : null) }
      : one;
  return PROCEDURES.map((procedure) => ({
    ...procedure,
    lines: procedure.lines.filter(isRun).map(excused),
  })).filter(({ lines }) => lines.length > 0);
}
