import type { Timeout, TimerResult } from '../../teaching/episodes/timer-result.js';
import { phrase } from '../phrases.js';

function orderOf(one: Timeout, other: Timeout): { first: string; second: string; gap: number } {
  const [first, second] = one.at <= other.at ? [one, other] : [other, one];
  return { first: first.node, second: second.node, gap: second.at - first.at };
}

const orderPhrase = (one: Timeout, other: Timeout) =>
  phrase(one.at === other.at ? 'timed-out-together' : 'timed-out-before', orderOf(one, other));

/** Says what became of the election timers that the user has set. */
export function timerResultPhrases(result: TimerResult | null) {
  if (result === null) return [];
  switch (result.kind) {
    case 'coming-reset': {
      const key = result.isHeartbeat ? 'heartbeat-comes-first' : 'message-comes-first';
      return [phrase(key, { ...result, count: result.nodes.length })];
    }
    case 'earlier-reset': {
      const key = result.isHeartbeat ? 'heartbeat-came-first' : 'message-came-first';
      return [phrase(key, { ...result, count: result.nodes.length })];
    }
    case 'reset': {
      const key = result.isHeartbeat ? 'reset-by-heartbeat' : 'reset-by-message';
      return [
        phrase(key, { ...result, count: result.nodes.length }),
        phrase(result.isLeaderDown ? 'sent-before-its-crash' : 'resets-prevent-elections', result),
      ];
    }
    case 'unopposed':
      return [phrase('won-unopposed', { ...result.winner, wonAt: result.wonAt })];
    case 'split':
      return [orderPhrase(result.first, result.last), phrase('requests-came-late')];
    case 'contested': {
      const { winner, rival, voters, wonAt } = result;
      const values = { ...orderOf(winner, rival), node: winner.node, voters, wonAt };
      return [
        rival.at < winner.at && result.hasRivalSlowerLinks
          ? phrase('first-but-slower', { ...values, count: voters.length })
          : orderPhrase(winner, rival),
        phrase('request-came-first', values),
      ];
    }
  }
}
