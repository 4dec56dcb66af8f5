import type { ClusterSetupWords } from '../en/cluster-setup.js';
import { formatMs } from '../format-ms.js';

export const zhClusterSetup: ClusterSetupWords = {
  headline: {
    cluster: (count, kind, failures) => `${count} 台服务器，${kind}，${failures}`,
    'figure-2': '按图 2 运行',
    etcd: '按 etcd 的做法运行',
    with: (name) => `开启${/^\w/.test(name) ? ' ' : ''}${name}`,
    capabilities: (count) => `${count} 项扩展`,
    mayFail: (failures, count) => {
      if (failures > 0) return `可容忍任意 ${failures} 台故障`;
      return count === 1 ? '一旦故障就无法提交' : '两台都在才有多数派';
    },
    votersMayFail: (failures, voters) => {
      if (failures > 0) return `${voters} 个投票成员中可有 ${failures} 个故障`;
      return voters === 1 ? '只有一台参与投票' : '两个投票成员都在才有多数派';
    },
    minimal: (count) => `${count} 台没有磁盘的服务器，重启可能丢失已提交的条目`,
  },
  draftNote: '启动之前，这里的修改不会生效。启动会替换现有日志。',
  compareNote: '修改设置后，可以与你的运行对比。启动会替换现有日志。',
  compareScenarioNote: '修改设置后，可以与这个场景对比。启动会离开这个场景。',
  compareWithScenario: '与这个场景对比',
  startWithLogs: '用初始日志启动',
  applyNote: '这些修改无需重启。已在运行的计时器和在途消息不受影响。',
  start: '启动新集群',
  apply: '应用到本次运行',
  previous: '回到上次的尝试',
  lastVisit: '回到上次访问时的运行',
  servers: '服务器',
  members: '初始成员',
  timing: '计时与网络',
  electionTimeout: '选举超时',
  heartbeat: '心跳间隔',
  latency: '消息单程耗时',
  replication: '日志复制',
  entriesPerRequest: '每个请求的条目数',
  atMost: '最多',
  seed: '随机种子',
  otherSeed: '换一个种子',
  to: '到',
  lowest: (name) => `${name}，下限`,
  highest: (name) => `${name}，上限`,
  loss: '丢包',
  ms: 'ms',
  percent: '%',
  heartbeatTooSlow:
    '心跳间隔已达到或超过选举超时的下限，所以即使领导者正常，跟随者也可能发起选举。',
  limits: (min, max) => `${min} 到 ${max}`,
  reset: '恢复默认值',
  newLeader: {
    question: '领导者宕机后，多久才有新的领导者？',
    noMajority:
      '少了它就凑不齐多数派，所以在它重启之前不会有领导者。要容忍一次宕机，至少需要三个投票成员。',
    pending: '正在模拟…',
    join: (sentences) => sentences.join(''),
    median: (count, ms) => `${count} 次运行中，有一半不超过 ${formatMs(ms)} ms。`,
    splits: (count, of) => `${of} 次中有 ${count} 次出现选票分裂。`,
    noSuccessor: (count, ms) =>
      `有 ${count} 次等了至少 ${formatMs(ms)} ms 仍没有新的领导者，已停止模拟。`,
    noLeader: (count) => `有 ${count} 次因无可用领导者而无法让它宕机。`,
    withoutSplit: '没有选票分裂',
    withSplit: '有选票分裂',
    longer: '更久',
    axis: '从宕机到另一台服务器当选的时间（ms）。每个点是一次运行，选一个即可观看。',
    links: (count) => `这些运行计入了 ${count} 条链路的单独设置。新集群不保留这些设置。`,
    plot: '各次运行，从最快到最慢。按 Enter 观看。',
    outcome: ({ successor, duration }) =>
      `${formatMs(duration)} ms 后${successor === null ? '仍没有' : '选出'}新的领导者`,
    dot: (outcome, split) => `${outcome}（${split}）`,
    crash: (server, at) => `${server} 在 ${formatMs(at)} ms 时宕机，当时它是领导者。`,
    end: ({ successor, duration }) =>
      `宕机 ${formatMs(duration)} ms 后，${successor === null ? '仍没有新的领导者' : `${successor} 当选`}。`,
  },
};
