/* The sentences about why a leader was replaced, once or again and again. */
import type { CycleCause, LeaderCycle } from '../../teaching/episodes/leader-cycle.js';
import type { TimeoutCause } from '../../teaching/episodes/timeout-cause.js';
import { phrase } from '../phrases.js';
import { electionCausePhrase } from './episode-notes.js';

const KEY_BY_TIMEOUT_CAUSE = {
  handover: 'after-handover',
  forced: 'after-forced-timeout',
  'stopped-leader': 'after-silence',
  'cut-link': 'after-silence',
  'fast-clock': 'after-fast-clock',
  'slow-clock': 'after-slow-clock',
  'rare-heartbeats': 'after-late-heartbeat',
  'lost-messages': 'after-late-heartbeat',
  'slow-messages': 'after-late-heartbeat',
  late: 'after-late-heartbeat',
} as const satisfies Record<TimeoutCause['kind'], string>;

/** Says what began the election that a new leader won. */
export const takeoverCausePhrases = (cause: TimeoutCause | null) =>
  cause === null ? [] : [phrase(KEY_BY_TIMEOUT_CAUSE[cause.kind], cause)];

/** If several servers take turns by chance, some of them have not timed out yet, so none is named. */
export function cycleTitlePhrase({ nodes, isMutual }: LeaderCycle) {
  if (isMutual) return phrase('depose-each-other', { nodes });
  return nodes.length === 1
    ? phrase('keeps-forcing-elections', { nodes })
    : phrase('followers-force-elections');
}

function cycleCausePhrase({ settings, ...cause }: CycleCause, isMutual: boolean) {
  if (cause.kind === 'rare-heartbeats') {
    const [min, max] = settings.electionTimeout;
    const interval = settings.heartbeatInterval;
    return electionCausePhrase({ kind: 'slow-heartbeats', min, max, interval });
  }
  const isShared = isMutual && cause.isBothWays;
  if (isShared && cause.kind === 'cut-link') return phrase('each-is-cut-off', cause);
  if (isShared && cause.kind === 'slow-messages') return phrase('each-hears-late', cause);
  return phrase(`again-by-${cause.kind}`, cause);
}

/** Says why the timeouts of a cycle recur, and why each one deposes the leader. */
export const cycleReasonPhrases = ({ causes, isMutual }: LeaderCycle) => [
  ...causes.slice(0, 2).map((cause) => cycleCausePhrase(cause, isMutual)),
  phrase('elections-raise-term'),
];
