import type { CapabilityWords } from '../en/capabilities.js';
import { zhCapabilityNames } from './capability-names.js';
import { formatMs } from '../format-ms.js';

/** Inserts spaces between Chinese and Latin characters, because a capability name can be in either script. */
const spaced = (text: string) =>
  text.replace(/(?<=\p{Script=Han})(?=\w)|(?<=\w)(?=\p{Script=Han})/gu, ' ');

export const zhCapabilities: CapabilityWords = {
  title: 'Raft 的种类',
  kinds: { minimal: '最简（不安全）', 'figure-2': '图 2', etcd: 'etcd 的做法' },
  notes: {
    minimal: '不安全：服务器重启后会丢失全部状态。',
    'figure-2': '图 2 是论文对 Raft 的总结。可以按需加上扩展：',
    etcd: (count, min, max) =>
      `与 etcd（Kubernetes 的存储系统）一样：图 2 加上 ${count} 项扩展，选举超时为 ${formatMs(min)} 到 ${formatMs(max)} ms。`,
    etcdWithOtherTiming: (count, min, max) =>
      `图 2 加上 etcd 的 ${count} 项扩展，但计时与 etcd 不同。etcd 的选举超时为 ${formatMs(min)} 到 ${formatMs(max)} ms。`,
  },
  groups: { elections: '选举', log: '日志', clients: '客户端', members: '成员变更' },
  names: zhCapabilityNames,
  does: {
    'no-op': '新领导者追加空操作条目，连带提交旧条目。',
    'fast-backup': '修复日志时，领导者每次回退一整个任期。',
    'pre-vote': '发起选举之前，服务器先询问自己能否当选。',
    'check-quorum': '领导者收不到多数派的应答就退位。',
    transfer: '直接转移领导权，不必等待选举超时。',
    'read-index': '读请求不写日志，但要等多数派确认。',
    'lease-reads': '读请求不必等待，但依赖时钟。',
    snapshots: '用状态机的快照取代旧条目。',
    sessions: '同一个请求发送两次，也只执行一次。',
    learners: '新服务器先补齐日志，再成为投票成员。',
    'joint-consensus': '成员变更需要新旧两个多数派都同意。',
    'single-server': '每次只增减一台服务器。',
  },
  alsoOn: (names) => `同时开启：${names.join('、')}。`,
  alsoOff: (names) => `已关闭：${names.join('、')}。`,
  footnote: '开启一项扩展时，它依赖的扩展也会开启。想了解它的作用，请看“场景”中的“开关对比”。',
  byThemselves: '自动生成快照',
  snapshotAfter: '生成间隔',
  entries: '个条目',
  headline: (name) => spaced(`同一次运行，关闭和开启${name}的区别`),
  twice: '同一次运行，播放两遍',
  halves: { without: '关闭', with: '开启' },
  inHalf: {
    without: (headline) => `关闭时：${headline}`,
    with: (headline) => `开启时：${headline}`,
  },
  open: (title) => `打开这次运行：${title}`,
  markers: {
    election: '斜纹：候选人',
    leader: '粗条：领导者',
    rejection: '拒绝',
    failed: '被拒绝的请求',
    request: '请求',
    commit: '提交',
    store: '存储条目',
    crash: '宕机',
    restart: '重启',
    'pre-vote': '预投票',
    delete: '删除条目',
    'step-down': '退位',
    transfer: '转移领导权',
    read: '读取',
    snapshot: '生成快照',
    install: '安装快照',
    duplicate: '跳过重复请求',
    members: '切换配置',
  },
  client: '客户端',
  cutOff: (ids) => `${ids.join('、')} 被隔离`,
  cut: '链路断开',
  answered: (what, ms) => `${what}，${formatMs(ms)} ms`,
  stale: (what) => `${what}（旧值）`,
  refused: (what) => `${what} 被拒绝`,
  unanswered: (what) => `${what} 没有应答`,
  waits: (what) => `${what} 等待中`,
};
