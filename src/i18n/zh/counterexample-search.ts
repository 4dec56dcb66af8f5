import type { SafetyProperty } from '../../core/safety/check-safety.js';
import type { SearchActionWords, CounterexampleSearchWords } from '../en/counterexample-search.js';
import { zhCapabilityNames } from './capability-names.js';
import { zhStallReason } from './stall-reason.js';

const violations: Readonly<Record<SafetyProperty, string>> = {
  'election-safety': '同一个任期有两个领导者',
  'leader-append-only': '领导者改写了自己的日志',
  'log-matching': '一份日志与现有或先前的某份日志在同一索引处任期相同，到该处为止的内容却不一致',
  'leader-completeness': '新领导者缺少一个已提交的条目',
  'state-machine-safety': '各状态机在同一索引处出现分歧',
  'fresh-reads': '一次读取返回了旧数据',
  'exactly-once': '一个请求被执行了两次',
};

const actions: SearchActionWords = {
  'time-out': (node) => `${node} 的选举计时器到期。`,
  request: (node) => `${node} 收到一个写请求。`,
  beat: (node) => `${node} 发送心跳。`,
  'early-beat': (node) => `${node} 在重发缺少的条目之前先发送了心跳。`,
  'two-requests': (node) => `${node} 收到一个写请求，它的条目还在途中时又收到第二个。`,
  restart: (node) => `${node} 宕机后重启。`,
  silence: (node) => `网络中断，直到 ${node} 的选举计时器到期。`,
  retry: (node) => `客户端把上一次写请求重发给 ${node}。`,
  read: (node) => `客户端从 ${node} 读取 x。`,
  transfer: (node, { to }) => `${node} 开始把领导权转移给 ${to}。`,
  compact: (node, { index }) => `${node} 生成到索引 ${index} 为止的快照。`,
  reconfigure: (node, { members: { voters, learners } }) =>
    `${node} 开始把成员变更为 ${[...voters, ...learners.map((id) => `学习者 ${id}`)].join('、')}。`,
  late: (node) => `迟到的消息到达 ${node}。`,
};

const byHand: CounterexampleSearchWords['byHand'] = {
  message: ({ sender, receiver, isReply }, rpc) =>
    isReply
      ? `${sender} 发给 ${receiver} 的${rpc === null ? '转发请求的' : ` ${rpc} `}应答`
      : `${sender} 发给 ${receiver} 的${rpc === null ? '转发' : ` ${rpc} `}请求`,
  deliver: (message) => `${message}此时到达。`,
  duplicate: (message) => `${message}被重复发送。`,
  drop: (message) => `${message}丢失。`,
  delay: (message) => `${message}被延迟。`,
  wait: (ms) => `集群自行运行 ${ms} ms。`,
  request: (node, command) => `客户端向 ${node} 发送 ${command}。`,
  stream: (ms) => (ms === null ? '客户端停止写入。' : `客户端开始每 ${ms} 毫秒发送一次写请求。`),
  beat: (node) => `${node} 的心跳计时器到期。`,
  send: (from, to, index) => `${from} 向 ${to} 发送到索引 ${index} 为止的条目。`,
  kill: (node) => `${node} 宕机。`,
  restart: (node) => `${node} 重启。`,
  freeze: (node) => `${node} 暂停。`,
  thaw: (node) => `${node} 恢复运行。`,
  cut: (from, to) => `从 ${from} 到 ${to} 的链路断开。`,
  partition: (nodes) => `网络发生分区，${nodes.join('、')} 在其中一侧。`,
  clock: (node, percent) => `${node} 的时钟开始变慢 ${percent}%。`,
  spread: '各选举计时器被重置，其中一个取到最短的选举超时。',
  heal: '所有链路恢复正常。',
  transfer: (to) => `领导者开始把领导权转移给 ${to}。`,
  exchange: (node, others) => `${node} 与 ${others.join('、')} 互通消息。`,
  reach: (node, others) => `${node} 的消息到达 ${others.join('、')}。`,
  nothingArrives: '暂时没有消息到达。',
};

const missedGoal: CounterexampleSearchWords['missedGoal'] = (goal) => {
  switch (goal.kind) {
    case 'no-write':
      return {
        stuck: '集群会停滞。客户端的写入一直不能成功。',
        step: '此后客户端不断尝试写入。',
        end: '到最后，这些尝试没有一次成功。',
      };
    case 'no-read':
      return {
        stuck: '集群会停滞。客户端的读取一直不能成功。',
        step: '此后客户端不断尝试用 ReadIndex 读取。',
        end: '到最后，这些尝试没有一次成功。',
      };
    case 'no-apply':
      return {
        stuck: `集群会停滞。一次写入一直没有在 ${goal.server} 上生效。`,
        step: `此后 ${goal.server} 正常运行，链路也正常。`,
        end: `到最后，${goal.server} 的状态机里仍然没有 z 的最新值。`,
      };
    case 'no-transfer':
      return {
        stuck: '集群会停滞。领导权转移一直不能成功。',
        step: `此后管理员不断请求把领导权转移给 ${goal.server}。`,
        end: `到最后，${goal.server} 仍然没有接任领导者。`,
      };
    case 'no-membership-change':
      return {
        stuck: '集群会停滞。成员变更一直不能完成。',
        step: '此后管理员不断请求变更成员。',
        end: '到最后，没有领导者提交新的集群配置。',
      };
  }
};

