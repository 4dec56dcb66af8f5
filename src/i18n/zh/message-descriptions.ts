import { formatMs } from '../format-ms.js';
import type { MessageDescriptionWords } from '../en/message-descriptions.js';

export const zhMessageDescriptions: MessageDescriptionWords = {
  preVote: { request: '询问是否愿意投票', yes: '愿意投票', no: '不愿投票' },
  transfer: { request: '让它接任', yes: '应答', no: '应答' },
  snapshot: { request: '发送快照', yes: '应答', no: '拒绝' },
  vote: { request: '请求投票', yes: '同意投票', no: '拒绝投票' },
  append: {
    heartbeat: '发送心跳',
    entries: (count) => `发送 ${count} 个条目`,
    yes: '接受',
    no: '拒绝',
  },
  client: { request: '转发客户端请求', yes: '应答', no: '返回错误' },
  failure: '没有应答',
  inWords: (from, to, word, term, ms) =>
    `${from} 到 ${to}：${word}${term === '' ? '' : `，${term}`}，${formatMs(ms)} 毫秒后到达`,
  labelled: (from, to, label) => `${from} 到 ${to}：${label}`,
  inWordsLost: (from, to, word) => `${from} 到 ${to}：${word}，已丢失`,
};
