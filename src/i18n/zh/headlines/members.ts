import { zhVoterCounts } from '../voter-counts.js';

/** Texts about clusters whose members can change. */
export const zhMembershipHeadlines = {
  // Counting
  ...zhVoterCounts,
  'says-yes': '{voter} 支持 {node}',
  'says-no': '{voter} 拒绝 {node}',
  'lacks-old': '{node} 在新配置中得票过半，在旧配置中还没有',
  'lacks-new': '{node} 在旧配置中得票过半，在新配置中还没有',
  'wins-among': '{node} 当选任期 {term} 的领导者：它认为 {share}投了赞成票',
  'commits-among': '{node} 提交条目 {to} 及之前的全部条目：它认为 {share}存有副本',
  'withholds-among': '{node} 不把 {command} 标记为已提交，尽管它认为 {share}存有副本',
  'denies-non-voter': '{node} 根据自己的投票成员名单拒绝 {candidate}',
  'not-a-voter': '{node} 不是投票成员',

  // Configurations
  'you-reconfigure': '你让 {node} 变更成员',
  'is-to-reconfigure': '{node} 收到成员变更请求',
  'stores-configuration': '{node} 把集群配置追加到日志，索引为 {index}',
  'goes-by-both': '{node} 现在同时采用新旧两组投票成员',
  'goes-by': '在 {node} 看来，投票成员现在是 {voters}',
  'has-learners': '在 {node} 看来，学习者现在是 {learners}',
  'has-no-learners': '在 {node} 看来，集群里不再有学习者',
  'belongs-nowhere': '{node} 已不知道集群有哪些成员',
  'steps-down-removed': '{node} 退位：它已不是投票成员',
  'refuses-change': '{node} 拒绝变更成员',

  // Learners
  'promotes-once-caught-up': '学习者 {learners} 一补齐日志，{node} 就将其提升为投票成员',
  'have-caught-up': '{learners} 已补齐日志，于是 {node} 变更投票成员',
  'gives-up-change': '{node} 放弃这次变更，投票成员不变',

  // Situations
  'waits-for': '{leader} 在等 {first} 确认',
  'waits-for-both': '{leader} 在等 {first} 确认，还要等 {second} 确认',
  'all-of': '{lacking}',
  either: '{one} 或 {other}',
  'some-of': '{lacking} 中的 {more} 台',
  'not-committed-yet': '{leader} 还不能把条目 {index} 标记为已提交',
  'waits-for-learners': '{leader} 在等 {learners} 补齐日志',
  'removed-campaigns': '{node} 已不是投票成员，却还在争取当选',
  'too-few-voters': '运行中的服务器都无法当选',
} as const;
