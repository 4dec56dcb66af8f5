import type { SetupComparisonWords } from '../en/setup-comparison.js';
import { formatMs, formatMsRange } from '../format-ms.js';
import { spaced } from './spaced.js';

const list = (items: readonly string[]): string => items.join('、');

const earlier = (before: number, unit: string): string =>
  before === 0 ? '原来没有' : `原来是 ${formatMs(before)} ${unit}`;

const some = (count: number, unit: string): string =>
  count === 0 ? '没有' : `有 ${formatMs(count)} ${unit}`;

const ROLES = {
  leader: '是领导者',
  follower: '是跟随者',
  candidate: '是候选人',
  down: '已宕机',
  unreachable: '无法连接',
};

const RESULTS = {
  better: '这次运行的结果更好',
  worse: '这次运行的结果更差',
  mixed: '结果有好有坏',
  similar: '这次运行的结果几乎相同',
  same: '这次运行的结果相同',
};

const DISK_LOSSES = { log: '日志', term: '任期', data: '已保存的数据' };

export const zhSetupComparison: SetupComparisonWords = {
  repeating: '正在重新运行…',
  cancel: '取消',
  notRepeatable: '这次运行无法重复',
  yourRun: '你的运行',
  rows: { without: '你的运行', with: '改动后' },
  continueHere: '从这里继续',
  continueIn: (label) => `从这里继续：${label}`,
  inRun: (label, text) => `${label}：${text}`,
  change: {
    minimal: '最简 Raft',
    'figure-2': '图 2 的持久化',
    etcd: 'etcd 的扩展',
    electionTimeout: (range) => `${formatMsRange(range)} ms 的选举超时`,
    heartbeatInterval: (ms) => `${formatMs(ms)} ms 的心跳间隔`,
    latency: (range) => `${formatMsRange(range)} ms 的延迟`,
    loss: (percent) => `${percent}% 的丢包率`,
    snapshotAfter: (count) => (count === 0 ? '手动快照' : `每 ${formatMs(count)} 个条目一次的快照`),
    entriesPerRequest: (count) => `每个请求 ${count} 个条目的上限`,
    label: (added, removed) => {
      if (removed.length === 0) return spaced(`采用${list(added) || '相同的设置'}时`);
      const also = added.length === 0 ? '' : `采用${list(added)}并`;
      return spaced(`${also}关闭${list(removed)}时`);
    },
    several: (count) => `改动 ${count} 项设置时`,
    sentence: (label) => `这是${label}的运行。`,
  },
  verdict: (label, result) => `${label}，${RESULTS[result]}`,
  noDifference: '这项改动没有影响领导者、选举和客户端的请求。',
  noClearDifference: '一些细节不同，但下面的数字没有明显变好或变差。',
  otherRandomFaults: '两次运行的随机故障也不同，所以差别可能出于偶然。',
  otherAction: {
    role: (action, node, role) => `与你的运行不同，执行“${action}”时 ${node} ${ROLES[role]}。`,
    impossible: (action) => `与你的运行不同，“${action}”无法执行。`,
  },
  sentences: (texts) => texts.join(''),
  differences: {
    violated: (property) => spaced(`违反了${property}。`),
    notViolated: (property) => spaced(`不再违反${property}。`),
    confirmedLost: (after, before) =>
      `${some(after, '个')}已确认的写入丢失，${earlier(before, '个')}。`,
    diskLoss: (after, before) =>
      `${some(after, '台')}服务器在宕机时丢失数据，${earlier(before, '台')}。`,
    newDiskLoss: (kind, nodes) => `${list(nodes)} 宕机时丢失了${DISK_LOSSES[kind]}。`,
    blockedMs: (after, before) =>
      `${after === 0 ? '写入没有受阻' : `写入受阻 ${formatMs(after)} ms`}，${earlier(before, 'ms')}。`,
    stillBlocked: (after, before) =>
      `写入到结束时仍未恢复，共受阻 ${formatMs(after)} ms，${earlier(before, 'ms')}。`,
    failedRequests: (after, before) => `${some(after, '个')}请求失败，${earlier(before, '个')}。`,
    elections: (after, before) => `${some(after, '次')}选举，${earlier(before, '次')}。`,
    cutOffLeaders: (after, before) =>
      `结束时${some(after, '个')}失去多数派的领导者，${earlier(before, '个')}。`,
    resigned: (node) => `${node} 失去多数派后退位，而不是继续以领导者自居。`,
    unconfirmedLost: (after, before) =>
      `${some(after, '个')}未确认的写入丢失，${earlier(before, '个')}。`,
    slowestAnswerMs: (after, before) =>
      `最慢的应答用时 ${formatMs(after)} ms，原来是 ${formatMs(before)} ms。`,
    longestRepairMs: (after, before) =>
      `最长的日志修复用时 ${formatMs(after)} ms，原来是 ${formatMs(before)} ms。`,
  },
  leaders: {
    none: '没有领导者',
    throughout: (node) => `${node} 始终是领导者`,
    inOrder: (nodes) => `领导者${nodes.length === 1 ? '' : '依次'}是 ${list(nodes)}`,
    inTurns: (nodes) => `${list(nodes)} 轮流担任领导者`,
  },
  figures: {
    join: (ms, parts) => `${formatMs(ms)} ms 内：${parts.join('；')}`,
    elections: (count, won) =>
      count === 0
        ? '没有选举'
        : `${formatMs(count)} 次选举${won < count ? `（${formatMs(won)} 次成功）` : ''}`,
    neverBlocked: '写入没有受阻',
    blocked: (ms, isAtEnd) =>
      `写入受阻${ms === null ? '一段时间' : ` ${formatMs(ms)} ms`}${isAtEnd ? '，结束时仍未恢复' : ''}`,
    nothingLost: '没有丢失数据',
    confirmedLost: (count) => `${formatMs(count)} 个已确认的写入丢失`,
    unconfirmedLost: (count) => `${formatMs(count)} 个未确认的写入丢失`,
    diskLoss: (kind, nodes) => `${list(nodes)} 丢失了${DISK_LOSSES[kind]}`,
    otherRandomFaults: '随机故障不同',
  },
  details: {
    cutOffLeaders: (nodes) => `${list(nodes)} 仍以领导者自居，但无法与多数派通信。`,
    resigned: (node) => `${node} 因为失去多数派而退位。`,
    failed: (refused, unanswered, all) => {
      const parts = [
        ...(refused > 0 ? [`${formatMs(refused)} 个被拒绝`] : []),
        ...(unanswered > 0 ? [`${formatMs(unanswered)} 个没有应答`] : []),
      ];
      return `${formatMs(all)} 个请求中，${parts.join('，')}。`;
    },
    slowest: (ms) => `给客户端的最慢应答用时 ${formatMs(ms)} ms。`,
    noWriteLost: '这一次，已确认的写入没有丢失。',
  },
  marks: {
    row: '操作',
    'left-out': (action) => `${action}（已略过）`,
    impossible: (action) => `${action}（无法执行）`,
    noLeader: (action) => `${action}（没有领导者）`,
    'other-role': (action, node, role) => `${action}（这里 ${node} ${ROLES[role]}）`,
  },
};
