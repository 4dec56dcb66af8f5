import type { CausesWords } from '../en/causes.js';
import { formatMs } from '../format-ms.js';

export const zhCauses: CausesWords = {
  incomplete: '有些更早的原因未知。',
  initialEntry: (node, index) => `运行开始时，${node} 就已存有条目 ${index}。`,
  untracedEntry: (node, index) => `${node} 得到条目 ${index} 的过程太久远，或者没有记录。`,
  stored: '它是怎么来的',
  close: '关闭',
  list: '原因，最早在上',
  between: '；',
  start: '运行开始。',
  win: {
    onlyVoter: (id) => `${id} 是唯一的投票成员，自己的一票就已过半数。`,
    transfer: (id) => `上一任领导者指定了 ${id}，所以 ${id} 不必等选举计时器到期。`,
    forced: (id) => `${id} 的选举计时器被强制到期，所以 ${id} 开始请求投票。`,
    timedOutFirst: (id, others) => `${id} 比 ${others.join('、')} 先超时。`,
    thenTimedOutFirst: (id, others) => `随后，${id} 比 ${others.join('、')} 先超时。`,
    shortestTimeout: (ms, rival, rivalMs, others) =>
      `它随机选取的选举超时${others === 1 ? '更短' : '最短'}，是 ${formatMs(ms)} 毫秒，而 ${rival} 的是 ${formatMs(rivalMs)} 毫秒。`,
    earlierTimer: (ms, rival, rivalMs) =>
      `它的选举超时（${formatMs(ms)} 毫秒）不比 ${rival} 的（${formatMs(rivalMs)} 毫秒）短，但它更早开始计时。`,
    termSplit: (term) => `任期 ${term} 的选票分裂了。`,
    termNotWon: (term) => `任期 ${term} 没有服务器当选。`,
    earlierRivalsBehind: (rivals) =>
      `${rivals.join('、')} 先请求过投票，但因为日志落后而遭到拒绝。`,
    rivalsBehind: (rivals) => `${rivals.join('、')} 也请求了投票，但因为日志落后而遭到拒绝。`,
    rivalsWithoutMajority: (rivals) => `${rivals.join('、')} 也请求了投票，但无法与多数派通信。`,
    askedFirst: (id, rivals, voters) =>
      `${rivals.join('、')} 也请求了投票，但 ${id} 的请求先到达 ${voters.join('、')}。`,
  },
};
