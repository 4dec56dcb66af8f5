import type { CausesWords } from '../en/causes.js';
import { formatMs } from '../format-ms.js';

export const zhCauses: CausesWords = {
  summary: (steps, ms) =>
    steps === 0
      ? '这个事件来自集群之外，没有更早的原因。'
      : steps === 1
        ? `有 1 个原因，发生在该事件前 ${ms} 毫秒。`
        : `共有 ${steps} 个原因，最早的在该事件前 ${ms} 毫秒。`,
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
  rpc: (name, ms) => `通过 ${name}，用时 ${formatMs(ms)} 毫秒`,
  forwarded: (ms) => `通过转发，用时 ${formatMs(ms)} 毫秒`,
  reply: (ms) => `由应答触发，历时 ${formatMs(ms)} 毫秒`,
  timer: (ms) => `${formatMs(ms)} 毫秒后计时器到期`,
  causeKinds: {
    act: '由这个操作引起',
    candidacy: '候选人开始争取选票',
    vote: '其中一票',
    copy: '计入的副本之一',
    entry: '所涉及的条目',
    commit: '所依据的提交',
    leader: '该领导者当选',
    'next-index': '领导者推测的发送起点',
    'term-in-the-way': '因为已进入更高的任期',
    'vote-in-the-way': '因为已投过票',
    'entry-in-the-way': '起因是日志里已有的这个条目',
    'election-over': '因为那一轮投票已经结束',
    'last-contact': '与领导者的最近一次联系（已知或假定）',
    contact: '与这个跟随者的最近一次联系',
    'old-contact': '这次联系已过期：请求发出至今已达到选举超时',
    support: '预投票中的一票支持',
    read: '所涉及的读请求',
    snapshot: '取代了该条目的快照',
    session: '客户端的序列号在这时记入会话',
    'first-try': '这个请求首次写入的条目（已执行）',
    configuration: '计算多数派所依据的配置',
    'catch-up': '学习者开始补齐日志',
    transfer: '领导者开始转移领导权',
    down: '因为服务器已经宕机',
    paused: '因为服务器已经冻结',
    loss: '所以消息丢失',
  },
  ends: {
    outside: '这个事件来自集群之外。',
    start: '各计时器首次启动。',
    timer: '计时器从这里开始计时。更早的原因不再显示。',
    routine: '更早的原因不再显示。',
    far: '更早的原因未知。',
  },
};
