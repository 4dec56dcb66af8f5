/*
 * The reasons for the facts of handovers, reads, snapshots, sessions and membership changes. For example, "S1 receives the
 * read GET x" gets "Before it answers a read, a leader must check that it has not been replaced."
 */
import type { Fact } from '../../../core/simulation/facts.js';
import { because } from '../reason.js';

const CONFIGURATION_REASONS = {
  appended: 'counts-at-once',
  received: 'counts-at-once',
  'fell-back': 'configuration-deleted',
  applied: 'counts-once-applied',
} as const;

export function listCapabilityReasons(fact: Fact) {
  switch (fact.kind) {
    case 'stepped-down':
      return fact.rule === 'members'
        ? [because('removed-leader-rule')]
        : [because('contact-confirmed', { ...fact, within: Math.round(fact.within) })];
    case 'transfer-started':
      return [fact.missing > 0 && because('successor-lacks', fact), because('handover-rule')];
    case 'timeout-now-sent':
      return [because('need-not-wait', fact)];
    case 'timeout-now-ignored':
      return [because(fact.term === fact.currentTerm ? 'has-no-timer' : 'is-in-other-term', fact)];
    case 'transfer-given-up':
      return [
        fact.stepsDown && because('leads-no-longer', fact),
        because('has-not-taken-over', { ...fact, ms: Math.round(fact.waited) }),
      ];
    case 'read-taken':
      return [fact.noLease && because(`no-lease-${fact.noLease}`, fact), because('read-rule')];
    case 'read-waits':
      return [because('first-read-rule')];
    case 'read-confirmed':
      return [because('read-was-confirmed', fact)];
    case 'read-by-lease':
      return [because('read-had-lease', fact)];
    case 'read-locally':
      return [because('read-was-local', fact)];
    case 'snapshot-taken':
      return [because('snapshot-rule')];
    case 'snapshot-sent':
      return [fact.nextIndex !== null && because('entry-is-gone', fact)];
    case 'snapshot-refused':
      return [because('is-in-term', { ...fact, nodes: [fact.node], count: 1 })];
    case 'snapshot-ignored':
      return [because('old-snapshot-rule')];
    case 'snapshot-installed':
      return [
        fact.kept > 0 && because('keeps-newer', fact),
        because(fact.discarded > 0 ? 'replaces-log' : 'takes-state', fact),
      ];
    case 'snapshot-acknowledged':
      return [because('confirms-snapshot', fact)];
    case 'client-registered':
      return [because('remembers-number', fact)];
    case 'duplicate-skipped':
      return [because(fact.first === null ? 'has-other-number' : 'executed-before', fact)];
    case 'configured': {
      const [[old = [], voters], [earlier = []]] = [fact.configuration.voters, fact.before.voters];
      const addsLearners = fact.configuration.learners.length > 0 && old.join() === earlier.join();
      return [
        fact.how === 'fell-back' && because('configuration-deleted', fact),
        voters && because('two-majorities', { node: fact.node, old, voters }),
        addsLearners && because('learners-do-not-count', fact),
        fact.how !== 'reported' && because(CONFIGURATION_REASONS[fact.how], fact),
      ];
    }
    case 'configuration-refused':
      return [because(`change-${fact.reason}`, fact)];
    case 'catch-up-started':
      return [because('learners-do-not-count', fact)];
    case 'caught-up':
      return [because('round-was-short', fact)];
    case 'catch-up-failed':
      return [because(`learners-${fact.reason}`, fact)];
    default:
      return [];
  }
}
