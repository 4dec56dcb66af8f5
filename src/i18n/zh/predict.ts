import type { PredictWords } from '../en/predict.js';
import {
  wrongPredictionPhrase,
  predictionQuestionPhrase,
  type DecidingValuePhrase,
  type WrongPredictionPhrase,
  type PredictionQuestionPhrase,
} from '../describe/predict.js';
import { formatPhrase, formatPhrases } from '../phrases.js';
import {
  zhCapabilityOutcomes,
  zhCapabilityQuestions,
  zhCapabilityReasons,
  zhCapabilityRefutations,
} from './capability-predictions.js';
import { defineChineseTemplates } from './grammar.js';

const logs = { empty: '为空', ending: '止于索引 {index}、任期 {term}' } as const;

const votes = {
  granted: '同意：投票给候选人。',
  'stale-term': '拒绝：对方的任期已过时。',
  'already-voted': '拒绝：它正处于那个任期，且已投给别的候选人。',
  'log-behind': '拒绝：它自己的日志比候选人的新。',
};

/** The questions before each decision. */
const questionTexts = defineChineseTemplates<PredictionQuestionPhrase>()({
  'asked-for-vote':
    '{from} 在任期 {term} 请求 {node} 投票，{from} 的日志{log}。{node} 会怎样应答？',
  'asked-for-support':
    '{from} 的日志{log}。{from} 问 {node}：“你愿意在任期 {term} 投票给我吗？”{node} 会怎样应答？',
  'got-support': '{to} 处于任期 {term}，愿意在新任期投票给 {node}。{node} 会怎么做？',
  'got-no-support': '{to} 处于任期 {term}，不愿投票给 {node}。{node} 会怎么做？',
  'got-vote': '{to} 应答 {node}：voteGranted true，任期 {term}。{node} 会怎么做？',
  'got-no-vote': '{to} 应答 {node}：voteGranted false，任期 {term}。{node} 会怎么做？',
  'sent-entries':
    '任期 {term} 的领导者 {from} 向 {node} 发送 {entries}，prevLogIndex {prevLogIndex}，prevLogTerm {prevLogTerm}。{node} 会怎样应答？',
  accepted:
    '{to} 应答 {node}：成功，{to} 存有索引 {index} 及之前的全部条目。{node} 会提交条目 {index} 吗？',
  rejected: '{to} 应答 {node}：拒绝，任期 {term}。{node} 会怎么做？',
  'a-heartbeat': '心跳',
  entries: '{count} 个条目',
  ...logs,
  ...zhCapabilityQuestions,
});

/** The state of the server that decides. */
const valueTexts = defineChineseTemplates<DecidingValuePhrase>()({
  term: '{node} 处于任期 {term}。',
  vote: '它已投票给 {votedFor}。',
  'no-vote': '它在这个任期还没有投票。',
  'empty-log': '它的日志为空。',
  'log-end': '它的日志止于索引 {index}、任期 {term}。',
  invited: '这次选举是领导者要求发起的。',
  'is-leader': '它自己是领导者，视同刚收到领导者的消息。',
  'no-contact': '它没有与领导者联系的记录。',
  contact: '它在 {ms} 毫秒前收到过领导者的消息，不足 {limit} 毫秒算作“最近”。',
  'contact-or-restart':
    '它在 {ms} 毫秒前收到过领导者的消息或重启过，不足 {limit} 毫秒都算最近有联系。',
  entry: '它的条目 {index} 属于任期 {term}。',
  overlap: '在索引 {index}，它的条目属于任期 {term}，请求中的属于任期 {sent}。',
  votes: '它目前得到了 {ids} 的选票。',
  'match-indexes': '收到应答前，它记录的 matchIndex 是 {matches}。',
  match: '{id} = {index}',
  voters: '投票成员是 {ids}。',
  'joint-voters': '旧配置的投票成员是 {ids}，新配置的是 {next}。',
  'no-commit': '它的 commitIndex 是 0。',
  'last-commit': '它的 commitIndex 是 {index}，该条目属于任期 {term}。',
  lease: '它的租约还剩 {ms} 毫秒。',
  'no-lease': '这个读请求没有可用的租约。',
  confirmations: '目前 {ids} 已确认这个读请求。',
  'catching-up': '领导者正在等新成员补齐日志。',
  configuration: '最新的配置是条目 {index}。',
  'no-session': '在这个条目之前，它没有 {client} 的会话。',
  session: '在这个条目之前，{client} 的最大序列号是 {sequence}。',
});

