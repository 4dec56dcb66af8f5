import type { BugLabWords } from '../en/bug-lab.js';

export const zhBugLab: BugLabWords = {
  title: '改一条规则',
  ruleOfBug: '带有这个 bug 的规则',
  search: '搜索挑战、bug 和规则',
  editFreely: '自己改一条规则',
  editFreelyNote: '修改 Raft 的任意一条规则，页面会寻找出错的运行过程。',
  editRule: '修改这条规则',
  questions: 'Raft 还行吗？',
  questionsNote: '六道题，每道题改动一条规则。',
  details: '详情',
  list: '挑战与 bug',
  count: (results) => (results === 0 ? '没有找到结果' : `${results} 个结果`),
  topicList: '按主题查看规则',
  topics: {
    elections: '选举',
    log: '日志',
    commitment: '提交',
    disk: '磁盘',
    capabilities: '扩展',
  },
  situations: {
    counting: '候选人计票',
    voting: '服务器收到投票请求',
    timeout: '选举计时器到期',
    elected: '候选人当选',
    heartbeat: '服务器收到领导者的消息',
    terms: '收到任何消息',
    receiving: '跟随者收到条目',
    replicating: '领导者复制日志',
    committing: '领导者统计副本',
    following: '跟随者得知哪些条目已提交',
    restarting: '服务器重启',
  },
  sections: {
    easy: '简单的挑战',
    first: '常见的 bug',
    own: '修改规则',
    harder: '较难的挑战',
    withBug: '带 bug 的挑战',
    elections: '选举的 bug',
    log: '日志的 bug',
    commitment: '提交的 bug',
    leaders: '领导权的 bug',
    reads: '读取与租约的 bug',
    state: '快照与会话的 bug',
    members: '成员变更的 bug',
  },
  notes: {
    easy: '通过写入、让服务器宕机和断开链路来达成目标。每个操作算一步。',
    first: '第一次实现 Raft 时，很多人会写出这些 bug。',
    harder: '服务器正确地执行 Raft。修改规则后达成目标不算成功。',
    withBug: '服务器有一个 bug，请找出能触发它的操作。',
  },
  descriptions: {
    'one-timer':
      '选举与心跳共用一个计时器，所以心跳间隔也是随机的 150 到 300 毫秒。即使领导者正常，跟随者有时也会在心跳到来前超时。',
    'log-from-zero':
      '计算 matchIndex 的代码从 0 开始给条目编号，日志却从 1 开始。跟随者少确认一个条目，领导者也少记一个，所以最新的条目总是无法标记为已提交。',
    'reply-term-ignored':
      '代码只检查请求的任期，不检查应答的任期。旧领导者收到任期 2 的应答，却继续当任期 1 的领导者。',
    'reply-success-ignored': '领导者把跟随者的任何应答都当作成功，于是把并不存在的副本也计算在内。',
    'no-bounds-check':
      '代码不检查日志是否够长，就读取 prevLogIndex 处的条目。缺少条目的跟随者会因此崩溃。',
    'votes-for-anyone':
      '投票者比较任期和日志，却不检查 votedFor。所以在同一任期里，它会投票给每个日志够新的候选人。',
    'vote-forgotten': '投票记录只保存在内存中。投票者宕机重启后，可能在同一任期再投一次票。',
    'term-forgotten':
      '任期和投票记录只保存在内存中。服务器宕机重启后任期为 0，再次进入原来的任期时，又可以投一次票。',
    'half-is-majority':
      '代码把半数服务器当作多数派。四台服务器分成两对时，每对都可能选出一个领导者。',
    'no-up-to-date-check': '投票者不比较日志。于是日志为空的服务器也可能当选，并覆盖已提交的条目。',
    'longer-log-wins':
      '投票者只比较日志的长度。旧领导者的日志如果较长，即使缺少后来提交的条目，也可能当选。',
    'later-term-wins':
      '投票者只比较最后一个条目的任期，不比较日志长度。任期相同时，日志较短的服务器即使缺少已提交的条目，也能当选。',
    'late-votes-counted':
      '候选人不检查选票属于哪个任期。上一次选举的选票如果迟到，就会被算进这一次选举。',
    'votes-counted-twice':
      '候选人只数同意投票的应答，不按服务器去重。同一个应答到达两次，就计两票。',
    'vote-freed-on-yielding':
      '候选人得知本任期已有领导者，转为跟随者时清空了 votedFor，于是能在这个任期再投一次票。不过，选出领导者的那个多数派不会改投，所以单是这个 bug 还不会产生第二个领导者。',
    'candidate-keeps-term':
      '候选人发起选举时不进入新的任期。它即使在这个任期已经投过票，也会再投给自己，所以同一个任期可能有两个领导者。',
    'timeouts-not-random':
      '所有选举超时都是 150 毫秒。几台服务器同时超时，选票分裂，然后又同时超时，如此反复。',
    'heartbeats-do-not-count':
      '只有带条目的 AppendEntries 才会重置选举计时器。客户端没有请求时，即使领导者正常，跟随者也会一再发起选举。',
    'old-terms-restart-timer':
      '旧任期的 AppendEntries 虽然被拒绝，仍会重置选举计时器。只要旧领导者还在发消息，其他服务器就可能一直不发起选举。',
    'refusals-restart-timer':
      '投票者每收到一次 RequestVote 就重置选举计时器，拒绝投票时也不例外。于是，本可当选的服务器被无法当选的候选人拖住，迟迟不发起选举。',
    'log-forgotten':
      '日志只保存在内存中。假设某个已提交的条目只有两台服务器存有。其中一台服务器重启后丢了日志，就可能帮缺少该条目的候选人当选。',
    'log-cut-on-stepping-down':
      '有这个 bug 的领导者退位时，会删除自己尚未标记为已提交的条目。但这些条目可能已经提交，只是它不知道。这一删，已提交的条目就少了一份副本。',
    'heartbeats-unchecked':
      '心跳不带条目，代码就跳过了一致性检查。跟随者直接跟着领导者的 commitIndex 推进，就可能把冲突的条目也标记为已提交。',
    'always-truncates':
      '跟随者存储新条目之前，先删除 prevLogIndex 之后的全部条目，不论是否冲突。如果较早的请求迟到，跟随者就可能删掉自己已向领导者确认的条目。',
    'tail-kept':
      '跟随者替换了冲突的条目，却保留其后的条目。于是一份日志里混有两个领导者的条目，与任何一个领导者的日志都对不上。',
    'appends-blindly':
      '不论条目是否已经存在，跟随者都把它追加到日志末尾。请求重发后，同一条目会存储两次。',
    'commits-old-terms':
      '旧任期的条目刚复制到多数派，领导者就把它标记为已提交。但别的服务器如果日志末尾的任期更高，仍可能当选并覆盖这个条目（见论文图 8）。',
    'commits-own-tail':
      '代码把图 2 中“最后一个新条目的索引”误解为跟随者日志末尾的索引。跟随者收到空心跳时，可能把未与领导者核对过的条目标记为已提交。',
    'commits-blindly':
      '跟随者直接采用领导者的 commitIndex。如果它的日志落后，收到空心跳时就可能试图应用自己没有的条目。',
    'late-acks-counted':
      '即使应答来自旧任期，领导者也照样增大 matchIndex。但当时确认的条目可能已被覆盖，连领导者自己都没有了。',
    'match-is-last-index':
      '领导者收到成功的应答，就认为自己此刻的全部条目都已复制到跟随者。但请求只包含发送时已有的条目。',
    'match-not-reset':
      '再次当选的领导者沿用上次当领导者时的 matchIndex。但跟随者当时存有的条目可能已被覆盖。',
    'no-op-of-old-term':
      '新领导者追加空操作条目时，没有填当前任期，而是沿用了前一个条目的任期。但那个旧任期的领导者可能已在同一索引写入了别的条目。',
    'no-op-not-understood':
      '状态机把空操作条目当作命令来解析，于是崩溃。这个条目一直留在日志里，所以重启也没有用。',
    'hint-is-own-end':
      '日志不匹配时，跟随者总是报告自己的日志长度，领导者就从下一个索引开始发送。如果跟随者的最后一个条目有冲突，领导者就会一直重试同一个索引。',
    'late-hint-believed':
      '跟随者补齐日志后，先前的拒绝应答才到达，领导者却仍据此回退。于是 nextIndex 比 matchIndex 还小，条目又要重发一遍。',
    'pre-vote-is-vote':
      '同意预投票的应答在正式选举开始后才到，候选人把它计为选票。但对方并没有正式投票，仍可以投给别的候选人。',
    'pre-vote-term-ignored':
      '预投票的应答带有更高的任期，服务器却不更新任期。如果一台服务器的日志更长，另一个的任期更高，两者就会一直拒绝对方的预投票请求。',
    'pre-vote-restarts-timer':
      '服务器同意预投票时重置了选举计时器。这样，如果某台服务器因收不到应答而不断发起预投票，同意它的服务器就一直不会超时。',
    'sticky-without-check':
      '跟随者只要能收到领导者的消息，就不理会候选人，领导者却从不检查有没有应答。如果应答全部丢失，领导者既无法应答客户端，也无法被取代。',
    'sticky-adopts-term':
      '跟随者与领导者仍有联系，所以拒绝投票，却还是进入了候选人的任期。跟随者下次应答时会带上这个更高的任期，迫使正常的领导者退位。',
    'leader-counts-late-answers':
      '领导者记下的是应答到达的时间，而不是请求发出的时间。应答一迟到，已被取代的领导者就可能以为自己仍在任，通过租约读返回旧数据。',
    'transfer-to-laggard':
      '目标服务器还没有补齐日志，领导者就发送了 TimeoutNow。目标服务器进入新任期，迫使领导者退位，自己却可能因日志落后而无法当选。',
    'commands-during-transfer':
      '领导者在转移领导权期间仍然接受请求。目标服务器请求投票时，可能已因日志落后而无法当选，这时集群还是要等选举超时。',
    'transfer-never-ends':
      '领导权转移没有时限。如果目标服务器宕机，领导者会永远拒绝请求，它的心跳又让其他服务器无法发起选举。',
    'reads-unconfirmed':
      '领导者不等多数派确认，就根据本地状态应答读请求。如果它已被取代却还不知道，就可能返回旧数据。',
    'reads-before-first-commit':
      '新领导者还没得知空操作条目已提交，就应答读请求。它存有所有已提交的条目，但可能还没应用最新的几个。',
    'lease-trusts-clock':
      '租约与选举超时一样长，没有为时钟漂移留出余量。旧领导者的时钟稍慢，就可能在新领导者提交写入后仍应答读请求。',
    'lease-outlives-transfer':
      '租约的前提是跟随者要等满选举超时才选新领导者，而 TimeoutNow 跳过了这段等待。旧领导者却继续使用租约，于是可能返回旧数据。',
    'lease-forgotten':
      '重启的跟随者忘了自己刚收到过领导者的消息，立即投票。于是旧领导者的租约还没到期，新领导者就可能当选。',
    'old-snapshot-installed':
      '跟随者收到任何快照都会安装，哪怕是迟到的重复快照。于是它丢弃整份日志，连已向领导者确认的较新条目也丢了。',
    'restart-from-nothing':
      '服务器重启后从快照读出 lastApplied，却不恢复状态机。快照涵盖的条目不会重新应用，所以这些条目的执行结果就丢了。',
    'snapshot-of-now':
      '快照保存的是当前状态，标记的却是更早的索引。服务器加载快照后，会把该索引之后已生效的条目再应用一次。',
    'sessions-of-the-leader':
      '只有领导者记录每个客户端发送过哪些请求。其他服务器识别不出重试，于是把请求又执行一次。',
    'sessions-not-in-snapshot':
      '快照只保存数据，不保存会话。客户端重试时，其他服务器都会跳过这个请求，加载了快照的服务器却会再执行一次。',
    'learner-counted':
      '学习者像投票成员一样被计入多数派。于是，加入一个日志还是空的学习者，也可能增加提交所需的副本数。',
    'learner-refuses-vote':
      '自认为是学习者的服务器一律拒绝投票。但它可能已是投票成员，只是自己不知道，而选出领导者也许正缺它这一票。',
    'learner-stands':
      '学习者收不到领导者的消息时，也像跟随者一样发起选举。它的任期因此增大，可能迫使正常的领导者退位。',
    'no-joint':
      '领导者从旧配置直接切换到新配置。各服务器得知变更的时间不同，所以新旧两个多数派可能各选出一个领导者，如论文的图 10 所示。',
    'one-majority':
      '变更期间，代码把新旧成员合在一起算多数派。这样的多数派不一定包含过半数的旧成员，所以旧成员仍可能另选一个领导者。',
    'removed-leader-counts-itself':
      '领导者已不是成员，却仍把自己的副本计算在内。于是条目还没复制到多数派，就可能被标记为已提交。',
    'single-without-no-op':
      '新领导者还没有提交自己任期的条目就变更成员。之前的领导者可能已经开始了另一次变更，两份新配置的多数派不一定相交。',
    'changes-overlap':
      '上一次变更还没有提交，领导者就开始下一次。两次变更一共增减了两台服务器，所以最初配置与最终配置的多数派不一定相交。',
  },
  needs: '需要',
  restarts: '它需要的扩展在当前集群中没有启用。启动新集群后，现有日志会被空日志替换。',
  startWithIt: '用它启动新集群',
  breaks: (property) => `这违反了“${property}”。`,
  harms: {
    'election-safety': '一个任期出现两个领导者。',
    'log-matching': '本应一致的日志出现差异。',
    'leader-completeness': '新领导者缺少已提交的条目。',
    'state-machine-safety': '各服务器的数据不一致。',
    'fresh-reads': '读取返回过期的数据。',
    'exactly-once': '一个请求执行了两次。',
    panic: '服务器自行崩溃。',
    elections: '选举接连不断。',
    leaderless: '集群迟迟没有领导者。',
    stale: '过期的领导者不退位。',
    committed: '条目无法标记为已提交。',
    successors: '正常的领导者被迫退位。',
    repeated: '条目被重复发送。',
    votes: '服务器在一个任期内投了两票。',
  },
  symptomKeywords: {
    'election-safety': '脑裂',
    'log-matching': '日志不一致',
    'leader-completeness': '数据丢失',
    'state-machine-safety': '状态不一致',
    'fresh-reads': '读到过期数据',
    'exactly-once': '请求重复执行',
    panic: '崩溃, 报错',
    elections: '选举不断',
    leaderless: '选不出领导者, 卡住',
    stale: '过期的领导者不退位',
    committed: '无法提交, 卡住',
    successors: '领导者频繁更换',
    repeated: '条目重复发送',
    votes: '重复投票',
  },
  bugKeywords: {
    'log-from-zero': '差一错误',
    'no-bounds-check': '索引越界',
    'votes-counted-twice': '重复计票',
    'votes-for-anyone': '重复投票',
    'vote-forgotten': '忘记投票',
    'term-forgotten': '忘记任期',
    'log-forgotten': '忘记日志',
    'half-is-majority': '差一错误',
    'longer-log-wins': '最长的日志',
  },
  wrong: '错误',
  right: '正确',
  reportedIn: '见于',
  showIt: '看一看',
  addToRun: '加入我的运行',
  removeFromRun: '移除',
  where: '哪些服务器',
  onServers: (node) => (node === null ? '用于所有服务器' : `只用于 ${node}`),
  edited: (lines) => `你的运行改动了 ${lines} 条规则。`,
  on: (node, bug) => `${node === null ? '所有服务器都' : `${node} `}有这个 bug：${bug}。`,
  rerunFixed: '修正并重新运行',
  rerunFixedNote: '在新的分支上，用正确的 Raft 重复同样的操作。',
  metrics: {
    title: '刚刚测得，各运行十秒',
    figure: '指标',
    withIt: '有这个 bug',
    without: '正确',
    measuring: '正在测量……',
    names: {
      elections: '首次选出领导者后的选举次数',
      leaderless: '没有领导者的时间（毫秒）',
      stale: '收到更高任期的应答后仍是领导者的时间（毫秒）',
      committed: '最高的 commitIndex',
      successors: '当选次数（除首次）',
      repeated: '重复收到的条目数',
      votes: '单台服务器在同一任期内的最多投票次数',
    },
  },
};
