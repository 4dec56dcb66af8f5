import type { MessageDetailsWords } from '../en/message-details.js';
import {
  rpcCheckPhrase,
  expectedReplyPhrase,
  type RpcCheckPhrase,
  type ExpectedReplyPhrase,
} from '../describe/rpc-checks-and-replies.js';
import { formatPhrase } from '../phrases.js';
import { defineChineseTemplates } from './grammar.js';
import { formatMs } from '../format-ms.js';

/** Texts for the checks that a receiver applies to a request. */
const checkTexts = defineChineseTemplates<RpcCheckPhrase>()({
  'term-current': 'term ≥ currentTerm：{term} ≥ {currentTerm}',
  'term-stale': 'term ≥ currentTerm：{term} < {currentTerm}',
  'may-vote': 'votedFor 为 null 或 {candidate}',
  voted: 'votedFor 为 null 或 {candidate}：实际是 {votedFor}',
  'log-up-to-date': '候选人的日志（索引 {index}，任期 {term}）至少和接收方的一样新',
  'log-compared':
    '候选人的日志（索引 {index}，任期 {term}）至少和接收方的（索引 {ownIndex}，任期 {ownTerm}）一样新',
  'no-previous': 'prevLogIndex 0：前面没有可比较的条目',
  'has-previous': 'prevLogIndex {index} 处是否有任期 {term} 的条目：有',
  'lacks-previous': 'prevLogIndex {index} 处是否有任期 {term} 的条目：没有',
  'log-too-short': 'prevLogIndex {index} 处是否有任期 {term} 的条目：日志只到索引 {ownLast}',
  'previous-differs': 'prevLogIndex {index} 处是否有任期 {term} 的条目：实际是任期 {ownTerm}',
  conflict: '索引 {from} 冲突，任期 {ownTerm} ≠ {leaderTerm}：删除 {gone}',
  'no-conflict': '没有冲突，却删除 {gone}',
  one: '{from}',
  several: '{from} 到 {to}',
  'appends-new': '追加新条目：收到 {entries} 个，追加 {stored} 个',
  'appends-again': '应当只追加新条目，却追加了 {stored} 个，其中有些原本就有',
  commits: 'leaderCommit > commitIndex：{leaderCommit} > {from}，于是 commitIndex = {to}',
  'in-snapshot': 'prevLogIndex {prevLogIndex} 已包含在快照中，快照止于索引 {snapshot}',
  'new-snapshot': 'lastIncludedIndex {lastIncludedIndex} 大于它的 commitIndex',
  'is-leader': '是否为领导者：是，请求追加到日志末尾',
  'knows-no-leader': '是否为领导者：不是，也不知道谁是领导者',
  follows: '是否为领导者：不是，领导者是 {leader}',
});

/** The sender's expected reaction to a reply. */
const expectedReplyTexts = defineChineseTemplates<ExpectedReplyPhrase>()({
  'later-term': '{from} 从应答得知，{to} 处于任期 {term}。',
  vote: '应答表明：{to} 在任期 {term} 投票给 {from}。',
  'no-vote': '应答表明：{to} 在任期 {term} 不投票给 {from}。',
  support: '应答表明：{to} 愿意在任期 {term} 投票给 {from}。',
  'no-support': '应答表明：{to} 不愿在任期 {term} 投票给 {from}。',
  accepted: '应答表明：{from} 的请求已被接受。',
  match: '对方在应答中确认了索引 {index} 及之前的全部条目。',
  'no-match': '对方拒绝了这个请求（prevLogIndex 为 {index}）。',
  done: '应答已在途中。',
  nothing: '照目前的情况，{from} 得不到应答。',
  'not-committed': '{to} 得知这个条目已提交并应用它之后，才会应答。',
  'not-confirmed': '{to} 要先确认自己的状态是最新的，才会应答。',
  'not-passed-on': '{to} 要等领导者应答之后，才会应答请求方。',
});

export const zhMessageDetails: MessageDetailsWords = {
  sent: (sent, arrives, done) =>
    `${formatMs(sent)} 发出，${formatMs(arrives)} ${done ? '到达' : '将到达'}`,
  sentLost: (sent) => `${formatMs(sent)} 发出，已丢失`,
  inFlight: (arrives) => `在途，${formatMs(arrives)} 到达`,
  reply: '应答',
  inReplyTo: '对应的请求',
  waiting: '尚无应答',
  processing: '等待得知条目已提交',
  failures: {
    'connection-refused': '连接被拒绝：服务器已宕机，没有进程在监听。',
    'connection-reset': '连接被重置：服务器在应答之前宕机。',
    'timed-out': '超时：没有及时收到应答。',
    'bad-answer': '收到的应答无法解析。',
  },
  notSent: '这时消息还没有发出。',
  underWay: (to) => `消息还没到 ${to}，所以还没有结果。`,
  unanswered: '发送方在得到应答之前已宕机或不再等待。',
  receiver: (rpc) => `${rpc} 接收方`,
  clientRequest: '客户端请求',
  check: (check) => formatPhrase(checkTexts, rpcCheckPhrase(check)),
  holds: '成立',
  fails: '不成立',
  next: '接下来：',
  after: '随后：',
  expected: (expectation, from, to) =>
    formatPhrase(expectedReplyTexts, expectedReplyPhrase(expectation, from, to)),
  nothing: (from) => `${from} 没有得到新的信息。`,
  sentences: (titles) => `${titles.join('；')}。`,
  differs: (changes) => `与前一条的不同之处：${changes.join('，')}。`,
  deliver: '送达',
  drop: '丢弃',
  delay: '延迟',
  duplicate: '重复发送',
  curl: '复制为 curl',
  copied: '已复制。',
  notCopied: '本页不能使用剪贴板。',
};
