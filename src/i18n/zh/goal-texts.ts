import type { enGoalTexts } from '../en/goal-texts.js';

export const zhGoalTexts: typeof enGoalTexts = {
  failure(failure) {
    switch (failure.why) {
      case 'confirmedEarly':
        return `S1 确认写入时，${failure.count === 0 ? '没有' : '只有一台'}服务器宕机。S1 并不需要这么多副本。`;
      case 'userGaveUp':
        return '存有这次写入的服务器太少，用户不再等了。共五台服务器，S1 需要其中三台。';
      case 'votedForOther':
        return `${failure.server} 还没投过票，于是投给了 ${failure.candidate}。共三票，两票就足以当选。`;
      case 'threeCandidates':
        return '这次选举没有人能当选，但候选人有三个。目标只允许两个。';
      case 'twoCrashed':
        return '只剩一台服务器在运行，而这个目标需要两台。即使有服务器宕机，多数派仍是三台中的两台。';
      case 'crashedTooEarly':
        return `${failure.server} 还没存储 x = 1 就宕机了。`;
      case 'appliedByAll':
        return '三台服务器都应用了 x = 1。两个跟随者都从心跳得知它已提交。';
      case 'keptByMajority':
        return `${failure.server} 当选，并把 x = 2 复制到了多数派。没有哪份日志含有更高任期的条目，所以它们的日志比任何没有 x = 2 的日志都新。`;
      case 'deletedTooMany':
        return `当选者的日志比 S1 原来的短，但最后一个条目的任期更晚，而比较时先看任期。它的条目 2 与 S1 的不同，所以 S1 从索引 2 起删除了 ${failure.count} 个条目。`;
      case 'copiedToOthers':
        return 'S1 当选了，而领导者从不删除自己的条目。但当选的未必是日志最长的：S2 和 S3 起初的日志更短，却同样能得到多数派的票。';
      case 'committed':
        return `${failure.leader} 能与多数派通信，x = 2 在写入它的任期内就存到了多数派。所以它已提交，任何领导者都不能覆盖它。`;
      case 'oldEntryCommitted':
        return `多数派存储了 ${failure.leader} 当前任期（任期 ${failure.term}）的新条目。x = 2 也随之提交，缺少它的服务器再也无法当选。`;
      case 'storedByAll':
        return '存有 x = 2 的服务器当选了，现在三台都存有它。没有哪份日志还有别的条目能覆盖它。';
      case 'voteRemembered':
        return 'S3 没有宕机过，还记得自己投给了 S1，所以拒绝了 S2。S2 在任期 1 不会再次请求。';
      case 'leftTermOne':
        return `每次选举都会开始新的任期，所以 ${failure.server} 已进入任期 2，不能再在任期 1 投票或当选。`;
      case 'lostRole':
        return `${failure.server} 重启后是跟随者，再发起选举就是任期 2 了。所以它不可能成为任期 1 的两个领导者之一。`;
      case 'rivalDeleted':
        return `${failure.leader} 担任领导者时 ${failure.server} 正在运行，所以 x = 3 的最后一份副本被覆盖了。冲突的条目无论属于哪个任期，都会被领导者覆盖。`;
      default:
        return 'x = 3 先复制到了多数派。它的任期比 x = 2 的高，所以它们的日志比任何以 x = 2 结尾的日志都新。';
    }
  },
  obstacle(obstacle) {
    switch (obstacle.why) {
      case 'down':
        return `${obstacle.server} 已宕机。`;
      case 'running':
        return `${obstacle.server} 已经在运行。`;
      case 'alreadyLeader':
        return `${obstacle.server} 已经是领导者。`;
      case 'notLeader':
        return `${obstacle.server} 不是领导者，而只有领导者才接受写入。`;
      case 'alreadyCutOff':
        return `${obstacle.server} 已经被隔离。`;
      case 'alreadyCandidate':
        return `${obstacle.server} 已经是候选人，这个目标要求它继续当候选人。`;
      case 'noLeader':
        return '现在没有领导者来接受写入。';
      case 'noCuts':
        return '没有断开的链路。';
      case 'noWriteLeft':
        return '这个目标只允许写入一次。';
      case 'noWriteYet':
        return '你还没有写入，所以没有可复制的条目。';
      default:
        return '还没有服务器发起选举。';
    }
  },
  goals: {
    'crash-the-most': {
      goal: '共五台服务器。让尽可能多的服务器宕机，同时让一次写入得到确认。你只能写入一次，由 S1 接收。',
      rule: '五台里有三台已把它写入磁盘。这已是多数派，所以 S1 不需要另外两台。',
    },
    'split-in-two': {
      rule: '两个候选人都投给了自己，而每台服务器在一个任期内只能投一票。第三台已宕机，所以谁都得不到两票。',
    },
    'stored-not-applied': {
      goal: '让两台服务器应用 x = 1。第三台必须存储它，但不能应用它。',
      rule: '服务器得知条目已提交，才会应用它。一个跟随者还没等到 S1 的通知就宕机了。',
    },
    'leader-without-write': {
      rule: '五台里只有两台存有 x = 2，所以它从未提交。另外三台构成多数派，其中 S3 的日志最新。',
    },
    'replace-a-write': {
      rule: 'x = 2 虽已存储，却从未提交，所以缺少它的服务器也能当选。跟随者的条目与领导者的日志冲突时，就会被覆盖。',
    },
    'delete-two': {
      rule: 'S1 的日志到索引 2 为止都与领导者的一致。领导者新的条目 3 与 S1 的冲突，所以 S1 删除了自己的条目 3 和它后面的条目。',
    },
    'vote-twice': {
      goal: 'S1 是任期 1 的领导者，但无法与 S2 通信。S3 有个 bug：它只把投票记在内存里。请让任期 1 同时有两个领导者。',
      rule: 'S3 因宕机忘了自己的投票，又投了一次，所以 S1 和 S2 都是任期 1 的领导者。正确的 Raft 先把投票写入磁盘再应答。',
    },
    'majority-not-enough': {
      goal: '开始时，S1 和 S2 存有任期 2 的 x = 2。S5 已宕机，存有任期 3 的 x = 3。先让多数派存有 x = 2，再让多数派改存 x = 3。',
      rule: 'x = 2 在任期 2 之后才复制到多数派，所以这些副本不能使它提交。S5 最后一个条目的任期更高，所以 S5 仍能当选。',
    },
  },
};
