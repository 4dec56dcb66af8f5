/*
 * The reasons for what the page sees of real servers and their log files. They say what is unknown. For example, "S2 cannot
 * be reached" gets "Either its process or the connection is down. Its last known state is shown."
 */
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { because } from '../reason.js';

export function listRealServerReasons(fact: Fact) {
  switch (fact.kind) {
    case 'node-seen':
      return [
        fact.how === 'restarted' && fact.term + fact.entries === 0 && because('begins-empty', fact),
      ];
    case 'node-out-of-reach':
      return [because('process-or-way-gone', fact)];
    case 'logged':
      return listLoggedReasons(fact);
    default:
      return [];
  }
}

const listLoggedReasons = ({ node, peer, act, term, reason, ends }: FactOfKind<'logged'>) => [
  reason === 'log-behind' && ends && because('logged-ends', { node, peer, ...ends }),
  reason && because(`logged-${reason}`, { node, peer }),
  act === 'begins' && because('logged-only'),
  act === 'falls-silent' && because('logged-no-crash'),
  act === 'rejects' && because('logged-no-reason'),
  (act === 'leader' || act === 'follower') && term === undefined && because('logged-no-term'),
];
