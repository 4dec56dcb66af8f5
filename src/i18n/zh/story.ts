import type { StoryWords } from '../en/story.js';

export const zhStory: StoryWords = {
  title: '发生了什么',
  empty: '还没有发生任何事。',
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
    sentTo: (ids) => `发往 ${ids.join('、')}`,
    answeredBy: (id) => `由 ${id} 应答`,
    forwardedAndAnswered: (forwarder, id) => `经 ${forwarder} 转发，由 ${id} 应答`,
    snapshots: (count) => `生成了 ${count} 个快照`,
    by: (ids) => `由 ${ids.join('、')} 完成`,
    elections: (count) => `先后发起 ${count} 次选举`,
    lastElection: (id, term) => `最近一次由 ${id} 在任期 ${term} 发起`,
  },
  filter: '显示',
  filterIs: (name) => `显示：${name}`,
  scopes: { stops: '各站', main: '主要事件', all: '全部事件' },
  node: '哪台服务器',
  topic: '哪类事件',
  topics: { elections: '选举', log: '日志', clients: '客户端', faults: '故障' },
  none: (searched) => `最近 ${searched} 个事件中没有这类事件。`,
  older: '显示更早的事件',
  rules: {
    'all-servers-1': '所有服务器规则 1',
    'all-servers-2': '所有服务器规则 2',
    'followers-1': '跟随者规则 1',
    'followers-2': '跟随者规则 2',
    'candidates-2': '候选人规则 2',
    'candidates-3': '候选人规则 3',
    'candidates-4': '候选人规则 4',
    'leaders-1': '领导者规则 1',
    'leaders-2': '领导者规则 2',
    'leaders-3': '领导者规则 3',
    'leaders-4': '领导者规则 4',
    'request-vote-1': 'RequestVote 规则 1',
    'request-vote-2': 'RequestVote 规则 2',
    'append-entries-1': 'AppendEntries 规则 1',
    'append-entries-2': 'AppendEntries 规则 2',
    'append-entries-3': 'AppendEntries 规则 3',
    'append-entries-4': 'AppendEntries 规则 4',
    'append-entries-5': 'AppendEntries 规则 5',
    'retry-rpc': '重试',
    'stale-reply': '迟到的应答',
    'client-to-leader': '客户端',
    'no-op': '空操作条目',
    'pre-vote': '预投票',
    'check-quorum': '多数派检查',
    transfer: '领导权转移',
    'read-index': 'ReadIndex',
    'lease-reads': '租约读',
    snapshots: '快照',
    sessions: '客户端会话',
    members: '成员变更',
    learners: '学习者',
  },
};
