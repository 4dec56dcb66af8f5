import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import {
  capabilityLine,
  editableLine,
  formatMajorityCheck,
  codeLine,
  lineExecution,
  capabilityLines,
  structuralLine,
  type PseudocodeProcedure,
} from './pseudocode-line.js';

/**
 * Formats an elapsed time. Returns '' if it is infinite, as when an edited rule claims a leader that was never heard.
 */
const formatAgo = (ms: number): string => (Number.isFinite(ms) ? `${Math.round(ms)} ms ago` : '');

/** The procedures that Figure 2 does not have. Each belongs to a capability. */
export const CAPABILITY_PROCEDURES: readonly PseudocodeProcedure[] = [
  {
    id: 'pre-vote',
    head: 'on election timeout, before a new term:',
    lines: capabilityLines('pre-vote', [
      codeLine(
        1,
        'ask all: would I get your vote in term currentTerm + 1?',
        'pre-vote',
        'pre-vote-started',
        (f) => lineExecution(f.term === f.currentTerm + 1, `term = ${f.term}`),
      ),
      editableLine(
        ['pre-vote-answer', 'newer-pre-vote'],
        codeLine(
          1,
          'if a majority says yes: start election',
          'pre-vote',
          ['pre-vote-counted', 'election-started'],
          (f) =>
            f.kind === 'pre-vote-counted'
              ? lineExecution(f.despite === undefined, formatMajorityCheck(f.votes, f.needed, f))
              : '',
        ),
      ),
      codeLine(1, 'no answer yet: ask again', 'retry-rpc', 'votes-requested-again', (f) =>
        f.isPreVote ? f.from.join(', ') : null,
      ),
      codeLine(1, 'if no longer asking: ignore the answer', 'pre-vote', 'reply-ignored'),
      structuralLine(1, 'on the question (term, candidateId, lastLogIndex, lastLogTerm):'),
      codeLine(2, 'if term ≤ currentTerm: return no', 'pre-vote', 'pre-vote-refused', (f) =>
        f.reason === 'stale-term' ? `${f.term} ≤ ${f.currentTerm}` : null,
      ),
      editableLine(
        ['hears-leader'],
        codeLine(
          2,
          'if a leader was heard lately: return no',
          'pre-vote',
          'pre-vote-refused',
          (f) => (f.reason === 'has-leader' ? formatAgo(f.ago) : null),
        ),
      ),
      codeLine(2, 'if own log is more up to date: return no', 'pre-vote', 'pre-vote-refused', (f) =>
        f.reason === 'log-behind' ? '' : null,
      ),
      editableLine(
        ['pre-vote-resets-timer'],
        codeLine(2, 'return yes; keep term, vote and timer', 'pre-vote', 'pre-vote-granted', (f) =>
          lineExecution(!f.resetsTimer && f.despite === undefined, ''),
        ),
      ),
    ]),
  },
  {
    id: 'check-quorum',
    head: 'every heartbeat interval, on the leader:',
    lines: capabilityLines('check-quorum', [
      editableLine(
        ['checks-quorum', 'leader-contact'],
        codeLine(
          1,
          'if no majority replied within an election timeout: convert to follower',
          'check-quorum',
          'stepped-down',
          (f) =>
            'heard' in f
              ? formatMajorityCheck(f.heard, FIGURE_2_RULES.majority(f.clusterSize), f)
              : null,
        ),
      ),
      structuralLine(1, 'on RequestVote, on every server:'),
      editableLine(
        ['hears-leader', 'adopts-ignored-term'],
        codeLine(
          2,
          'if a leader was heard lately: ignore the request',
          'check-quorum',
          'vote-refused',
          (f) =>
            f.reason === 'has-leader'
              ? lineExecution(f.despite === undefined, formatAgo(f.ago))
              : null,
        ),
      ),
    ]),
  },
  {
    id: 'transfer',
    head: 'to hand over to another server:',
    lines: capabilityLines('transfer', [
      editableLine(
        ['commands-in-transfer'],
        codeLine(
          1,
          'take no commands; send it all missing entries',
          'transfer',
          'transfer-started',
          (f) => `missing = ${f.missing}`,
        ),
      ),
      codeLine(
        2,
        'refer clients to that server',
        'client-to-leader',
        'not-leader',
        (f) => f.successor ?? null,
      ),
      editableLine(
        ['caught-up'],
        codeLine(
          1,
          'when its log is complete: send TimeoutNow',
          'transfer',
          'timeout-now-sent',
          (f) => lineExecution(f.despite === undefined, ''),
        ),
      ),
      editableLine(
        ['transfer-fails'],
        codeLine(
          1,
          'after an election timeout: take commands again',
          'transfer',
          'transfer-given-up',
          (f) => (f.stepsDown ? null : ''),
        ),
      ),
      codeLine(1, 'if no longer leader: give up', 'transfer', 'transfer-given-up', (f) =>
        f.stepsDown ? '' : null,
      ),
      structuralLine(1, 'on TimeoutNow(term):'),
      codeLine(
        2,
        'if term = currentTerm: start election at once',
        'transfer',
        ['election-started', 'timeout-now-ignored'],
        (f) => {
          if (f.kind === 'election-started') return '';
          return f.term === f.currentTerm
            ? lineExecution(false, '')
            : `${f.term} ≠ ${f.currentTerm}`;
        },
      ),
    ]),
  },
  {
    id: 'reads',
    head: 'on a read from a client, on the leader:',
    lines: [
      ...capabilityLines('read-index', [
        codeLine(
          1,
          'if the client accepts a stale value: return it, on any server',
          'read-index',
          'read-locally',
        ),
        editableLine(
          ['knows-committed'],
          codeLine(1, 'wait until an entry of this term is committed', 'read-index', 'read-waits'),
        ),
        codeLine(
          1,
          'readIndex ← commitIndex; send heartbeats',
          'read-index',
          'read-taken',
          (f) => `readIndex = ${f.readIndex}`,
        ),
        codeLine(
          1,
          'wait until lastApplied ≥ readIndex',
          ['read-index', 'lease-reads'],
          ['read-confirmed', 'read-by-lease'],
          (f) => `readIndex = ${f.readIndex}`,
        ),
        editableLine(
          ['confirms-read'],
          codeLine(
            1,
            'when a majority has replied: return the value',
            'read-index',
            'read-confirmed',
            (f) =>
              lineExecution(
                f.despite !== 'too-few',
                formatMajorityCheck(f.heard, FIGURE_2_RULES.majority(f.clusterSize), f),
              ),
          ),
        ),
      ]),
      capabilityLine(
        'lease-reads',
        editableLine(
          ['lease', 'lease-after-restart', 'lease-in-transfer'],
          codeLine(
            1,
            'while the lease lasts: return the value at once',
            'lease-reads',
            'read-by-lease',
            (f) => lineExecution(f.despite === undefined, `${Math.floor(f.left)} ms left`),
          ),
        ),
      ),
    ],
  },
];
