import type { FigureName } from '../../teaching/comparison/measurements.js';
import type { SetupComparisonWords } from '../en/setup-comparison.js';
import { formatFigure, isTimeFigure } from '../format-figure.js';
import { formatMs, formatMsRange } from '../format-ms.js';
import { spaced } from './spaced.js';

const list = (items: readonly string[]): string => items.join('、');

const ROLES = {
  leader: '是领导者',
  follower: '是跟随者',
  candidate: '是候选人',
  down: '已宕机',
  unreachable: '无法连接',
};

const FIGURES: Readonly<Record<FigureName, string>> = {
  violation: '是否违反安全性质',
  confirmedLost: '丢失的已确认写入数',
  diskLoss: '丢失数据的服务器数',
  leaderlessMs: '无可用领导者的时间',
  failedRequests: '失败的请求数',
  elections: '选举次数',
  cutOffLeaders: '失去多数派却未退位的领导者数',
  unconfirmedLost: '丢失的未确认写入数',
  slowestAnswerMs: '最慢应答的用时',
  longestRepairMs: '最慢的日志修复的用时',
};

function comparative(figure: FigureName, isHigher: boolean): string {
  if (isTimeFigure(figure)) return isHigher ? '更长' : '更短';
  return isHigher ? '更多' : '更少';
}

const yesOrNo = (value: number): string => (value > 0 ? '是' : '否');

const DISK_LOSSES = { log: '日志', term: '任期', data: '已保存的数据' };

export const zhSetupComparison: SetupComparisonWords = {
  repeating: '正在重新运行…',
  cancel: '取消',
  notRepeatable: '这次运行无法重复',
  yourRun: '你的运行',
  originalRun: '原来的运行',
  withSeed: (seed) => `原设置，种子 ${seed}`,
  rows: { without: '改动前', with: '改动后' },
  twoClocks: '两次运行的领导者当选时间不同，所以各有自己的时钟。',
  backToOwnPair: '显示原来的运行',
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
  trials: (remaining, played) =>
    `${remaining} 次试验${remaining < played ? `（另有 ${played - remaining} 次未计入）` : ''}`,
  breaches: { violation: '违反了安全性质', confirmedLost: '丢失了已确认的写入' },
  verdict: {
    pending: '正在用其他种子重复这两次运行，看看通常会怎样…',
    effects: (label, clauses) => `${label}，${clauses.join('，但')}`,
    effect: (figure, isHigher, isUsual) =>
      `${FIGURES[figure]}${isUsual ? '通常' : '有时'}${comparative(figure, isHigher)}`,
    medians: (trials, figure, after, before) => {
      const other = after === before ? '与原来相同' : `原来是 ${formatFigure(figure, before)}`;
      return `${trials === null ? '' : `在 ${trials}中，`}${FIGURES[figure]}的中位数是 ${formatFigure(figure, after)}，${other}。`;
    },
    mediansAlone: (trials, figure, after, before) =>
      `在 ${trials}中，中位数是 ${formatFigure(figure, after)}，原来是 ${formatFigure(figure, before)}。`,
    agreement: (figure, isHigher, count, all) =>
      `${count === all ? '每一次都' : `其中 ${count} 次`}${comparative(figure, isHigher)}。`,
    counts: (figure, isHigher, often, seldom, trials) =>
      `在 ${trials}中，${FIGURES[figure]}有 ${often} 次${comparative(figure, isHigher)}，${seldom} 次${comparative(figure, !isHigher)}。`,
    luck: (cause) =>
      `下面两次运行的结果相反，这是出于偶然${cause === undefined ? '' : `：${cause}`}。`,
    luckIn: (figure, isHigher, cause) =>
      `下面的第二次运行中${FIGURES[figure]}${comparative(figure, isHigher)}，这是出于偶然${cause === undefined ? '' : `：${cause}`}。`,
    unclear: (label) => `${label}，没有明显差别`,
    same: (trials) => `在 ${trials}中，两种设置在领导者、请求和数据丢失方面的数字都相同。`,
    mayBeLuck: '下面的差别可能出于偶然。',
    unsafe: (label, breach, count, trials) => `${label}，${trials}中有 ${count} 次${breach}`,
    unsafeBefore: (count) => `使用原设置时有 ${count} 次。`,
    alsoUnsafe: (breach, after, before) => `有 ${after} 次${breach}，原来是 ${before} 次。`,
    rare: (count) => `这很少见：用其他种子做的 ${count} 次试验中都没有发生。`,
    none: (label) => `${label}：只有一个例子，不能下结论`,
    'too-long': (count) => `这次运行太长，无法用另外 ${count} 个种子重复，所以差别可能出于偶然。`,
    'by-hand': () => '有消息是手动选择的，换了种子就没有这条消息，所以差别可能出于偶然。',
    tooFew: (remaining, played, action) =>
      `${played} 次试验中，${remaining === 0 ? '没有一次' : `只有 ${remaining} 次`}能重复这些操作。最常见的原因是${action === null ? '所需的领导者没有当选' : `“${action}”无法执行，或落在了其他角色上`}。`,
  },
  plot: {
    label: '使用其他种子的试验。按 Enter 显示其中一次。',
    setups: { without: ['原设置'], with: ['改动后的设置', '改动后'] },
    heading: (name, result) => `${name}：${result}`,
    median: (figure, value) => `中位数 ${formatFigure(figure, value)}`,
    share: (count, all) => `${all} 次中有 ${count} 次`,
    yesOrNo,
    axis: (figure) =>
      `${FIGURES[figure]}${isTimeFigure(figure) ? '（ms）' : ''}。每个点是一次试验。`,
    choose: '可任选一个。',
    shown: '显示的两次运行',
    shownSeed: (seed) => `种子 ${seed}`,
    pair: (seed, figure, after, before) => {
      const [changed, original] = [after, before].map((value) =>
        figure === 'violation' ? yesOrNo(value) : formatFigure(figure, value),
      );
      return `显示种子 ${seed}：改动前 ${original}，改动后 ${changed}`;
    },
  },
  otherAction: {
    role: (action, node, role) => `执行“${action}”时 ${node} ${ROLES[role]}`,
    impossible: (action) => `“${action}”无法执行`,
    sentence: (clause) => `在下面的第二次运行中，${clause}。`,
  },
  sentences: (texts) => texts.filter(Boolean).join(''),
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
    alwaysLed: '始终有可用的领导者',
    leaderless: (ms, isAtEnd) =>
      `${ms === null ? '一段时间' : `${formatMs(ms)} ms `}无可用领导者${isAtEnd ? '，结束时仍没有' : ''}`,
    nothingLost: '没有丢失数据',
    confirmedLost: (count) => `${formatMs(count)} 个已确认的写入丢失`,
    unconfirmedLost: (count) => `${formatMs(count)} 个未确认的写入丢失`,
    diskLoss: (kind, nodes) => `${list(nodes)} 丢失了${DISK_LOSSES[kind]}`,
  },
  details: {
    violated: (property) => spaced(`违反了${property}。`),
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
