import type { Amount, On } from '../../teaching/scenarios/claim.js';
import { MANY, type ClaimWords } from '../en/claims.js';

const amount = (value: Amount): string => {
  if (typeof value === 'number') return `${value}`;
  const [least, most] = value;
  if (most >= MANY) return `至少 ${least}`;
  return least === 0 ? `至多 ${most}` : `${least} 到 ${most}`;
};
const times = (what: string) => (value: Amount) =>
  typeof value === 'number' ? `${what} ${value} 次` : `${what}${amount(value)} 次`;
const nodes = (on: On): string => {
  if (typeof on !== 'number') return ` ${on.join('、')} `;
  return on === 1 ? '某个节点' : ` ${on} 个节点`;
};

export const zhClaims: ClaimWords = {
  never: (claim) => `不会出现：${claim}`,
  inTerm: (term) => `，任期 ${amount(term)}`,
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
  role: (on, role) => `${nodes(on).trim()}：${role}`,
  log: (on, entries) => `${nodes(on).trimStart()}的日志：${entries === '' ? '空' : entries}`,
  stored: (on, command) => `${command} 存储在${nodes(on)}上`,
  lacks: (on, command) => `${command} 不在${nodes(on)}上`,
  committed: (on, command) => `${command} 在${nodes(on)}上已提交`,
  answered: (command) => `${command} 得到结果`,
  returns: (command, value) =>
    value === null ? `${command} 返回空值` : `${command} 返回 ${value}`,
  snapshot: (index) => (index === 0 ? '没有快照' : `快照的 lastIncludedIndex ${amount(index)}`),
  members: (voters) => (voters.length === 0 ? '不属于任何集群' : `投票成员是 ${voters.join('、')}`),
  joint: (old, next) => `采用旧（${old.join('、')}）+ 新（${next.join('、')}）配置`,
  violated: (property) => `违反${property}`,
  anyViolated: '违反了安全性质',
  noneViolated: '没有违反安全性质',
  splitVotes: times('选票接连分裂'),
  counts: {
    elections: times('选举'),
    wins: times('当选'),
    depositions: times('领导者退位'),
    votesRefused: times('拒绝投票'),
    refusals: times('拒绝 AppendEntries'),
    deletions: times('删除条目'),
    acknowledged: times('确认请求'),
    unacknowledged: times('请求未确认'),
    changes: times('追加集群配置'),
    changesRefused: times('拒绝成员变更'),
    panics: times('因错误崩溃'),
  },
  at: (on, claim) => `${nodes(on).trim()}：${claim}`,
};
