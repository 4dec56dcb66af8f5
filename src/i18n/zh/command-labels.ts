import type { NetworkLink } from '../../core/simulation/command.js';
import type { CommandLabels, RunEditLabels } from '../command-labels.js';

const endsOf = ({ from, to, both }: NetworkLink): string =>
  both ? `${from} 与 ${to} 之间` : `${from} 到 ${to} `;

export const zhCommandLabels: CommandLabels = {
  request: ({ command }) => `发送 ${command}`,
  stream: ({ every }) => (every === null ? '停止自动发送请求' : '开始自动发送请求'),
  kill: ({ node }) => `让 ${node} 宕机`,
  restart: ({ node }) => `重启 ${node}`,
  wipe: ({ node }) => `清空 ${node} 的磁盘`,
  freeze: ({ node }) => `冻结 ${node}`,
  thaw: ({ node }) => `解冻 ${node}`,
  'time-out': ({ node }) => `让 ${node} 的选举计时器到期`,
  compact: ({ node }) => `让 ${node} 生成快照`,
  reconfigure: ({ voters }) => `把成员改为 ${voters.join('、')}`,
  transfer: ({ to }) => `把领导权转移给 ${to}`,
  beat: ({ node }) => `让 ${node} 立即发送心跳`,
  send: ({ from, to, upTo }) => `让 ${from} 向 ${to} 发送到索引 ${upTo} 为止的条目`,
  'set-timer': ({ node }) => `设置 ${node} 的选举计时器`,
  clock: ({ node }) => `改变 ${node} 的时钟速度`,
  meet: () => '让所有选举计时器同时到期',
  spread: () => '让选举计时器依次到期',
  cut: (link) => `切断 ${endsOf(link)}的链路`,
  heal: (link) => `恢复 ${endsOf(link)}的链路`,
  partition: () => '把网络分区',
  'heal-all': () => '恢复所有链路',
  isolate: ({ node }) => `隔离 ${node}`,
  reconnect: ({ node }) => `重新连接 ${node}`,
  'set-latency': ({ from, to }) => `设置 ${from} 和 ${to} 之间的延迟`,
  link: ({ from, to }) => `更改 ${from} 到 ${to} 的链路`,
  drop: () => '丢弃一条消息',
  delay: () => '延迟一条消息',
  duplicate: () => '重复发送一条消息',
  deliver: () => '立即送达一条消息',
  cluster: ({ nodes }) => `启动 ${nodes} 台服务器的集群`,
  configure: () => '更改设置',
  weather: ({ strength }) => (strength === 0 ? '停止随机故障' : '制造随机故障'),
  edit: ({ edits }) => (Object.keys(edits).length === 0 ? '恢复图 2' : '修改图 2'),
  mistake: ({ mistake }) => (mistake === null ? '修复错误' : '加入一个错误'),
};

export const zhRunEditLabels: RunEditLabels = {
  'start-over': '重新开始',
  'new-cluster': '启动新集群',
  'replace-run': '替换运行',
  'change-members': '变更成员',
  'make-leader': '设为领导者',
  'correct-run': '用正确的 Raft 重新运行',
  'rename-branch': '重命名分支',
  'delete-branch': '删除分支',
  'remove-step': '删除步骤',
  'change-run': '修改运行',
};
