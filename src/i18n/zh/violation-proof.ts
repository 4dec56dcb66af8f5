import type { SafetyProperty } from '../../core/safety/check-safety.js';
import type { ViolationProofWords } from '../en/violation-proof.js';
import {
  safetyArgumentPhrases,
  evidenceStepHasFact,
  proofStepPhrases,
  type SafetyArgumentPhrase,
  type ProofStepPhrase,
} from '../describe/violation-proof.js';
import { formatPhrases } from '../phrases.js';
import { zhHeadlines } from './headlines.js';
import { defineChineseTemplates } from './grammar.js';
import { zhDiskLosses } from './disk-losses.js';
import { zhBugNames } from './bug-names.js';

/** The steps that led to the violation. */
const stepTexts = defineChineseTemplates<ProofStepPhrase>()({
  'gets-bug': '给 {node} 的代码加入错误：{mistake}。',
  'all-get-bug': '给所有服务器的代码加入错误：{mistake}。',
  votes: '{node} 在任期 {term} 投票给 {candidate}。',
  'votes-again': '{node} 在任期 {term} 再次投票，这次投给 {candidate}。',
  wins: '{node} 得到 {votes} 票（共 {nodes} 票），当选任期 {term} 的领导者。',
  'counts-too-many': '{node} 把 {voters} 台服务器的投票计为 {votes} 票，当选任期 {term} 的领导者。',
  'you-forced-timeout': '你让 {node} 的选举计时器提前到期，而 {leader} 的租约依赖这个计时器。',
  'forced-timeout': '{node} 的选举计时器被设为提前到期，而 {leader} 的租约依赖这个计时器。',
  'shortened-timeout': '{node} 的选举计时器被调短，而 {leader} 的租约依赖这个计时器。',
  crashes: '{node} 宕机。',
  restarts: '{node} 重启：任期 {term}，votedFor = {votedFor}，日志有 {entries} 个条目。',
  'restarts-with-snapshot':
    '{node} 重启：任期 {term}，votedFor = {votedFor}，快照到索引 {snapshot} 为止。',
  compacts: '{node} 生成快照，到索引 {index} 为止。',
  answers: '{node} 应答 {command}，结果是 {result}。',
  'answers-nothing': '{node} 应答 {command}，结果为空。',
  stores: '{node} 在索引 {index} 存储 {named}。',
  replaces: '{node} 在索引 {index} 用 {named} 覆盖 {old}。',
  keeps: '{node} 保留索引 {index} 的 {named}，但它前面的条目已经变了。',
  deletes: '{node} 删除索引 {index} 的 {named}。',
  commits: '{node} 提交 {named}，此时 {nodes} 台服务器中有 {copies} 个存有它。',
  applies: '{node} 应用索引 {index} 的 {named}。',
  'applies-nothing': '{node} 应用到了索引 {index}，但它的日志在该处没有条目。',
  ...zhDiskLosses,
  ...zhBugNames,
});

const TITLES: Readonly<Record<SafetyProperty, string>> = {
  'election-safety': '为什么正确的 Raft 不会在一个任期选出两个领导者',
  'leader-completeness': '为什么领导者总是存有全部已提交的条目',
  'log-matching': '为什么两份日志只要有一个条目的索引和任期都相同，之前的部分就一致',
  'state-machine-safety': '为什么两台服务器不会在同一索引应用不同的条目',
  'fresh-reads': '为什么不会读到旧数据',
  'exactly-once': '为什么重试的请求不会重复执行',
  'leader-append-only': '为什么领导者只追加条目',
};

