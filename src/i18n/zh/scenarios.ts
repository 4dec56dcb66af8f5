import type { ScenarioWords } from '../en/scenarios.js';
import { comparisonScenarioDescriptions } from '../comparison-descriptions.js';
import { zhCapabilityComparisons } from './capability-comparisons.js';
import { zhMembershipScenarios } from './membership-scenarios.js';

export const zhScenarios: ScenarioWords = {
  topics: {
    elections: '选举',
    log: '日志',
    commitment: '提交',
    network: '不可靠的网络',
    disks: '宕机与磁盘',
    clients: '客户端',
    beyond: '图 2 之外',
    members: '成员变更',
  },

  gallery: {
    index: '目录',
    openFile: '打开文件',
    openRecording: '打开运行记录',
    sections: {
      questions: '常见问题',
      start: '从这里开始',
      comparisons: '开关对比',
      real: '真实系统',
    },
    notes: {
      start: '八个小故事，按顺序讲就是一堂课。',
      comparisons: '同一次运行播放两遍，看看每项扩展有什么用。',
      real: '同样的画面，数据来自真实进程。',
    },
    teasers: {
      'first-election': '谁会当选领导者？为什么？',
      replication: '从客户端到三份日志，再回到客户端。',
      'leader-crash': '谁来接任？会丢数据吗？',
      'catch-up': 'S2 错过四个条目后重新上线。',
      'stale-candidate': '抢先一步也未必能当选。',
      'minority-leader': '两个领导者，谁的写入算数？',
      'conflicting-tail': '日志不一致时，以谁为准？',
      'figure-8': '存到多数派上也未必安全。',
    },
    snapshot: '快照',
    real: {
      own: { title: '检查你自己的 Raft', about: '测试你的服务器，观察你的集群，或打开运行记录。' },
      connect: { title: '连接运行中的服务器', about: '实时观察和控制真实进程。' },
    },
  },

  buttons: {
    stop: (number, count) => `第 ${number} 站，共 ${count} 站`,
    nextStop: '下一站',
    back: '回到场景',
    replay: '重播',
    next: (title) => `下一个：${title}`,
    comparison: '对比开启和关闭',
    'other-ending': '看安全的结局',
    brief: { back: '返回', next: '下一个', comparison: '对比', 'other-ending': '安全结局' },
  },

  recorded: {
    descriptions: {
      'real-etcd': {
        title: '真实的 etcd 失去领导者',
        about: '三台 etcd 3.5 服务器放慢速度后的通信记录。谁会接任领导者？',
      },
    },
  },

  descriptions: {
    'first-election': {
      title: '第一次选举',
      about: '三台服务器需要一个领导者。',
      watch:
        '它们要保存相同的数据。在 Raft 中，由一台说了算。每台各自随机等待一段时间。哪一台会成为领导者？',
    },
    'split-after-crash': {
      title: '宕机后的选票分裂',
      about: '五台服务器失去领导者，两台都想接任。',
      watch: 'S1 是五台服务器的领导者，马上就要宕机。谁来接任？',
      alias: '选票分裂',
      keywords: '平票',
    },
    'split-vote': {
      title: '选票分裂',
      about: '四台服务器，两台都想当领导者。',
      watch: '我们会让两个计时器同时到期。如果票数打平，该怎么办？',
    },
    'two-candidates': {
      title: '两个候选人',
      about: '两次选举只相隔 4 毫秒。',
      watch: '我们会让 S1 和 S4 在同一任期提前超时。哪一台会当选？落选的又怎么得知？',
    },
    'stale-candidate': {
      title: '日志陈旧的候选人',
      about: '缺了两个条目的服务器来请求投票。',
      watch: 'S3 的日志是空的，但我们会让它最先超时。抢先就能当选吗？',
    },
    'leader-crash': {
      title: '领导者宕机',
      about: '领导者马上就要宕机。',
      watch: 'x = 1 已经提交，而 S3 即将出故障。哪台服务器来接任？x = 1 保得住吗？',
    },
    'fast-clock': {
      title: '走得快的时钟',
      about: '一台服务器的时钟以三倍速度运行。',
      watch: '领导者 S3 一切正常，S2 的时钟却要出问题了。这会造成多大危害？',
    },
    'single-node': {
      title: '单服务器集群',
      about: '只有一台服务器，没有别的可问。',
      watch: '整个集群只有 S1。它需要几张选票、几份副本？',
    },
    'nine-nodes': {
      title: '九台服务器',
      about: '九台服务器，宕机的越来越多。',
      watch: '先是包括领导者在内的四台宕机，随后又是一台。写入到什么时候会停下？',
    },

    replication: {
      title: '一个请求',
      about: '客户端想把 x 设为 5。',
      watch: 'S3 是领导者，一个请求马上就到。什么时候才能放心地告诉客户端“写好了”？',
    },
    'catch-up': {
      title: '跟随者追赶进度',
      about: '一个跟随者宕机了，请求却还在不断到来。',
      watch: 'S2 刚刚宕机，日志里有两个条目。等它回来，怎样补上错过的条目？',
    },
    'follower-lags': {
      title: '跟随者错过三个条目',
      about: 'S2 宕机期间来了三个请求。',
      watch: '没有 S2，另外两台照常工作。S2 怎样补上错过的条目？',
    },
    'slow-follower': {
      title: '较慢的跟随者',
      about: '到 S1 的链路单程要 90 毫秒。',
      watch: '两个请求即将到来，而一个跟随者离得很远。客户端需要等它吗？',
    },
    'conflicting-tail': {
      title: '冲突的条目被覆盖',
      about: '领导者修复跟随者的日志。',
      watch: '从条目 2 起日志就不一致，S1 的最长。我们会让 S2 最先超时。最后以哪一份为准？',
    },
    'entry-by-entry': {
      title: '每次一个条目',
      about: '跟随者没有提交到 leaderCommit。',
      watch: 'S2 的最后三个条目是错的，而每个请求最多带一个条目。修复期间，S2 可以提交到哪里？',
    },
    'late-and-short': {
      title: '后发先至',
      about: '两条 AppendEntries 到达的顺序颠倒了。',
      watch: '条目较少的旧消息会比新消息更晚到达 S1。S1 该怎么处理？',
    },
    unanswered: {
      title: '应答之前宕机',
      about: '写入进行到一半，领导者宕机了。',
      watch: '客户端请求写入 x = 1，等来的却会是一个错误。写入失败了吗？',
    },
    'crash-after-reply': {
      title: '应答之后宕机',
      about: '领导者应答“完成”，还没通知跟随者就宕机了。',
      watch: '只有领导者会知道 x = 1 已提交。它宕机之后，这次写入还在吗？',
    },
    'four-indexes': {
      title: '四个索引',
      about: '新领导者帮跟随者补齐日志。',
      watch:
        'S2 即将当选，S3 落后两个条目。nextIndex、matchIndex、commitIndex 和 lastApplied 有什么区别？',
    },
    'figure-1': {
      title: '图 1：复制状态机',
      about: '一个请求经过日志，进入各台服务器的状态机。',
      watch:
        '每台服务器都有一份记录命令的日志，和一个保存数据的状态机。客户端马上要把 y 设为 9。数据什么时候才会改变？',
      alias: '复制状态机',
      keywords: '状态机复制 复制式状态机 共识模块 架构',
    },
    'figure-7': {
      title: '图 7',
      about: '七台服务器，七份不同的日志。',
      watch: '日志有的太短，有的太长，有的互相冲突。我们会让 S1 最先超时。它怎样让日志全部一致？',
    },

    'figure-8': {
      title: '图 8',
      about: '五台服务器，领导者接连宕机。',
      watch: '我们会让 S1 和 S5 提前超时，轮流当领导者。条目只要存到多数派上，就一定安全吗？',
    },
    'figure-8-saved': {
      title: '图 8：安全的结局',
      about: '重演图 8，只多一个请求。',
      watch:
        '我们会让同样的服务器提前超时，但 S1 在第二次宕机前会收到新请求。S5 还能覆盖 x = 2 吗？',
    },
    'figure-8-mistake': {
      title: '图 8：没有这条规则',
      about: '重演图 8，但代码有 bug。',
      watch:
        '我们会让同样的服务器提前超时，但领导者不看任期，多数派存有条目就标记为已提交。会出什么问题？',
    },

    'lost-heartbeats': {
      title: '丢失一次心跳',
      about: '领导者一切正常，网络却会丢消息。',
      watch: 'S2 是领导者，8% 的消息会丢失。只丢一次心跳，会有多大影响？',
    },
    'slow-network': {
      title: '比超时还慢的网络',
      about: '消息在路上的时间，快赶上选举超时了。',
      watch: '消息要走 120 到 200 毫秒，选举超时是 150 到 300 毫秒。还选得出领导者吗？',
    },
    partition: {
      title: '分区与恢复',
      about: '网络分区隔离了五台服务器中的两台。',
      watch: '领导者会留在服务器多的那一边。两边各能做什么？网络恢复后又会怎样？',
    },
    'minority-leader': {
      title: '少数派里的旧领导者',
      about: '网络分区后，领导者落在了少数派里。',
      watch: 'S3 即将与四个跟随者中的三个失去联系。它再收下的写请求会怎样？',
    },
    'even-split': {
      title: '二对二',
      about: '四台服务器被分成两半。',
      watch: '两边的服务器恰好一样多。哪一边能继续工作？',
    },
    'term-inflation': {
      title: '任期膨胀',
      about: '一台服务器被隔离了一阵，然后回到集群。',
      watch: 'S1 将有一秒多收不到任何消息。它回来时会发生什么？',
    },
    'deaf-follower': {
      title: '收不到消息的跟随者',
      about: '一个跟随者只能发消息，不能收消息。',
      watch: '通往 S1 的链路即将单向断开。另外两台还能照常工作吗？',
    },
    'deaf-leader': {
      title: '收不到消息的领导者',
      about: '领导者只能发消息，不能收消息。',
      watch: '通往 S3 的链路即将单向断开。另外两台会另选领导者吗？',
    },
    'partial-mesh': {
      title: '不完整的网络',
      about: 'S4 只连着 S2，S5 只连着 S3。',
      watch: 'S1、S2、S3 互相都能通信，已经是多数派。这样就能有稳定的领导者吗？',
    },
    'frozen-leader': {
      title: '被冻结的领导者',
      about: '领导者突然停顿，就像遇上长时间的垃圾回收。',
      watch: 'S3 即将停顿 380 毫秒，自己毫无察觉。恢复运行时，它还是领导者吗？',
    },
    storm: {
      title: '风暴',
      about: '将近三秒的随机故障。',
      watch: '服务器宕机、冻结，链路断开，客户端却不停地写入。故障过后，还剩下什么？',
    },

    'no-majority': {
      title: '没有多数派',
      about: '五台服务器里有三台即将宕机。',
      watch: '只有领导者和一个跟随者幸免。这两台还能完成写入吗？',
    },
    'restart-of-all': {
      title: '全部重启',
      about: '整个集群即将断电。',
      watch: 'x = 1 和 y = 2 已经提交。服务器重启后还记得什么？',
    },
    'wiped-follower': {
      title: '磁盘被清空的跟随者',
      about: '一台服务器丢失了自己确认过的条目。',
      watch: 'S1 重启后磁盘是空的，领导者却以为它什么都有。S1 能恢复吗？',
    },
    'wiped-voter': {
      title: '磁盘被清空的投票者',
      about: '一台服务器丢了磁盘数据，随后参与投票。',
      watch: 'S1 被隔离，所以只有两台服务器会存储 x = 5。如果其中一台把它忘了呢？',
    },
    'two-votes': {
      title: '一个任期投两次票',
      about: '这些服务器什么都不写入磁盘。',
      keywords: '服务器重启后会投两次票, 重启后还记得投过票',
      watch:
        '我们会让 S1、S2 先后提前超时。其间 S3 会投票、宕机、再重启。它忘了自己投过票，要紧吗？',
    },
    'two-votes-saved': {
      title: '写入磁盘的投票',
      about: '这些服务器像正确的 Raft 那样保存自己的投票。',
      watch: '我们会让 S1、S2 先后提前超时。其间 S3 会投票、宕机、再重启。它会再投一票吗？',
    },

    'ask-anyone': {
      title: '请求任意服务器',
      about: '客户端不知道哪台是领导者。',
      watch: '它随便找一台服务器发送请求。跟随者收到请求会怎么做？',
    },
    'follower-read': {
      title: '从跟随者读取',
      about: '两个跟随者用自己的值应答读请求。',
      watch:
        '三台服务器上的 x 都是 1。S3 即将被隔离，客户端会把 x 改为 2。随便哪台服务器都能应答读请求吗？',
    },
    retry: {
      title: '客户端重试',
      about: '应答丢了，客户端于是再发一次。',
      watch: '客户端把 x 设为 1，却没有收到应答。把同一个请求再发一遍，安全吗？',
    },

    ...zhMembershipScenarios,
    ...comparisonScenarioDescriptions(zhCapabilityComparisons),
  },

  challengeDescriptions: {
    'two-leaders': {
      title: '同时有两个领导者',
      goal: '让两台服务器同时当领导者，但任期不同。',
      hint: '这里的领导者得知更高的任期才会退位。别让它收到新任期的消息。',
    },
    'three-splits': {
      title: '三次选票分裂',
      goal: '让连续三次选举都出现选票分裂。',
      hint: '几台服务器同时发起选举，选票就可能分裂。试着让它们的计时器同时到期。',
    },
    'lost-write': {
      title: '丢失的写入',
      goal: '让领导者把一个请求写入日志，再让另一个领导者覆盖这个条目。',
      start: '先点击领导者 S3，再依次点击“隔离”“发送”和“播放”。',
      hint: '条目如果只存到了少数服务器上，就可能被覆盖。等 S1 或 S2 成为新领导者后，点击“发送”，让它在同一索引写入另一个条目，再点击“恢复”。',
    },
    'lost-and-found': {
      title: '失而复得',
      goal: '先让一个新请求得到确认，然后让一个跟随者丢失全部数据，最后让三台服务器都重新存有 SET x = 1。',
      hint: '跟随者无法自行恢复丢失的数据，但领导者一旦能与它通信，就会重发这些条目。',
    },
    'term-ten': {
      title: '任期 10',
      goal: '选出一个任期不低于 10 的领导者。',
      hint: '收不到任何消息的服务器会一再发起选举。',
    },
    'make-figure-8': {
      title: '亲手做出图 8',
      goal: 'S1 和 S2 存有任期 2 的 SET x = 2。先让它的副本达到三份，再让所有副本都被覆盖。不能清空磁盘。',
      hint: 'S5 的最后一个条目属于任期 3。其他服务器复制 SET x = 2 时，让 S5 保持隔离；全程不要发送请求。',
    },
    'own-fault': {
      title: '因代码出错而崩溃',
      goal: '这里的代码不检查 prevLogIndex 是否越界。利用这个错误让一台服务器崩溃。',
      hint: '怎样让跟随者的日志比领导者以为的短？',
    },
    'two-in-one-term': {
      title: '一个任期两个领导者',
      goal: '这里的服务器不把投票写入磁盘。设法在五步以内违反选举安全性。不能清空磁盘。',
      hint: '这里的服务器投过票后，如果宕机又重启，就能在同一任期再投一次。别让第二个候选人收到第一个候选人的消息。',
    },
    'missing-entry': {
      title: '缺少条目的领导者',
      goal: '这里的投票者不比较日志。设法违反领导者完整性。不能清空磁盘。',
      hint: '让一个缺少已提交条目的服务器在下一次选举中当选。',
    },
    'two-answers': {
      title: '同一索引两种结果',
      goal: '这里的跟随者收到心跳时不做一致性检查。设法违反状态机安全性。不能清空磁盘。',
      hint: '空心跳也带有 leaderCommit。先让某台服务器的条目与领导者已提交的条目冲突，再让领导者向这台服务器发送心跳。',
    },
    'change-the-members': {
      title: '用成员变更制造两个领导者',
      goal: '这里的领导者会直接切换到新配置。请通过成员变更，让同一个任期出现两个领导者。不能清空磁盘。',
      hint: '让两个新成员收到变更，别让两个旧成员收到，再让两边都发起选举。如果先违反了别的安全性质，请继续播放。',
    },
    'crash-the-most': {
      title: '宕机了也能写入',
      goal: '共五台服务器。在至少两台宕机时，让一次写入得到确认。',
      hint: '算上自己，S1 需要全部五台服务器的半数以上。写入到达时，最多可以有几台已经宕机？',
    },
    'split-in-two': {
      title: '两个候选人，无人当选',
      goal: '让一次选举选不出领导者。候选人必须恰好有两个。',
      hint: '只要在对方的请求送达之前发起选举，两个候选人就都会投给自己。怎样让第三台服务器无法打破平局？',
    },
    'stored-not-applied': {
      title: '已存储，未应用',
      goal: '让一台已存储第一次写入、但还没应用它的服务器宕机，再让两台服务器应用这次写入。',
      hint: '跟随者先存储条目，收到之后的心跳才应用它。怎样让一个跟随者收不到这次心跳？',
    },
    'leader-without-write': {
      title: '没有这次写入的领导者',
      goal: 'S1 存储了 x = 2，把它复制给 S2，然后宕机了。S5 也已宕机。请让一台没有 x = 2 的服务器当选领导者。',
      hint: 'S2 不会投给日志比自己旧的候选人，所以缺少 x = 2 的三台服务器都要参加。其中哪一台能得到另外两台的票？',
    },
    'delete-two': {
      title: '恰好两个条目',
      goal: '现在没有领导者，各份日志也不相同。让 S1 一次恰好删除两个条目。',
      hint: '领导者发来同一索引的不同条目，S1 才会删除该条目及之后的条目。谁的日志到索引 2 为止都与 S1 一致？它当选后怎样才会有条目 3？',
    },
    'forgotten-vote': {
      title: '被遗忘的投票',
      goal: '这里的服务器不把投票写入磁盘。S1 在任期 1 当选时，S2 正宕机。请在任期 1 再选出一个领导者。不能清空磁盘。',
      hint: '只有 S2 还能在任期 1 发起选举，所以不能让它收到心跳。先让 S1 宕机，再重启 S2。S2 还需要一台宕机又重启过的服务器投票给它。',
    },
    'replace-a-write': {
      title: '存储了，又被覆盖',
      goal: '开始时，S1 是领导者。先让一个领导者存储 x = 2，再让这个条目被覆盖。',
      hint: '与其他服务器失去联系的领导者仍会存储写入，却无法提交。等更新的领导者发来同一索引的另一个条目，它才会被覆盖。',
    },
    'vote-twice': {
      title: '一台服务器，两张票',
      goal: 'S1 是任期 1 的领导者，但无法与 S2 通信。S3 有个 bug：它只把投票记在内存里。请让任期 1 同时有两个领导者。不能清空磁盘。',
      hint: 'S2 需要 S3 已经投给 S1 的那一票。怎样让 S3 在 S2 请求之前忘掉这一票？',
    },
    'majority-not-enough': {
      title: '多数派还不够',
      goal: '开始时，S1 和 S2 存有任期 2 的 x = 2。S5 已宕机，存有任期 3 的 x = 3。先让多数派存有 x = 2，再让多数派改存 x = 3。不能清空磁盘。',
      hint: '领导者会复制旧条目，但有了新的写入才能提交它们。只要 S5 恢复时没有领导者在运行，它就还能凭任期更高的条目当选。',
    },
  },

  card: {
    untitledLesson: '接下来会怎样？',
    own: '你自己的场景',
    goals: '目标',
    since: '自运行开始计时',
    when: {
      at: (ms) => `${ms} 毫秒时`,
      by: (ms) => `${ms} 毫秒内`,
      never: (ms) => `到 ${ms} 毫秒为止`,
      next: '随后',
    },
    is: { open: '尚未发生', met: '已达成', missed: '在这个分支上没有发生' },
    hint: '提示',
    ended: (ms) => `你在 ${ms} 毫秒时介入，预设的过程到此为止。此后发生什么，由你决定。`,
    again: '重新开始',
    steps: (count) => `${count} 步`,
    start: '先执行操作，再点击“播放”查看效果。',
    solved: '挑战成功！',
    toResult: '挑战成功！查看成绩',
    playOn: '还没达到目标，继续运行',
    voided: (reason) => `这次尝试不计成绩，因为${reason}。请撤销那一步，或者重新开始。`,
    voidReasons: {
      bug: '开启或关闭了代码里的错误',
      rules: '修改了规则',
      cluster: '更换了集群',
      disk: '清除了磁盘上的数据',
      steps: '步数超过了目标的限制',
    },
    soFar: (steps) => `已用 ${steps}。`,
    done: (steps) => `完成，共 ${steps}。`,
    known: (steps) => `${steps}即可完成。`,
    fewest: '这是已知最短的解法。',
    best: (steps) => `你的最好成绩：${steps}。`,
    others: '其他挑战',
  },

  joint: {
    replay: '用联合共识重放',
    title: '同样的操作，使用联合共识',
    missing: { old: '还没凑齐旧配置的多数派。', new: '还没凑齐新配置的多数派。' },
    votes: ({ node, needed, voters, count }) =>
      `${node} 要当选，需要 ${voters.join('、')} 中有 ${needed} 个投票给它，目前得到 ${count} 票。`,
    copies: ({ node, needed, voters, count }) =>
      `${node} 要提交变更，需要 ${voters.join('、')} 中有 ${needed} 份副本，目前确认了 ${count} 份。`,
    none: '此刻没有服务器在等待新配置或旧配置的多数派。可以沿时间线查看其他时刻。',
    back: '查看直接切换',
  },
};
