import type { ShortPathSummaryWords } from '../en/short-path-summary.js';

export const zhShortPathSummary: ShortPathSummaryWords = {
  title: '你已经了解了 Raft 的核心。',
  points: {
    majority: {
      topic: '多数派',
      text: '全部服务器中超过半数存有一次写入，这次写入才会得到确认。所以三台服务器里有一台宕机，服务仍能继续。',
    },
    leader: {
      topic: '选举',
      text: '跟随者收不到心跳，就开始一个新任期并请求投票。每台服务器在每个任期只有一票，所以一个任期最多有一个领导者。',
    },
    write: {
      topic: '写入',
      text: '领导者把条目追加到自己的日志。在同一任期内把它复制到多数派后，条目就已提交，领导者随后应答客户端。',
    },
    'leader-dies': {
      topic: '宕机',
      text: '如果候选人的日志比自己的旧，服务器就拒绝投票。所以每个新领导者都有全部已提交的条目。',
    },
    'two-leaders': {
      topic: '领导者被隔离',
      text: '领导者无法与多数派通信，就不能提交新条目。它得知有更高的任期时，就会退位。',
    },
    'five-logs': {
      topic: '修复日志',
      text: '领导者不断回退，直到跟随者的日志与自己的一致，再覆盖此后的条目。已提交的条目永远不会被覆盖。',
    },
  },
  leftOut:
    '完整课程还会讲磁盘上必须保存什么、为什么旧任期的条目要特别对待，以及 Raft 论文中的名称。测验也会问到这些内容。',
  course: '查看完整课程',
  freePlay: '自己操作集群',
  test: '参加测验',
};
