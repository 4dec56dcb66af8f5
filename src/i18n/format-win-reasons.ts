import type { NodeId } from '../core/raft/node.js';
import type { WinReason } from '../teaching/explain/causes/win-reasons.js';
import type { CausesWords } from './en/causes.js';

/** Formats the reasons why `node` won an election, as sentences in the order of the reasons. */
export function formatWinReasons(
  reasons: readonly WinReason[],
  node: NodeId,
  { win: words }: CausesWords,
): readonly string[] {
  return reasons.flatMap((reason, i) => {
    switch (reason.kind) {
      case 'only-voter':
        return words.onlyVoter(node);
      case 'transfer':
        return words.transfer(node);
      case 'forced':
        return words.forced(node);
      case 'timed-out-first': {
        const first = (i === 0 ? words.timedOutFirst : words.thenTimedOutFirst)(
          node,
          reason.others,
        );
        if (reason.timeouts === null) return first;
        const { ms, rival, rivalMs } = reason.timeouts;
        return [
          first,
          ms < rivalMs
            ? words.shortestTimeout(ms, rival, rivalMs, reason.others.length)
            : words.earlierTimer(ms, rival, rivalMs),
        ];
      }
      case 'earlier-term-split':
        return words.termSplit(reason.term);
      case 'earlier-term-not-won':
        return words.termNotWon(reason.term);
      case 'rival-log-behind':
        return (reason.isEarlier ? words.earlierRivalsBehind : words.rivalsBehind)(reason.rivals);
      case 'rival-without-majority':
        return words.rivalsWithoutMajority(reason.rivals);
      case 'asked-first':
        return words.askedFirst(node, reason.rivals, reason.voters);
      default:
        return reason satisfies never;
    }
  });
}
