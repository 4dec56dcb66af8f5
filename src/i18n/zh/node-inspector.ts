import type { NodeInspectorWords } from '../en/node-inspector.js';
import { formatMs } from '../format-ms.js';

export const zhNodeInspector: NodeInspectorWords = {
  titles: {
    leads: (id, term) => `${id} 是任期 ${term} 的领导者`,
    follows: (id, leader) => `${id} 跟随 ${leader}`,
    alone: (id) => `${id} 不知道谁是领导者`,
    asks: (id) => `${id} 正在争取当选`,
    down: (id) => `${id} 已宕机`,
    unreachable: (id) => `页面连不上 ${id}`,
    frozen: (id) => `${id} 已冻结`,
  },
  heardAgo: (ms) => `上次收到领导者的消息是在 ${formatMs(ms)} 毫秒前。`,
  asKnown: (id) => `${id} 知道什么`,
  asKnownNote: '自己的状态，以及从消息中得知的其他服务器的状态',
  persistent: '磁盘',
  persistentMemory: '本应写入磁盘，这里只在内存中',
  volatile: '内存',
  hint: '单步前进，可以查看每条消息和它带来的变化。也可以点击服务器、链路或消息。',
  details: '详情',
  less: '收起',
  table: {
    title: '所有服务器的变量',
    variable: '变量',
    unknown: '未知',
    changed: (old, value) => `${value}，原为 ${old}`,
    diskMayDiffer: '“磁盘”按图 2 划分，这些服务器可能不同。',
    noDisk: 'currentTerm、votedFor 和日志本应写入磁盘。',
  },
  entries: (count) => `${count} 个条目`,
  election: '计时器',
  heartbeat: '心跳',
  timeLeft: (left, ms) => `${left} / ${formatMs(ms)} 毫秒`,
  machine: '它的数据',
  machineEmpty: '内存中没有数据',
  none: '无',
  offNotVoter: '未计时：非投票成员',

  noOp: {
    title: '空操作条目',
    open: (index) =>
      `它只知道日志已提交到索引 ${index}。要等本任期有条目提交，它才能确定之后的条目是否已提交。`,
    done: (index) => `它知道日志已提交到索引 ${index}，其中有本任期的条目。`,
  },
  preVote: {
    title: '预投票',
    asks: (term, own) => `正在为任期 ${term} 发起预投票，自己仍处于任期 ${own}。`,
  },
  contact: {
    title: '与多数派的通信',
    heard: (ids, ms) => `最近 ${formatMs(ms)} 毫秒内有联系：${ids.join('、')}。`,
    never: '还没有得到多数派的应答。',
    lease: (ms) => (ms > 0 ? `租约还剩 ${formatMs(ms)} 毫秒。` : '目前没有租约。'),
    leaseGivenUp: '它发出的 TimeoutNow 仍可能引发选举，所以在这个任期内不再有租约。',
  },
  transfer: {
    title: '领导权转移',
    to: (id, ms) => `正在把领导权转移给 ${id}，${formatMs(ms)} 毫秒后超时。`,
  },
  reads: { title: '未应答的读请求', none: '无', unknown: '等待本任期的条目提交' },
  snapshot: { title: '快照', none: '还没有', note: '在磁盘上' },
  sessions: {
    title: '客户端会话',
    note: '最近的序列号和应答',
    none: '还没有',
    at: (index) => `索引 ${index}`,
  },
  members: {
    title: '它采用的集群配置',
    from: (index, isCommitted) => `索引 ${index}，${isCommitted ? '知道已提交' : '已存储'}`,
    needs: (needed) => `需要 ${needed} 个`,
    votes: '表示同意的服务器：',
    copies: (index) => `条目 ${index} 已确认的副本：`,
    outsider: '据它所知，它还不属于任何集群。',
    notVoter: '在这份配置中，它不是投票成员。',
    behind: (count, leader) => `它比 ${leader} 落后 ${count} 个条目。`,
  },
};