/** Why a prediction was wrong. */
const refutationTexts = defineChineseTemplates<WrongPredictionPhrase>()({
  'still-in-term': '任期 {term} 没有过时：{node} 仍处于这个任期。',
  'later-term': '任期 {term} 高于 {node} 自己的任期 {own}。',
  free: '{node} 在任期 {term} 还没有投过票。',
  same: '{node} 在任期 {term} 投过票，投的正是 {from}。',
  'up-to-date': '{from} 的日志（{last}）至少和 {node} 的（{own}）一样新。',
  'nothing-before': '这里 prevLogIndex 是 0，前面没有条目需要检查。',
  matches: '{node} 在索引 {index} 有任期 {term} 的条目。',
  'no-conflict': '{node} 没有与请求冲突的条目。',
  votes: '共 {size} 票，得到 {count} 票，已过半数。',
  fewer: '{node} 需要 {needed} 票，只有 {votes} 票。',
  copies: '{size} 台服务器中有 {count} 个存有索引 {index} 的条目，已过半数。',
  'own-term': '索引 {index} 的条目属于 {node} 自己的任期 {term}。',
  'no-higher': '应答的任期 {term} 不高于 {node} 自己的任期 {own}。',
  ...zhCapabilityRefutations,
  ...logs,
});

export const zhPredict: PredictWords = {
  title: '先预测',
  waits:
    '下次有服务器要做决定时，运行会暂停，让你来预测。如果集群已经稳定，请发送一个请求，或者制造一个故障。',
  suggest: (action) => `你已掌握的常规问题不再提问。想遇到新问题，${action}`,
  situations: {
    'split-vote': '请先暂停，再让两个跟随者超时。',
    'outdated-candidate':
      '请在所有服务器都运行时让一个跟随者宕机，并提交一次写入。然后暂停，重启这个跟随者并让它超时。',
    'two-leaders':
      '请在所有服务器都运行时隔离领导者，向它发送一次写入。再向新领导者发送一次写入，然后恢复旧领导者的连接。',
  },
  alsoHolds: '这一点也成立，但先起作用的是另一条规则。',
  score: (right, answers) => `共 ${answers} 题，答对 ${right} 题`,
  show: '直接看结果',
  goOn: '继续',
  right: '答对了。',
  wrong: '不对，实际上是：',
  shown: '实际上是：',
  yours: '你的答案',
  happens: '实际结果',
  correctRaft: (outcome, bug) =>
    outcome === undefined
      ? `正确的 Raft 不会出现以上任何一种结果，但这里的代码有错误：${bug}。`
      : `在正确的 Raft 中，结果是：“${outcome}”但这里的代码有错误：${bug}。`,
  trueOfCorrectRaft: '按正确的 Raft，你答对了。但这里的代码有错误，所以结果不同。',

  ask: (question) => formatPhrase(questionTexts, predictionQuestionPhrase(question)),

  decidingValues: (values) => formatPhrases(valueTexts, values),

  outcomes: {
    ...zhCapabilityOutcomes,
    vote: votes,
    voteWithLeaderCheck: { ...votes, 'has-leader': '拒绝：它最近收到过领导者的消息。' },
    preVote: {
      granted: '愿意投票给候选人。',
      'stale-term': '不愿意：自己已处于那个任期或更高的任期。',
      'log-behind': '不愿意：自己的日志比候选人的新。',
      'has-leader': '不愿意：自己最近收到过领导者的消息。',
    },
    append: {
      accepted: '接受：与它的日志没有冲突。',
      replaced: '接受，并删除有冲突的条目。',
      'stale-term': '拒绝：对方的任期已过时。',
      'no-match': '拒绝：它的日志里没有前一个条目。',
    },
    election: {
      leads: '当选领导者。',
      waits: '仍是候选人。',
      'steps-down': '不再是候选人：它发现了更高的任期。',
    },
    commit: {
      commits: '提交该条目。',
      'too-few': '等待：已知存有该条目的服务器还没有过半数。',
      'earlier-term': '等待：已知多数派存有该条目，但它属于更早的任期。',
    },
    refusal: {
      'tries-again': '减小 nextIndex，再试一次。',
      'steps-down': '退位：它发现了更高的任期。',
    },
  },

  whyWrong: (question, refutation) =>
    formatPhrase(refutationTexts, wrongPredictionPhrase(question, refutation)),

  because: {
    ...zhCapabilityReasons,
    waits:
      '它的得票还没有过半。如果选举计时器到期时仍未过半，它就在下一个任期重新尝试（Raft 论文 §5.2）。',
    'too-few': '领导者只统计自己和已确认该条目的跟随者，过半数才能提交（Raft 论文 §5.3）。',
    'earlier-term':
      '更早任期的条目即使已复制到多数派，仍可能被覆盖，如图 8 所示。它只能随当前任期的条目一起提交（Raft 论文 §5.4.2）。',
  },
};
