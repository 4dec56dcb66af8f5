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
        return '两台服务器已宕机，而目标需要两台正在运行的服务器。';
      case 'crashedTooEarly':
        return `${failure.server} 还没存储 x = 1 就宕机了。`;
      case 'appliedByAll':
        return '三台服务器都应用了 x = 1。两个跟随者都从心跳得知它已提交。';
      case 'keptByMajority':
        return `${failure.server} 当选，并把 x = 2 复制到了多数派。这些服务器的日志现在比任何没有它的日志都新。`;
      case 'deletedTooMany':
        return `S1 删除了 ${failure.count} 个条目。领导者在索引 2 的条目与 S1 的不同，所以 S1 删除了自己的条目 2 及之后的全部条目。`;
      case 'copiedToOthers':
        return 'S1 成了领导者，而领导者从不删除自己的条目。现在五台服务器都存有这些条目。';
      case 'heardHeartbeat':
        return 'S2 收到了 S1 的心跳，已在任期 1 跟随 S1。S2 再发起选举，任期只会更高。';
      case 'missedTermOne':
        return 'S2 无法再成为任期 1 的候选人。每台服务器都见过这个任期，所以新的选举只会属于更高的任期。';
      case 'votersMovedOn':
        return 'S1 和 S3 都已进入更高的任期，会拒绝任期 1 的所有投票请求。';
      case 'oldEntryCommitted':
        return '多数派存有领导者当前任期的条目。x = 2 也随之提交，再也不会丢失。';
      case 'rivalDeleted':
        return '领导者联系上 S5，覆盖了 x = 3。现在，缺少 x = 2 的服务器都无法当选。';
      default:
        return 'S5 当选得太早。多数派已存有 x = 3，所以 x = 2 不可能再复制到三台服务器。';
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
    'lost-write': {
      goal: '开始时，S3 是领导者。先让一个领导者存储一次写入，再让另一个领导者覆盖这个条目。',
      rule: '这个条目没有提交，所以缺少它的服务器也能当选。跟随者的条目与领导者的日志冲突时，就会被覆盖。',
    },
    'delete-two': {
      rule: 'S1 的日志到索引 2 为止都与领导者的一致。领导者新的条目 3 与 S1 的冲突，所以 S1 删除了自己的条目 3 和它后面的条目。',
    },
    'forgotten-vote': {
      goal: '这些服务器的代码有错：投票只保存在内存中。S1 在任期 1 当选时，S2 正宕机。请让 S2 也在任期 1 当选。S1 可以宕机。',
      rule: '一台服务器因宕机忘了自己的投票，在任期 1 又投了一次。正确的 Raft 先把投票写入磁盘再应答，所以一个任期最多只有一个领导者。',
    },
    'make-figure-8': {
      goal: 'S1 和 S2 存有任期 2 的 x = 2，S5 存有任期 3 的 x = 3。先让至少三台服务器存有 x = 2，再让所有副本都被覆盖。被隔离的服务器每发起一次选举，任期就加一，并会在链路恢复后再次请求投票。',
      hint: '隔离 S5，让 S1 当选，不要写入。让 S5 反复发起选举，直到它的任期高于 S1，再恢复链路。',
      rule: 'x = 2 在任期 2 之后才复制到多数派，所以这些副本不能使它提交。S5 最后一个条目的任期更高，所以 S5 仍能当选。',
    },
  },
};
