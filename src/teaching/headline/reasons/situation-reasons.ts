/*
 * The reasons for a cluster in which nothing has just ended. For example, "Too few servers are running for a majority" gets
 * "1 up, 2 needed: new elections and new writes cannot succeed."
 */
import type { Moment } from '../../../core/history/moment.js';
import { findTimerResult } from '../../episodes/timer-result.js';
import type { ClusterSituation } from '../../explain/situations/situation-types.js';
import { because } from '../reason.js';
import {
  listFailureSettingReasons,
  listLateWinReasons,
  listTimerReasons,
} from './cause-reasons.js';

export function listSituationReasons(state: ClusterSituation, moment: Moment) {
  switch (state.kind) {
    case 'not-begun':
      return [state.nodes > 1 && because('need-leader'), because('timer-starts-election')];
    case 'no-leader':
      return [because('timer-starts-election')];
    case 'no-majority':
      return [because(state.canRemoveOne ? 'up-and-removable' : 'up-and-needed', state)];
    case 'disconnected':
      return [because('waits-for-links')];
    case 'campaign':
      return [
        ...listFailureSettingReasons(moment),
        because('needs', { ...state, count: state.candidates.length }),
      ];
    case 'unseen-leader':
      return [because('known-by-messages', state)];
    case 'partly-seen':
      return [because('state-unknown', state)];
    case 'replicating':
      return [
        state.isUnheard && because('majority-out-of-reach', state),
        because(state.copies === 1 ? 'own-copy' : 'copies', state),
      ];
    case 'withheld':
      return [because(state.isCommitted ? 'committed-before' : 'entry-from-earlier-term', state)];
    case 'steady':
      return [
        state.nodes === 1 && because('only-node', state),
        ...listLateWinReasons(moment),
        ...listTimerReasons(findTimerResult(moment)),
        because(state.hasJustWon ? 'majority-voted' : 'heartbeats', state),
      ];
    case 'no-replies':
      return [because('heartbeats-prevent-election', state), because('replies-are-lost', state)];
    case 'unheard':
      return [because(state.reached === 0 ? 'leader-frozen' : 'reached', state)];
    case 'asking':
      return [because('stays-in-term', state)];
    case 'handing-over':
      return [because('handover-rule')];
    case 'catching-up':
      return [because('learners-do-not-count', { node: state.leader })];
    case 'waiting':
      return [
        because(state.entryTerm < state.term ? 'entry-from-earlier-term' : 'confirmed-by', state),
      ];
    case 'leading':
      return [
        state.counts.some(({ count, needed }) => count < needed) &&
          because('reaches-voters', state),
        because('voters-are', { ...state, ids: state.voters, count: state.voters.length }),
      ];
    case 'campaign-among-voters':
    case 'one-majority':
      return [because('supported-by', state)];
    case 'removed':
      return [because('lacks-removal', state)];
    case 'change-undone':
      return [because('still-use-change', { nodes: state.nodes, count: state.nodes.length })];
    case 'voters-down':
      return [
        state.down.length > 0 &&
          because('not-running', { ...state, ids: state.down, count: state.down.length }),
      ];
  }
}
