import { zhVoterCounts } from '../voter-counts.js';

/** Texts about clusters whose members can change. */
export const zhMembershipHeadlines = {
  // Counting
  ...zhVoterCounts,
  'says-yes': '{voter} 支持 {node}',
  'says-no': '{voter} 拒绝 {node}',
  'yes-in-both':
    '{node} 在旧配置中已得 {oldCount} 票，需要 {oldNeeded} 票；在新配置中已得 {votes} 票，需要 {needed} 票。',
  'lacks-old': '{node} 在新配置中得票过半，在旧配置中还没有',
  'lacks-new': '{node} 在旧配置中得票过半，在新配置中还没有',
  'wins-among': '{node} 当选任期 {term} 的领导者：它认为 {share}投了赞成票',
  'commits-among': '{node} 提交条目 {to} 及之前的全部条目：它认为 {share}存有副本',
  'withholds-among': '{node} 不提交 {command}，尽管它认为 {share}存有副本',
  'both-majorities': '新旧两组都已过半数。',
  'one-majority-wrong': '新旧两组中至少有一组没过半数；正确的 Raft 会继续等待。',
  'denies-non-voter': '{node} 根据自己的投票成员名单拒绝 {candidate}',
  'non-voter-wrong':
    '名单可能已过时，所以 Ongaro 的博士论文要求投票时不查名单。',
  'not-a-voter': '{node} 不是投票成员',

  // Configurations
  'you-reconfigure': '你让 {node} 变更成员',
  'is-to-reconfigure': '{node} 收到成员变更请求',
  'stores-configuration': '{node} 把集群配置追加到日志，索引为 {index}',
  'goes-by-both': '{node} 现在同时采用新旧两组投票成员',
  'two-majorities': '选举和提交都要在 {old} 和 {voters} 两组中分别过半数。',
  'goes-by': '在 {node} 看来，投票成员现在是 {voters}',
  'has-learners': '在 {node} 看来，学习者现在是 {learners}',
  'has-no-learners': '在 {node} 看来，集群里不再有学习者',
  'belongs-nowhere': '{node} 已不知道集群有哪些成员',
  'counts-at-once': '配置一写入日志就生效。',
  'counts-once-applied':
    '它应用了条目 {index}，而 etcd 正是在应用时切换配置。在论文中，服务器一存储该条目就切换。',
  'configuration-deleted': '较新的配置已从日志中删除，所以之前的配置重新生效。',
  'switches-directly-wrong': '它不经联合共识就变更了多个投票成员；正确的 Raft 不允许这样做。',
  'steps-down-removed': '{node} 退位：它已不是投票成员',
  'led-until-committed': '新配置提交之前，它一直担任领导者。',
  'refuses-change': '{node} 拒绝变更成员',
  'change-not-leader': '只有领导者才能变更成员。',
  'change-no-voters': '集群至少需要一个投票成员。',
  'change-named-twice': '名单里有重复的服务器。',
  'change-unchanged': '新名单与现有成员相同。',
  'change-no-learners': '这个集群没有启用学习者。',
  'change-fixed-voters': '变更投票成员需要启用联合共识或单服务器变更。',
  'change-transferring': '它正在转移领导权。',
  'change-under-way': '上一次变更要先得到多数派确认并提交。',
  'change-too-many': '一次只能添加或移除一个投票成员。',
  'change-no-commit-in-term': '它必须先提交本任期的条目，以防之前的领导者留有未决的变更。',

  // Learners
  'promotes-once-caught-up': '学习者 {learners} 一补齐日志，{node} 就将其提升为投票成员',
  'learners-do-not-count': '学习者只复制日志，不应计入任何多数派。',
  'have-caught-up': '{learners} 已补齐日志，于是 {node} 变更投票成员',
  'round-was-short': '最后一轮复制的用时短于选举超时。',
  'gives-up-change': '{node} 放弃这次变更，投票成员不变',
  'learners-silent': '它太久没有收到 {learners} 的应答。',
  'learners-too-slow': '复制了 {rounds} 轮，{learners} 仍没有补齐日志。',

  // Situations
  'waits-for': '{leader} 在等 {first} 确认',
  'waits-for-both': '{leader} 在等 {first} 确认，还要等 {second} 确认',
  'all-of': '{lacking}',
  either: '{one} 或 {other}',
  'some-of': '{lacking} 中的 {more} 个',
  'not-committed-yet': '{leader} 还不能提交条目 {index}',
  'waits-for-learners': '{leader} 在等 {learners} 补齐日志',
  'reaches-voters': '它的消息能送达 {share}。',
  'voters-are': '投票成员是 {ids}。',
  'learners-are': '{ids} 是学习者。',
  'supported-by': '目前支持 {node} 的有 {share}。',
  'said-no': '{ids} 拒绝了。',
  'no-yes-from': '{node} 还在询问 {ids}。',
  'removed-campaigns': '{node} 已不是投票成员，却还在争取当选',
  'lacks-removal': '它还不知道自己已被移除：日志里缺少记录这次变更的条目。',
  'too-few-voters': '运行中的服务器都无法当选',
} as const;
