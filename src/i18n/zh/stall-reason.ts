import type { CopyObstacle } from '../../teaching/model-check/commit-obstacles.js';
import type { SharedLogEnd, VoteObstacle } from '../../teaching/model-check/election-obstacles.js';
import type { StallReason, StepDownCause } from '../../teaching/model-check/stall-reason.js';

const VOTE_CAUSES: Readonly<
  Record<VoteObstacle['cause'], readonly [verb: '拒绝' | '同意', rest: string]>
> = {
  'log-behind': ['拒绝', '因为候选人的日志被认为不够新'],
  'already-voted': ['拒绝', '因为投票者在该任期已经投过票'],
  'vote-unused': ['拒绝', '尽管投票者在该任期并没有投给别的服务器'],
  'stale-term': ['拒绝', '因为候选人的任期太低'],
  'term-not-stale': ['拒绝', '因为投票者把没有过期的任期当作已过期'],
  'has-leader': ['拒绝', '因为投票者认为自己刚收到过领导者的消息'],
  'not-a-voter': ['拒绝', '因为投票者不考虑这个请求'],
  'not-counted': ['同意', '但候选人没有计入这些选票'],
  'ends-candidacy': ['同意', '但应答使候选人转为跟随者'],
  'too-late': ['同意', '但应答到达时，候选人已经放弃了这一轮'],
};

function voteObstacle({ cause, isPreVote, voters, candidates }: VoteObstacle): string {
  const [verb, rest] = VOTE_CAUSES[cause];
  const named = candidates === null ? '某些候选人' : ` ${candidates.join('、')} `;
  const askers = String(voters) === String(candidates) ? '彼此' : named;
  return `${voters.join('、')} 一再${verb}${askers}的${isPreVote ? '预投票' : '投票'}请求，${rest}。`;
}

const logEnd = ({ nodes, index, term }: SharedLogEnd): string =>
  `${nodes.join('、')} 的日志${index === 0 ? '是空的' : `以来自任期 ${term} 的条目 ${index} 结尾`}。`;

function copyObstacle({ cause, followers }: CopyObstacle, leader: string): string {
  const names = followers.join('、');
  const rejecting = `${names} 一再拒绝 ${leader} 的请求`;
  switch (cause) {
    case 'not-recorded':
      return `${names} 存有该条目，但 ${leader} 没有把 matchIndex 提高到该索引。`;
    case 'not-stored':
      return `${names} 一再接受带有该条目的请求，却没有存储它。`;
    case 'higher-term':
      return `${rejecting}，因为自己的任期更高，但 ${leader} 没有退位。`;
    case 'term-not-stale':
      return `${rejecting}，把没有过期的任期当作已过期。`;
    case 'rejects-match':
      return `${rejecting}，即使日志在 prevLogIndex 处是匹配的。`;
    case 'rejects-mismatch':
      return `${rejecting}，而 ${leader} 没有把 nextIndex 减小到日志匹配的位置。`;
    case 'not-sent':
      return `没有带有该条目的请求到达 ${names}。`;
  }
}

const STEP_DOWN_CAUSES: Readonly<Record<StepDownCause, string>> = {
  'higher-term': '因为其他服务器在更高的任期发起选举',
  'no-higher-term': '尽管消息中并没有更高的任期',
  'no-majority': '因为它们统计到的应答太少',
};

export function zhStallReason(reason: StallReason): string {
  switch (reason.kind) {
    case 'no-election':
      return '到最后，集群没有领导者，也没有服务器发起选举。';
    case 'too-few-votes': {
      const { candidate, votes, needed, isPreVote } = reason;
      return `到最后，没有候选人当选。${candidate} 在${isPreVote ? '预投票' : '选举'}中得到 ${votes} 票，已过半数，但它需要 ${needed} 票。`;
    }
    case 'no-winner': {
      const { obstacles, logs, misjudged, keepsTerm, isTimeoutTooShort } = reason;
      return [
        '到最后，没有候选人当选。',
        keepsTerm ? '新的选举没有提高任期。' : '',
        isTimeoutTooShort ? '选举超时不长于消息往返一次的时间。' : '',
        ...obstacles.map(voteObstacle),
        ...logs.map(logEnd),
        misjudged === null
          ? ''
          : `按原来的规则，${misjudged.voter} 会认为 ${misjudged.candidate} 的日志足够新。`,
      ].join('');
    }
    case 'changing-leaders':
      return `到最后，领导者接连退位，${STEP_DOWN_CAUSES[reason.cause]}。它们都没有提交条目。`;
    case 'no-entry':
      return `到最后，${reason.leader} 是任期 ${reason.term} 的领导者，但它的日志中没有未提交的条目。`;
    case 'uncommitted-entry': {
      const { leader, term, index, entryTerm, copies, obstacles } = reason;
      return [
        `到最后，${leader} 是任期 ${term} 的领导者，却没有提交来自任期 ${entryTerm} 的条目 ${index}。`,
        obstacles.length === 0
          ? `${leader} 已确认 ${copies} 份副本，已过半数，但不满足它的提交规则。`
          : '',
        ...obstacles.map((obstacle) => copyObstacle(obstacle, leader)),
      ].join('');
    }
  }
}
