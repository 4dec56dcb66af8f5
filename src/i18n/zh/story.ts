import type { StoryWords } from '../en/story.js';

export const zhStory: StoryWords = {
  title: '发生了什么',
  empty: '还没有发生任何事。',
  noMainEvent: '还没有主要事件，所以列出全部事件。',
  lines: {
    elected: (id, term) => `${id} 当选任期 ${term} 的领导者`,
    withVotes: (votes, size) => `得到 ${votes} 票（共 ${size} 票）`,
    countedVotes: (votes, size) => `按它自己的统计，得到 ${votes} 票（共 ${size} 票）`,
    withoutMajority: '但它并未收到多数派的选票',
    entries(first, last, requests) {
      const range = first === last ? `条目 ${last}` : `条目 ${first} 到 ${last}`;
      return requests.length === 0
        ? range
        : `${range}（${requests.join(last - first > 1 ? ' … ' : '、')}）`;
    },
    stored: (ids, entries) => `${ids.join('、')} 存储${entries}`,
    catchesUp: (id, entries) => `${id} 追上进度：存储${entries}`,
    committed: (entries) => `${entries}${entries.endsWith('）') ? '' : ' '}已提交`,
    markedCommitted: (ids, entries) =>
      `${ids.join('、')} 把${entries}${entries.endsWith('）') ? '' : ' '}标为已提交`,
    copies: (id, count, size, amongVoters) =>
      amongVoters
        ? `按 ${id} 的统计，${size} 个投票成员中有 ${count} 个已存储`
        : `按 ${id} 的统计，${size} 台服务器中有 ${count} 台已存储`,
    request: (request, id) => `客户端向 ${id} 发送 ${request}`,
    requests: (count) => `客户端发出 ${count} 个请求`,
    requestWas: (request) => `这个请求是 ${request}`,
    resultUnknown: '它不知道请求是否会执行',
    delivered: (count) => `你送达了 ${count} 条消息`,
    sentTo: (ids) => `发往 ${ids.join('、')}`,
    answeredBy: (id) => `由 ${id} 应答`,
    forwardedAndAnswered: (forwarder, id) => `经 ${forwarder} 转发，由 ${id} 应答`,
    snapshots: (count) => `生成了 ${count} 个快照`,
    by: (ids) => `由 ${ids.join('、')} 完成`,
    elections: (count) => `先后发起 ${count} 次选举`,
    lastElection: (id, term) => `最近一次由 ${id} 在任期 ${term} 发起`,
  },
  outcomes: {
    notElected: (id, term) => `${id} 未能在任期 ${term} 当选`,
    preVoteFailed: (id) => `${id} 的预投票未通过`,
    stalled: (id, term) => `${id} 暂时无法在任期 ${term} 当选`,
    preVoteStalled: (id) => `${id} 的预投票暂时未过半数`,
    split: (term, absent) =>
      `${absent.length > 0 ? `缺少 ${absent.join('、')}，` : ''}任期 ${term} 选票分裂`,
    writes: (count) => `${count} 个写请求`,
    stuck: (id, writes) => `${id} 暂时无法提交 ${writes}`,
    missingMajority: {
      'no-majority': '它联系不上多数派',
      'no-replies': '它的请求能送达，但收到的应答太少',
    },
    committed: (writes) => `已提交 ${writes}`,
    markedCommitted: (id, writes) => `${id} 标为已提交：${writes}`,
    lost: (writes) => `已丢失 ${writes}`,
    overruled: (id) => `${id} 已提交与之冲突的条目`,
    caughtUp: (ids, leader) => `${ids.join('、')} 已跟上 ${leader}`,
    deleted: (ids, entries) => `${ids.join('、')} 删除了${entries}`,
    someEntries: '一些条目',
    conflicted: (deletion) => `${deletion}，删除的内容与领导者的日志冲突`,
  },
  clients: {
    ends: {
      answered: (ms) => (ms === null ? '得到应答' : `${ms} 毫秒后得到应答`),
      refused: () => '被拒绝',
      unanswered: (ms) => (ms === null ? '没有应答' : `等了 ${ms} 毫秒，没有应答`),
    },
    last: (end) => `（最后一个请求：${end}）`,
    leaderless: (ms) => `有 ${ms} 毫秒无可用领导者`,
    outage: (ms) => `有 ${ms} 毫秒没有任何写入得到确认`,
    outageDetail: (refused) =>
      `从上一次确认到下一次确认${refused === 0 ? '' : `，其间 ${refused} 个写请求被拒绝`}`,
    refused: (count) => `${count} 个请求被拒绝`,
    noLeader: '没有领导者',
    committedUnanswered: () => '但客户端没有得到应答',
    lostUnanswered: () => '客户端没有得到应答',
  },
  filter: '显示',
  filterIs: (name) => `显示：${name}`,
  scopes: { stops: '各站', main: '主要事件', all: '全部事件' },
  node: '哪台服务器',
  topic: '哪类事件',
  topics: { elections: '选举', log: '日志', clients: '客户端', faults: '故障' },
  none: (searched) => `最近 ${searched} 个事件中没有这类事件。`,
  older: '显示更早的事件',
};
