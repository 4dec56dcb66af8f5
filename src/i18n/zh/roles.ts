import type { RoleWords } from '../en/roles.js';

export const zhRoles: RoleWords = {
  title: '角色与服务器状态（图 4）',
  about: '实时显示每台服务器的角色，以及角色转换的原因。',
  keywords: '图 4，状态，角色，状态转换图',
  arrows: '角色转换',
  arrow: (from, to) => `从${from}到${to}：`,
  takenBy: (servers) => `。${servers} 刚刚发生了这一转换。`,
  leaderOrTerm: '发现当前领导者，或更高的任期',
  causes: {
    start: '启动',
    timeout: '选举超时，发起选举',
    timeoutAgain: '选举超时，重新选举',
    preVote: '选举超时，发起预投票',
    preVoteWon: '预投票通过，发起选举',
    transfer: '收到通知，发起选举',
    majority: '获得多数派选票',
    claimedWin: '自认为当选',
    leaderFound: '发现领导者',
    higherTerm: '发现更高的任期',
    editedRule: '执行修改后的规则',
    noQuorum: '收到的应答太少',
    removed: '不再是投票成员',
  },
  remarks: {
    down: (servers) => `${servers} 已宕机，因此没有角色。`,
    unreachable: (servers) => `${servers} 无法连接，因此角色未知。`,
    paused: (servers) => `${servers} 已冻结。`,
    preCandidate: (servers) => `${servers} 还只是预候选人。`,
    learner: (servers) => `${servers} 认为自己是学习者。`,
    outsider: (servers) => `${servers} 认为自己不是集群成员。`,
  },
};
