import type { StateMachineWords } from '../en/state-machine.js';

export const zhStateMachine: StateMachineWords = {
  name: '数据',
  heading: '各服务器执行日志得到的数据',
  applied: '已应用',
  row: (node) => `${node} 的数据`,
  noValues: '没有任何值',
  down: '已宕机：数据只保存在内存中',
  realServerDown: '已宕机',
  unknownValues: '这次运行没有记录数据。',
  unknown: '这次运行没有记录快照的内容。',
  unfollowed: (index) =>
    `etcd 中的值可能与此不同：这里无法反映条目 ${index} 的效果。`,
  more: (count) => `另有 ${count} 个`,
  members: (servers) => `成员：${servers}`,
  session: (client, sequence) => `${client} 的最新序列号：${sequence}`,
  snapshotUpTo: (index, term) => `快照，到条目 ${index}，任期 ${term}`,
  off: '快照未开启。',
  startsNewCluster: '开启后会启动一个新集群，日志从空白开始。',
  switchOn: '开启快照',
  idea: '快照保留这些值，丢弃产生它们的条目。',
  take: '生成快照',
  server: '服务器',
  lastEntry: '截止条目',
  wouldDrop: (node, from, to) =>
    `${node} 将丢弃条目 ${from === to ? to : `${from} 到 ${to}`}，保留以下内容：`,
  wouldNeed: (node, index) => `${node} 缺少条目 ${index}，因此将需要 InstallSnapshot。`,
  takeUpTo: (index) => `生成快照，到条目 ${index}`,
  nothing: (node) => `${node} 的日志中没有已应用的条目。请先发送一个请求。`,
  notRunning: (node) => `${node} 没有在运行。`,
};
