import { figure2 } from '../../core/raft/rules.js';
import {
  beyond,
  editable,
  enough,
  line,
  mark,
  ofAll,
  silent,
  type Procedure,
} from './pseudocode.js';

/** The procedures that Figure 2 does not have. Each belongs to a capability. */
export const BEYOND: readonly Procedure[] = [
  {
    id: 'pre-vote',
    head: 'on election timeout, before a new term:',
    lines: ofAll('pre-vote', [
      line(
        1,
        'ask all: would I get your vote in term currentTerm + 1?',
        'pre-vote',
        'pre-vote-started',
        (f) => mark(f.term === f.currentTerm + 1, `term = ${f.term}`),
      ),
      editable(
        ['pre-vote-answer', 'newer-pre-vote'],
        line(
          1,
          'if a majority says yes: start election',
          'pre-vote',
          ['pre-vote-counted', 'election-started'],
          (f) =>
            f.kind === 'pre-vote-counted'
              ? mark(f.despite === undefined, enough(f.votes, f.needed, f))
              : '',
        ),
      ),
      line(1, 'no answer yet: ask again', 'retry-rpc', 'votes-requested-again', (f) =>
        f.isPreVote ? f.from.join(', ') : null,
      ),
      line(1, 'if no longer asking: ignore the answer', 'pre-vote', 'reply-ignored'),
      silent(1, 'on the question (term, candidateId, lastLogIndex, lastLogTerm):'),
      line(2, 'if term ≤ currentTerm: return no', 'pre-vote', 'pre-vote-refused', (f) =>
        f.reason === 'stale-term' ? `${f.term} ≤ ${f.currentTerm}` : null,
      ),
      editable(
        ['hears-leader'],
        line(2, 'if a leader was heard lately: return no', 'pre-vote', 'pre-vote-refused', (f) =>
          f.reason === 'has-leader' ? `${Math.round(f.ago)} ms ago` : null,
        ),
      ),
      line(2, 'if own log is more up to date: return no', 'pre-vote', 'pre-vote-refused', (f) =>
        f.reason === 'log-behind' ? '' : null,
      ),
      editable(
        ['pre-vote-resets-timer'],
        line(2, 'return yes; keep term, vote and timer', 'pre-vote', 'pre-vote-granted', (f) =>
          mark(!f.resetsTimer, ''),
        ),
      ),
    ]),
  },
  {
    id: 'check-quorum',
    head: 'every heartbeat interval, on the leader:',
    lines: ofAll('check-quorum', [
      editable(
        ['checks-quorum', 'leader-contact'],
        line(
          1,
          'if no majority replied within an election timeout: convert to follower',
          'check-quorum',
          'stepped-down',
          (f) => ('heard' in f ? enough(f.heard, figure2.majority(f.clusterSize), f) : null),
        ),
      ),
      silent(1, 'on RequestVote, on every server:'),
      editable(
        ['hears-leader', 'adopts-ignored-term'],
        line(
          2,
          'if a leader was heard lately: ignore the request',
          'check-quorum',
          'vote-refused',
          (f) =>
            f.reason === 'has-leader'
              ? mark(f.despite === undefined, `${Math.round(f.ago)} ms ago`)
              : null,
        ),
      ),
    ]),
  },
  {
    id: 'transfer',
    head: 'to hand over to another server:',
    lines: ofAll('transfer', [
      editable(
        ['commands-in-transfer'],
        line(
          1,
          'take no commands; send it all missing entries',
          'transfer',
          'transfer-started',
          (f) => `missing = ${f.missing}`,
        ),
      ),
      line(
        2,
        'refer clients to that server',
        'client-to-leader',
        'not-leader',
        (f) => f.successor ?? null,
      ),
      editable(
        ['caught-up'],
        line(1, 'when its log is complete: send TimeoutNow', 'transfer', 'timeout-now-sent', (f) =>
          mark(f.despite === undefined, ''),
        ),
      ),
      editable(
        ['transfer-fails'],
        line(1, 'after an election timeout: take commands again', 'transfer', 'transfer-given-up'),
      ),
      silent(1, 'on TimeoutNow(term):'),
      line(
        2,
        'if term = currentTerm: start election at once',
        'transfer',
        ['election-started', 'timeout-now-ignored'],
        (f) => {
          if (f.kind === 'election-started') return '';
          return f.term === f.currentTerm ? mark(false, '') : `${f.term} ≠ ${f.currentTerm}`;
        },
      ),
    ]),
  },
  {
    id: 'reads',
    head: 'on a read from a client, on the leader:',
    lines: [
      ...ofAll('read-index', [
        line(
          1,
          'if the client accepts a stale value: return it, on any server',
          'read-index',
          'read-locally',
        ),
        editable(
          ['knows-committed'],
          line(1, 'wait until an entry of this term is committed', 'read-index', 'read-waits'),
        ),
        line(
          1,
          'readIndex ← commitIndex; send heartbeats',
          'read-index',
          'read-taken',
          (f) => `readIndex = ${f.readIndex}`,
        ),
        line(
          1,
          'wait until lastApplied ≥ readIndex',
          ['read-index', 'lease-reads'],
          ['read-confirmed', 'read-by-lease'],
          (f) => `readIndex = ${f.readIndex}`,
        ),
        editable(
          ['confirms-read'],
          line(
            1,
            'when a majority has replied: return the value',
            'read-index',
            'read-confirmed',
            (f) =>
              mark(f.despite !== 'too-few', enough(f.heard, figure2.majority(f.clusterSize), f)),
          ),
        ),
      ]),
      beyond(
        'lease-reads',
        editable(
          ['lease', 'lease-after-restart', 'lease-in-transfer'],
          line(
            1,
            'while the lease lasts: return the value at once',
            'lease-reads',
            'read-by-lease',
            (f) => mark(f.despite === undefined, `${Math.floor(f.left)} ms left`),
          ),
        ),
      ),
    ],
  },
];
