/*
 * The reasons for facts from outside the Raft algorithm: processes, timers, links and clients. For example, "You froze S2"
 * gets "The process is paused: incoming messages queue up, and no timer expires until it resumes."
 */
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { because } from '../reason.js';

const LOSS_REASONS = {
  cut: 'link-was-cut',
  dropped: 'was-dropped',
  chance: 'lost-by-chance',
} as const;

const FAILURE_REASONS = {
  'timed-out': 'no-answer-in-a-second',
  'connection-refused': 'nothing-listened',
  'connection-reset': 'connection-broke',
} as const;

/** Says what a crash has cost a server's disk. Raft assumes that this never happens, so it comes before any other reason. */
export const listLostDiskReasons = (fact: Fact) => [
  fact.kind === 'wiped' && because('disk-gone', fact),
  fact.kind === 'killed' && fact.loses.length > 0 && because('is-lost', fact),
];

export function listFaultReasons(fact: Fact) {
  switch (fact.kind) {
    case 'killed':
    case 'wiped':
      return [...listLostDiskReasons(fact), !('recorded' in fact) && because('is-silent', fact)];
    case 'restarted':
      return listRestoredStateReasons(fact);
    case 'frozen':
      return [because('stands-still', fact)];
    case 'thawed':
      return [because(fact.waiting === 0 ? 'nothing-queued' : 'queue-arrives', fact)];
    case 'sent-by-hand':
      return [because('request-may-end-early', fact)];
    case 'clock-set':
      return [because('new-timers-follow', fact)];
    case 'timer-set':
      return [because('only-this-timeout', fact)];
    case 'timer-reset':
      return [because('set-time-is-gone', fact)];
    case 'timers-met':
      return [fact.nodes.length > 1 && because('unless-reset', fact)];
    case 'timers-spread':
      return [fact.nodes.length > 1 && because('first-may-win', fact)];
    case 'link-cut':
    case 'isolated':
      return [because('cut-loses-messages')];
    case 'partitioned':
      return [because(fact.groups.length === 1 ? 'no-link-cut' : 'lost-between-groups', fact)];
    case 'network-healed':
      return [because('no-link-cut', fact)];
    case 'message-dropped':
      return [because('may-lose', fact)];
    case 'message-delayed':
      return [because('may-delay', fact)];
    case 'message-duplicated':
      return [because('may-duplicate', fact)];
    case 'message-lost':
      return [because(LOSS_REASONS[fact.loss], fact)];
    case 'call-refused':
      return [because('nothing-listens', fact)];
    case 'call-failed':
      // A real server with an unreadable reply is neither down nor late.
      return [fact.failure !== 'bad-answer' && because(FAILURE_REASONS[fact.failure], fact)];
    case 'client-forwarded':
      return [
        because(fact.command.startsWith('GET ') ? 'values-may-be-old' : 'only-leader-takes', fact),
      ];
    case 'client-answered':
      return listAnswerReasons(fact);
    case 'cluster-begun':
      return [because('new-nodes', fact)];
    case 'settings-changed': {
      const count = fact.settings.entriesPerRequest;
      return [count !== undefined && because('entry-limit', { count })];
    }
    case 'command-refused':
      return [
        fact.reason === 'node-down' && because('restart-first', fact),
        fact.reason === 'node-paused' && because('thaw-first', fact),
        fact.reason === 'no-leader' && because('wait-or-choose', fact),
      ];
    default:
      return [];
  }
}

function listRestoredStateReasons(fact: FactOfKind<'restarted'>) {
  const { entries, snapshot, recorded } = fact;
  if (recorded === undefined)
    return snapshot === undefined
      ? [entries > 0 && because('finds-entries', fact)]
      : [because('finds-snapshot', { ...fact, snapshot })];
  const { commitIndex } = recorded;
  if (commitIndex === null || entries === 0) return [];
  const kind = commitIndex > (snapshot ?? 0) ? 'saves-commit-index' : 'starts-with';
  return [because(kind, { ...fact, commitIndex })];
}

function listAnswerReasons(fact: FactOfKind<'client-answered'>) {
  const { answer } = fact;
  if ('failure' in answer)
    return [
      because(answer.failure === 'connection-refused' ? 'nobody-took' : 'client-cannot-know', fact),
    ];
  const error = 'error' in answer ? answer.error : null;
  return [
    (error === 'no-leader' || error === 'not-leader') && because('leader-rule'),
    error === 'transferring' && because('handover-rule'),
    error === 'overwritten' && because('was-overwritten', fact),
    error === 'outcome-unknown' && because('may-have-happened', fact),
  ];
}