/** Why the property holds in Raft, and what went wrong here. */
const argumentTexts = defineChineseTemplates<SafetyArgumentPhrase>()({
  'majorities-share': '{size} 台服务器的任意两个多数派至少有一台共同的服务器。',
  'voted-twice': '两个多数派都包含 {nodes}，所以 {nodes} 必定投了两次票。',
  'counted-late': '两个多数派都计入了 {nodes}，但 {nodes} 在这个任期只投了一票，另一票是旧任期的。',
  'too-few-voters': '但 {size} 台服务器中只有 {voters} 个投票给 {node}，没有过半数。',
  'voters-have-it':
    '条目要复制到多数派才能提交，候选人要得到多数派的票才能当选。这两个多数派必有共同的服务器。这台服务器存有该条目，而且不会投票给日志比自己旧的候选人。',
  'too-few-copies':
    '这里 {node} 提交该条目时，{size} 台服务器中只有 {copies} 个存有它，没有过半数。',
  'old-term':
    '这里 {node} 仅凭副本数就提交了旧任期的条目。候选人即使缺少该条目，只要日志末尾的任期更高，仍可能当选。',
  lost: '这里 {nodes} 原本存有该条目，却在投票前丢失了它。',
  'voted-behind': '这里 {nodes} 存有该条目，却投票给了缺少该条目的候选人。',
  'previous-matches':
    '一个任期最多有一个领导者，领导者在每个索引最多创建一个条目，而且从不改动它。跟随者只有在前一个条目与领导者的一致时才存储新条目，所以之前的全部条目也都一致。',
  'applies-confirmed':
    '跟随者只应用已与领导者核对过的条目：请求通过一致性检查后，prevLogIndex 及之前的条目和请求携带的条目才算核对过。',
  'reads-are-confirmed':
    '领导者只要提交过自己任期的条目，就知道此前已提交的全部写入。如果收到读请求后，多数派仍承认它是领导者，就说明收到该请求时，还没有更高任期的领导者完成过写入。',
  'sessions-are-state':
    '各客户端最新的序列号是状态机的一部分，每台服务器、每份快照里都有。所以任何服务器在应用请求时，都能识别出重试。',
  'majorities-overlap': 'Raft 分步变更成员，保证任意两个能同时做决定的多数派都有共同的服务器。',
  miscounted: '这里 {node} 当选或提交条目时，按它自己的配置算还没凑齐多数派。',
  'other-voters':
    '这里变更投票成员的方式违反了 Raft 的规则，所以 {nodes} 所依靠的多数派可能没有共同的服务器。',
  'state-follows':
    '状态必须完全由条目决定。所以快照里必须是执行完它涵盖的条目后的完整状态，包括会话。服务器重启时要加载快照。',
  'by-lease': '这里 {node} 只凭租约就应答了。只有租约到期前没有新领导者当选，这样做才安全。',
  'lease-cut-short':
    '正常情况下，跟随者要等待比租约更长的时间，才会支持候选人。但 {nodes} 的选举计时器被设为提前到期。',
  unconfirmed: '这里 {node} 没等多数派确认它仍是领导者，就应答了。',
  'read-early': '这里 {node} 还没有提交自己任期的条目，就接受了读请求。',
  'accepts-from-none':
    '领导者不从其他服务器接收条目。只有在它退位之后，更高任期的领导者才能覆盖它的条目。',
});

export const zhViolationProof: ViolationProofWords = {
  title: '违反的安全性质及证据',
  evidence: '证据',
  goThere: '点击一行，跳到那一刻',
  wrongStep: '错误的一步',
  step: (step) =>
    formatPhrases(
      evidenceStepHasFact(step) ? zhHeadlines : stepTexts,
      proofStepPhrases(step),
    ).replace(/。?$/, '。'),
  bug: (name) => `错误：${name}`,
  memoryOnly: '错误：所有状态都只保存在内存中',
  noBug: '代码里没有错误。但 Raft 保证这条性质的前提是磁盘上的数据不丢失。',
  noBugWithLeases: '代码里没有错误。但租约依赖时钟和计时器，Raft 也要求磁盘不丢失数据。',
  noBugWithForcedTimer: '每台服务器都遵守了规则。但只有选举计时器不提前到期，租约才安全。',
  noBugWithImpossibleDisks: '代码里没有错误。但正确的 Raft 不会产生这次运行开始时的磁盘内容。',
  edited: '你对图 2 的改动',
  rerunFixed: '修正并重新运行',
  goTo: (ms) => `跳到 ${ms} 毫秒`,
  goToCause: '跳到起因',
  goToViolation: '跳到违反的那一步',
  why: (property, gap, nodes) => ({
    title: gap.kind === 'other-state' ? '为什么所有服务器的状态都相同' : TITLES[property],
    text: formatPhrases(argumentTexts, safetyArgumentPhrases(property, gap, nodes)),
  }),
  rerun: {
    title: '已用正确的 Raft 重新运行',
    holds: (ms) => `到 ${ms} 毫秒为止，所有安全性质都成立。`,
    instead: (ms) => `${ms} 毫秒时，发生的是：`,
    not: (ms) => `${ms} 毫秒时，不再发生：`,
    watch: '观看',
    compare: '比较',
    branch: (name) => `修正：${name}`,
    onDisk: '图 2：写入磁盘',
    unedited: '未改动的图 2',
  },
};
