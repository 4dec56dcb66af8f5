import type { CausesWords } from '../en/causes.js';
import { formatMs } from '../format-ms.js';

const formatDelay = (ms: number): string => (ms === 0 ? '在同一毫秒内' : `${formatMs(ms)} 毫秒后`);

export const zhCauses: CausesWords = {
  summary: (steps, ms) =>
    steps === 0
      ? '这个事件来自集群之外，没有更早的原因。'
      : steps === 1
        ? `这个事件由 1 个更早的事件引起，两者相隔 ${ms} 毫秒。`
        : `这个事件由 ${steps} 个更早的事件引起，最早的发生在 ${ms} 毫秒之前。`,
  initialEntry: (node, index) => `运行开始时，${node} 就已存有条目 ${index}。`,
  untracedEntry: (node, index) => `${node} 得到条目 ${index} 的过程太久远，或者没有记录。`,
  stored: '它是怎么来的',
  previous: '上一个原因',
  next: '下一个结果',
  place: (at, of) => `${at} / ${of}`,
  close: '隐藏原因',
  list: '原因，最新在上',
  between: '；',
  start: '运行开始。',
  rpc: (name, to, ms) => `${formatDelay(ms)}，${name} 引出事件 ${to}。`,
  forwarded: (to, ms) => `${formatDelay(ms)}，转发的请求引出事件 ${to}。`,
  reply: (to, ms) => `${formatDelay(ms)}，应答引出事件 ${to}。`,
  timer: (to, ms) => `${formatDelay(ms)}，计时器到期，引出事件 ${to}。`,
  causeKinds: {
    act: (to) => `这个操作引起了事件 ${to}。`,
    candidacy: (to) => `事件 ${to} 属于这次选举。`,
    vote: (to) => `这是促成事件 ${to} 的选票之一。`,
    copy: (to) => `这是领导者在事件 ${to} 中计入的副本之一。`,
    entry: (to) => `事件 ${to} 涉及这个条目。`,
    commit: (to) => `事件 ${to} 以这次提交为依据。`,
    leader: (to) => `事件 ${to} 以这个领导者当选为前提。`,
    'next-index': (to) => `领导者在这里推测了发送起点，事件 ${to} 用到了它。`,
    'term-in-the-way': (to) => `这个更高的任期决定了事件 ${to} 的结果。`,
    'vote-in-the-way': (to) => `先前投出的这一票决定了事件 ${to} 的结果。`,
    'entry-in-the-way': (to) => `事件 ${to} 的起因是日志里已有的这个条目。`,
    'election-over': (to) => `那次选举在这里结束，早于事件 ${to}。`,
    'last-contact': (to) => `这是事件 ${to} 之前与领导者的最近一次联系（已知或假定）。`,
    contact: (to) => `这是事件 ${to} 之前与这个跟随者的最近一次联系。`,
    'old-contact': (to) => `到事件 ${to} 时，这次联系已过期：请求发出后经过的时间已达到选举超时。`,
    support: (to) => `这是促成事件 ${to} 的预投票之一。`,
    read: (to) => `事件 ${to} 涉及这个读请求。`,
    snapshot: (to) => `这个快照取代了事件 ${to} 涉及的条目。`,
    session: (to) => `事件 ${to} 检查的序列号在这时记入会话。`,
    'first-try': (to) => `这是该请求首次写入的条目，在事件 ${to} 之前已经执行。`,
    configuration: (to) => `事件 ${to} 按这个配置计算多数派。`,
    'catch-up': (to) => `学习者从这里开始补齐日志，引出事件 ${to}。`,
    transfer: (to) => `这次领导权转移的请求引出事件 ${to}。`,
    down: (to) => `所以在事件 ${to} 中，这台服务器已经宕机。`,
    paused: (to) => `所以在事件 ${to} 中，这台服务器已经冻结。`,
    loss: (to) => `所以消息在事件 ${to} 中丢失。`,
  },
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
  ends: {
    outside: '这个事件来自集群之外。',
    start: '各计时器首次启动。',
    timer: '计时器从这里开始计时。更早的原因不再显示。',
    routine: '更早的原因不再显示。',
    far: '更早的原因未知。',
  },
};