export const zhCounterexampleSearch: CounterexampleSearchWords = {
  undo: '撤销',
  space: '',
  was: 'Raft 的规则是',
  canUse: '可以使用',
  title: '这样改，Raft 还安全吗？',
  find: '查一查',
  survived: '很可能安全。没有找到反例。',
  stop: '停止',
  what: '在任意方框里修改规则，再点击旁边出现的“查一查”，页面就会尝试找出一个违反安全性质或使服务器、请求停滞的运行过程。',
  searching: '正在寻找违反安全性质的运行过程……',
  shorter: '正在寻找更短的运行……',
  progress: (count, nodes, runs) =>
    `已检查 ${nodes} 台服务器在 ${count} 步以内所有可能的运行过程，另外随机运行了 ${runs} 次，暂未发现违反安全性质的情况。`,
  broken: (property, count, nodes) =>
    `不安全。在 ${nodes} 台服务器的集群中，${count} 步之后，${violations[property]}。`,
  crashes: (count, nodes) => `你的改动会使服务器崩溃：${nodes} 台服务器的集群只需 ${count} 步。`,
  crashNote: '到崩溃为止，这次运行没有违反安全性质，但其他运行过程仍有可能违反。',
  stuck: ({ kind }) =>
    `集群会停滞。多数派正常运行且能互相通信，却${kind === 'no-leader' ? '选不出领导者' : '提交不了任何条目'}。`,
  stallNote: ({ majority, crashed, seconds }) =>
    `在这次运行中，${majority.length + crashed.length} 台服务器中有 ${majority.length} 台能互相通信，但 ${seconds} 秒内没有提交任何条目。按原来的规则，同样的操作之后可以提交。`,
  lastStallStep: ({ crashed }) =>
    `${crashed.length === 0 ? '' : `${crashed.join('、')} 宕机，不再重启。`}此后所有链路正常，客户端不断尝试写入。`,
  stallReason: zhStallReason,
  missedGoal,
  missedGoalNote: (seconds) =>
    `在这次运行中，这种情况持续了 ${seconds} 秒。按原来的规则，同样的操作可以成功。`,
  idleEdit: (line, anyOf) =>
    `“${line}”这一行只在启用${anyOf.map((name) => `“${zhCapabilityNames[name]}”`).join('或')}时起作用。`,
  offInSearch: '这次搜索没有启用它，所以没有检查这一行。',
  offInRun: '你的运行没有启用它，但搜索时会启用。',
  withFaults: {
    stuck: '集群会停滞。遇到常见的故障时，集群提交不了任何条目。',
    note: (seconds) =>
      `在这次运行中，${seconds} 秒内没有提交任何条目。按原来的规则，同样的操作之后可以提交。`,
    step: '客户端不断尝试写入，网络会丢失一部分消息。一台服务器宕机后重启，之后另一台被隔离一段时间。',
  },
  noneFound: (count, nodes, runs) =>
    `在 ${nodes.toSorted((a, b) => a - b).join('、')} 台服务器的集群中，没有发现违反安全性质的情况。已检查 ${nodes[0]} 台服务器在 ${count} 步以内所有可能的运行过程，以及 ${runs} 次随机运行。但这不是证明。`,
  stopped: '已停止。目前没有发现违反安全性质的情况，但这不能证明改动是安全的。',
  actions,
  byHand,
  reachable: (nodes) =>
    nodes.length === 0 ? '该服务器与其他服务器隔离。' : `${nodes.join('、')} 能与它通信。`,
  fails: (trips) => `消息往返 ${trips} 次后，网络中断。`,
  delayed: '有一条消息被延迟。',
  doubled: '有一条消息重复了，多出的那条被延迟。',
  wins: (node, term) => `${node} 在任期 ${term} 当选。`,
  commits: (node, index) => `${node} 提交条目 ${index}。`,
  decides: '在这一步，你的改动导致了不同的结果。',
  ask: '考考你的学生',
  askNote:
    '这个链接只含你的改动，不含答案。请学生找出一个违反安全性质的运行过程，或说明这样改为什么安全。',
  link: '这道题的链接',
  copy: '复制',
  copied: '已复制',
  whatIsStep: '什么是一步？',
  step: '每一步从某台服务器上的一个事件开始。随后只有部分服务器能互相通信，发给其余服务器的消息都会丢失。没有消息在途时，这一步结束。随机运行还会模拟消息迟到、重复、一步提前结束或两步重叠。有些随机运行逐条手动投递消息，其中每一步都会说明哪些消息到达。开启租约读时，领导者的时钟可能变慢。',
  cost: '带故障运行十秒',
  costs: { committed: '已提交的条目', leaderless: '没有领导者的时间', elections: '选举次数' },
  figure2: '改动前',
  edited: '改动后',
  alike: '在一般情况下，改动前后的性能差不多。',
  worse: '在一般情况下，改动后的性能比改动前差。',
};
