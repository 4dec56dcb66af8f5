import type { CountOrRange, NodeSelector } from '../../teaching/scenarios/claim.js';
import { UNBOUNDED_COUNT, type ExpectationWords } from '../en/expectations.js';

const formatAmount = (value: CountOrRange): string => {
  if (typeof value === 'number') return `${value}`;
  const [min, max] = value;
  if (max >= UNBOUNDED_COUNT) return `至少 ${min}`;
  return min === 0 ? `至多 ${max}` : `${min} 到 ${max}`;
};
const countFormatter = (what: string) => (value: CountOrRange) =>
  typeof value === 'number' ? `${what} ${value} 次` : `${what}${formatAmount(value)} 次`;
const formatNodes = (on: NodeSelector): string => {
  if (typeof on !== 'number') return ` ${on.join('、')} `;
  return on === 1 ? '某台服务器' : ` ${on} 台服务器`;
};

export const zhExpectations: ExpectationWords = {
  never: (claim) => `不会出现：${claim}`,
  inTerm: (term) => `，任期 ${formatAmount(term)}`,
  nobody: '没有领导者',
  somebody: '有领导者',
  leads: (id) => `${id} 是领导者`,
  roles: {
    leader: '领导者',
    candidate: '候选人',
    follower: '跟随者',
    down: '已宕机',
    unreachable: '无法连接',
  },
  role: (on, role) => `${formatNodes(on).trim()}：${role}`,
  log: (on, entries) => `${formatNodes(on).trimStart()}的日志：${entries === '' ? '空' : entries}`,
  stored: (on, command) => `${command} 存储在${formatNodes(on)}上`,
  lacks: (on, command) => `${command} 不在${formatNodes(on)}上`,
  committed: (on, command) => `${command} 在${formatNodes(on)}上已提交`,
  answered: (command) => `${command} 得到结果`,
  returns: (command, value) =>
    value === null ? `${command} 返回空值` : `${command} 返回 ${value}`,
  snapshot: (index) =>
    index === 0 ? '没有快照' : `快照的 lastIncludedIndex ${formatAmount(index)}`,
  members: (voters) => (voters.length === 0 ? '不属于任何集群' : `投票成员是 ${voters.join('、')}`),
  joint: (old, next) => `采用旧（${old.join('、')}）+ 新（${next.join('、')}）配置`,
  violated: (property) => `违反${property}`,
  anyViolated: '违反了安全性质',
  noneViolated: '没有违反安全性质',
  splitVotes: countFormatter('选票接连分裂'),
  counts: {
    elections: countFormatter('选举'),
    wins: countFormatter('当选'),
    depositions: countFormatter('领导者退位'),
    votesRefused: countFormatter('拒绝投票'),
    refusals: countFormatter('拒绝 AppendEntries'),
    deletions: countFormatter('删除条目'),
    acknowledged: countFormatter('确认请求'),
    unacknowledged: countFormatter('请求未确认'),
    changes: countFormatter('追加集群配置'),
    changesRefused: countFormatter('拒绝成员变更'),
    panics: countFormatter('因错误崩溃'),
  },
  at: (on, claim) => `${formatNodes(on).trim()}：${claim}`,
};
