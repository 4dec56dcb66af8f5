import type { GlossaryWords } from '../glossary-paper-references.js';

export const zhGlossary: GlossaryWords = {
  source: (cited) =>
    `Raft 论文，${cited}`
      .replace(/Figure (\d+), /, '图 $1，')
      .replace('Figure', '图')
      .replaceAll(', ', '、'),
  meanings: {
    currentTerm: '该服务器已知的最高任期，只增不减。',
    votedFor:
      '该服务器在当前任期投给了哪个候选人。它每个任期只有一票，必须先把任期和投票写入磁盘，再请求投票或应答。',
    log: '从索引 1 开始的日志条目。每个条目包含一条命令，以及领导者收到这条命令时的任期。',
    commitIndex:
      '该服务器知道已提交的最高索引，lastApplied 随它前进。领导者根据 matchIndex 算出它。在论文中，重启后它会丢失。',
    lastApplied:
      '该服务器已应用到状态机的最后一个索引，不会超过 commitIndex。在论文中，重启会丢失内存中的数据，所以条目要重新应用。',
    nextIndex:
      '领导者下次向各跟随者发送的起始索引。与 matchIndex 不同，它只是猜测：从领导者的日志末尾之后开始，被拒绝就减小。',
    matchIndex:
      '已知各跟随者的日志与领导者一致到哪个索引。与 nextIndex 不同，它从 0 开始，只增不减。领导者据此推进 commitIndex。',
    electionTimeout:
      '跟随者等不到领导者的消息，或候选人等不到过半数的选票，过了这段时间就发起新的选举。时长每次随机选取，且应远小于平均故障间隔时间。',
    heartbeat: '领导者发送 AppendEntries 的间隔。即使没有新条目它也发送，以免其他服务器发起选举。',
    machine:
      '按日志顺序应用全部已提交的命令后得到的数据。命令是确定性的：一条命令如果出错，在每台服务器上都会出错。',

    term: '发送方的任期。接收方若任期较低，通常会进入发送方的任期并转为跟随者；若任期较高，就拒绝请求。',
    candidateId: '请求投票的候选人。',
    lastLogIndex: '候选人最后一个条目的索引。如果两份日志最后一个条目的任期相同，较长的那份较新。',
    lastLogTerm: '候选人最后一个条目的任期。两份日志中，最后一个条目任期较高的那份较新。',
    voteGranted: '候选人是否得到这一票。',
    leaderId: '发送这条消息的领导者。跟随者据此转发客户端的请求。',
    prevLogIndex: '新条目之前的那个索引。接收方若在该处没有条目，就拒绝请求。',
    prevLogTerm: 'prevLogIndex 处条目的任期。接收方在该处的条目若属于别的任期，就拒绝请求。',
    entries: '要存储的条目。一次可发送多个以节省时间；心跳不带条目。',
    leaderCommit:
      '领导者的 commitIndex。接收方据此把条目标记为已提交，但不会超出这次请求所确认的范围。',
    success:
      '发送方的任期没有过时，且接收方在 prevLogIndex 处有任期为 prevLogTerm 的条目时，其值为真。',
    vouched:
      '这次请求所确认的最高索引，即 prevLogIndex 加上条目数。领导者自己就能算出，这里列出只为方便查看。',
    command: '客户端希望状态机执行的命令。',
    index: '这个请求在日志中的索引。',
    result: '应用该条目时状态机给出的结果。',
    error: '该服务器为什么给不出结果。如果原因是结果未知或连不上领导者，请求仍可能被执行。',
    leader: '请求应该改发给哪台服务器。',
    conflictTerm:
      '接收方在 prevLogIndex 处的条目的任期。领导者从自己该任期的最后一个条目之后继续发送；如果没有该任期的条目，就从 conflictIndex 开始。',
    conflictIndex: '接收方日志中，第一个任期为 conflictTerm 的条目的索引。',
    lastIncludedIndex: '快照取代了这个索引及之前的全部条目。',
    lastIncludedTerm: 'lastIncludedIndex 处条目的任期，用于下一个条目的一致性检查。',
    lastConfig: '截至 lastIncludedIndex 的最新集群配置；成员从未变更时为空。',
    data: '应用完快照涵盖的条目后得到的状态：数据和客户端会话。',
    sequence: '客户端为这个请求分配的序列号，重试时保持不变。',

    committed:
      '实心：该服务器知道这个条目已提交。创建条目的领导者在同一任期内把它复制到多数派，它和之前的条目就都已提交。',
    stored:
      '虚线：该服务器存有这个条目，但不知道它是否已提交。它可能已经提交；如果没有，之后的领导者可能覆盖它。',

    'election-safety': '一个任期最多选出一个领导者。',
    'leader-append-only': '领导者从不覆盖或删除自己日志中的条目，只追加。',
    'log-matching': '两份日志若在同一索引处任期相同，到该处为止的条目就全部相同。',
    'leader-completeness': '条目一旦在某个任期提交，之后各任期的领导者都必定存有它。',
    'state-machine-safety':
      '一旦有服务器应用了某个索引处的条目，其他服务器就不会在该索引处应用不同的条目。',
    'fresh-reads': '写入一经确认，之后发起的读取都能看到这次写入。',
    'exactly-once': '带序列号的请求最多执行一次，无论客户端重试多少次。',

    'figure-2': '按论文的图 2 实现。重启后保留 currentTerm、votedFor 和 log。',
    'memory-only':
      '不安全：重启后一切从零开始，服务器可能在同一任期投两次票，也可能丢失已提交的条目。',
    client: '请求发给哪台服务器。跟随者若知道谁是领导者，会把请求转发过去。',
    nodes:
      '服务器数。当选和提交都需要多数派，所以五台服务器的集群能容忍两台服务器宕机。在这里修改服务器数，页面会启动新的集群，之前的集群保留在历史中。',
    timeout:
      '选举超时的取值范围，以及心跳间隔。消息的延迟必须远小于选举超时，否则选举可能一再失败。',
    network:
      '消息单程所需的时间，以及丢失的比例。网络不好会让集群变慢，甚至无法工作，但不会破坏安全性。',
    stream: '以固定的频率接连发出请求，发给领导者或某台选定的服务器。',
    faults:
      '制造故障：切断链路、造成网络分区、让计时器同时到期，或开启随机故障。正确的 Raft 在这些故障下始终安全。',

    marks: '▼ 客户端请求 · ✓ 提交 · □ 选举 · × 宕机 · △ 重启 · // 链路切断',
  },
};
