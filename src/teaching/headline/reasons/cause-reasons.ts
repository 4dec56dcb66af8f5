/*
 * The reasons that give the cause of an election in this run. Steps and playback share them. For example, both "S1 starts
 * an election" and "S1 took over" can get "S3's heartbeat to S1 was lost, so S1 timed out."
 */
import type { MissedHeartbeat } from '../../../core/history/missed-heartbeat.js';
import type { Moment } from '../../../core/history/moment.js';
import type { NodeId } from '../../../core/raft/node.js';
import { findWinSinceAction } from '../../../core/history/record/run-record.js';
import type { CurrentSplit } from '../../explain/current-split.js';
import { followsCorrectRules } from '../../explain/entry-status.js';
import {
  findSettingCausingElections,
  findTieBreak,
  findVotersHeldBack,
} from '../../episodes/election-cause.js';
import { findRivalLeaders } from '../../episodes/rival-leaders.js';
import type { TakeoverCause } from '../../episodes/takeover-cause.js';
import { findTimerResult, type Timeout, type TimerResult } from '../../episodes/timer-result.js';
import { because } from '../reason.js';

/** Says why a server timed out under a running leader. With a bug, it can do so although it gets every heartbeat. */
export const listMissedHeartbeatReasons = (missed: MissedHeartbeat | undefined, moment: Moment) => [
  missed?.cause &&
    (missed.cause === 'cut-link' || followsCorrectRules(moment)) &&
    because(`after-${missed.cause}`, missed),
];

export function listTakeoverCauseReasons(cause: TakeoverCause | null, moment: Moment) {
  if (cause?.kind !== 'missed-heartbeat')
    return [
      cause?.kind === 'forced-timeout' &&
        cause.hasDeposed &&
        because('deposed-by-forced-timeout', cause),
      cause && because(`after-${cause.kind}`, cause),
    ];
  return [
    ...listMissedHeartbeatReasons(cause.missed, moment),
    followsCorrectRules(moment) && because('after-late-heartbeat', cause.missed),
  ];
}

/** Names the setting that makes one election after another fail. */
export function listFailureSettingReasons(moment: Moment) {
  const cause = findSettingCausingElections(moment);
  switch (cause?.kind) {
    case undefined:
      return [];
    case 'equal-timeouts':
    case 'close-timeouts':
      return [because(cause.kind, { min: cause.min, spread: cause.max - cause.min })];
    case 'slow-votes':
      return [because(cause.kind, cause)];
    case 'slow-link':
      return [because(cause.kind, cause)];
    case 'fast-clock':
      return [because(cause.kind, cause)];
    case 'lossy-network':
      return [because(cause.kind, cause)];
  }
}

/** Says why a server has timed out again after an election without a winner. */
export function listRetryReasons(moment: Moment) {
  const tieBreak = findTieBreak(moment);
  return [...listFailureSettingReasons(moment), tieBreak && because('random-timeouts', tieBreak)];
}

export const listSplitReasons = (split: CurrentSplit, moment: Moment) => [
  ...listTimerReasons(findTimerResult(moment)),
  ...listFailureSettingReasons(moment),
  because(split.canTimeoutsEndIt ? 'timeouts-break-tie' : 'next-timer'),
];

/** Says why the others do not replace a candidate that never hears their replies. */
export function listHeldBackReasons(candidate: NodeId, moment: Moment) {
  const voters = findVotersHeldBack(moment, candidate);
  return [
    voters.length > 0 && because('votes-reset-timers', { candidate, voters, count: voters.length }),
  ];
}

/** Says that older leaders have not heard of the newest one. */
export function listRivalLeaderReasons(moment: Moment) {
  const rivals = findRivalLeaders(moment);
  if (rivals === null) return [];
  const { stuckWrite } = rivals;
  const values = { ...rivals, count: rivals.deposed.length };
  return [
    stuckWrite && because('old-leader-has-write', stuckWrite),
    because(rivals.isOnlyAble ? 'only-one-commits' : 'still-thinks-it-leads', values),
  ];
}

/** Says what has changed, if an earlier outcome said that the winner could not win. */
export function listLateWinReasons(moment: Moment) {
  const win = findWinSinceAction(moment.record);
  return [
    win !== null &&
      win.regained.length > 0 &&
      because('regained-contact', { ...win, count: win.regained.length }),
  ];
}

function orderOf(one: Timeout, other: Timeout): { first: NodeId; second: NodeId; gap: number } {
  const [first, second] = one.at <= other.at ? [one, other] : [other, one];
  return { first: first.node, second: second.node, gap: second.at - first.at };
}

/** Says what became of the election timers that the user has set. */
export function listTimerReasons(result: TimerResult | null) {
  switch (result?.kind) {
    case undefined:
      return [];
    case 'coming-reset':
    case 'earlier-reset':
    case 'reset': {
      const values = { ...result, count: result.nodes.length };
      return [
        result.kind === 'coming-reset' && because('reset-comes-first', values),
        result.kind === 'earlier-reset' && because('reset-came-first', values),
        because(result.isLeaderDown ? 'reset-before-crash' : 'reset-prevents-election', values),
      ];
    }
    case 'unopposed':
      return [because('won-unopposed', { ...result.winner, wonAt: result.wonAt })];
    case 'split': {
      const order = orderOf(result.first, result.last);
      return [because(order.gap === 0 ? 'timed-out-together' : 'timed-out-close', order)];
    }
    case 'contested': {
      const { winner, rival, voters, hasRivalSlowerLinks } = result;
      const values = { ...orderOf(winner, rival), node: winner.node, voters, count: voters.length };
      return [
        rival.at < winner.at && hasRivalSlowerLinks && because('first-but-slower', values),
        because(values.gap === 0 ? 'request-came-first' : 'timed-out-before', values),
      ];
    }
  }
}
