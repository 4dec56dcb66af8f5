import type { CapabilityComparisonWords } from '../comparison-descriptions.js';

export const zhCapabilityComparisons: CapabilityComparisonWords = {
  'no-op': {
    setup: 'S1 复制了 x = 1，还没收到应答就宕机了。此后没有客户端再写入。',
    question: '下一任领导者能得知 x = 1 已提交吗？',
    without: {
      name: '没有空操作条目',
      title: '没有空操作条目，x = 1 一直无法应用',
      why: '新领导者 S3 要先提交一个本任期的条目，才能得知 x = 1 已提交。',
    },
    with: {
      name: '有了空操作条目',
      title: '有了空操作条目，x = 1 得以应用',
      why: '每个新领导者都追加一个空操作条目。20 毫秒后，S3 把自己的那个和 x = 1 一并标记为已提交。',
    },
  },
  'fast-backup': {
    setup: 'S3 有十个任期 2 的条目，与新领导者的日志冲突。',
    question: '我们会让 S1 最先超时。它要试几次，才能找到日志一致的位置？',
    without: {
      name: '没有日志快速修复',
      title: '没有日志快速修复，领导者要回退十次',
      why: 'S1 每次回退一个索引，修复 S3 的日志用了 210 毫秒。',
    },
    with: {
      name: '有了日志快速修复',
      title: '有了日志快速修复，领导者只回退一次',
      why: 'S3 告诉领导者，任期 2 的条目从哪里开始。修复日志只用了 30 毫秒。',
    },
  },
  'pre-vote': {
    setup: 'S1 将被隔离一段时间，然后恢复通信。',
    question: '领导者 S3 一切正常。S1 回来之后，它还是领导者吗？',
    without: {
      name: '没有预投票',
      title: '没有预投票，正常的领导者被迫退位',
      why: 'S1 恢复通信时已处于任期 6，所以 S3 必须退位。随后 S2 在任期 8 当选。',
    },
    with: {
      name: '有了预投票',
      title: '有了预投票，S3 一直是领导者',
      why: 'S1 的预投票请求不是丢失就是被拒绝，所以它仍处于任期 1。',
    },
  },
  'check-quorum': {
    setup: '领导者 S1 将仍能发送消息，却收不到其他服务器的消息。',
    question: 'S2 和 S3 还能互相通信。它们能换一个正常的领导者吗？',
    without: {
      name: '没有 CheckQuorum',
      title: '没有 CheckQuorum，集群陷入停滞',
      why: '其他服务器能收到 S1 的心跳，不会发起选举。S1 无法得知条目已提交，客户端只能等待。',
    },
    with: {
      name: '有了 CheckQuorum',
      title: '有了 CheckQuorum，S1 主动退位',
      why: 'S1 退位。S2 当选，提交了下一次写入。S1 之后再请求投票，另外两台不予理会。',
    },
  },
  transfer: {
    setup: '客户端不断写入，领导者 S1 却要停机维护。',
    question: '12 次写入里，有几次能成功？',
    without: {
      name: '没有领导权转移',
      title: '没有领导权转移，12 次写入有 5 次没有结果',
      why: '其他服务器要等到选举超时，集群有 183 毫秒没有领导者。',
    },
    with: {
      name: '有了领导权转移',
      title: '有了领导权转移，12 次写入只有 1 次被拒绝',
      why: 'S1 先把领导权转移给 S2，用时 30 毫秒，其间不接受写入。',
    },
  },
  'read-index': {
    setup: 'S1 将被隔离，新领导者把 x 改为 2。随后客户端分别向两个领导者查询 x。',
    question: '两个领导者各会怎样应答？读一次的代价是什么？',
    without: {
      name: '没有 ReadIndex',
      title: '没有 ReadIndex，要么读到旧值，要么得写日志',
      why: 'S1 根据本地状态应答：x 是 1。S2 返回 2，但得先把读请求写入日志。',
    },
    with: {
      name: '有了 ReadIndex',
      title: '有了 ReadIndex，不会读到旧值，也不用写日志',
      why: '只有 S2 得到多数派的确认，返回了 2。空操作条目是每个领导者上任时追加的，与读取次数无关。',
    },
  },
  'lease-reads': {
    setup: '客户端读了三次 x。服务器之间每条消息要走 20 毫秒。',
    question: '每次读取，客户端要等多久？',
    without: {
      name: '没有租约读',
      title: '没有租约读，每次读取要等 40 毫秒',
      why: 'S1 使用 ReadIndex，每次应答前都要等多数派确认。',
    },
    with: {
      name: '有了租约读',
      title: '有了租约读，每次读取都立即得到应答',
      why: '只要各服务器的时钟快慢相近，多数派应答后的一小段时间内就不会有别的服务器当选。',
    },
  },
  snapshots: {
    setup: 'S3 将会宕机，错过对 x 的 14 次写入，然后重启。',
    question: '日志会有多长？S3 要收到什么才能追上？',
    without: {
      name: '没有快照',
      title: '没有快照，日志只增不减',
      why: '只为保存一个值，各服务器就要存 14 个条目，S3 也得全补上。',
    },
    with: {
      name: '有了快照',
      title: '有了快照，日志不会太长',
      why: '一份快照取代了 12 个条目。S3 只需接收这份快照和最后 2 个条目。',
    },
  },
  sessions: {
    setup: '客户端给 x 加 1。领导者在应答前宕机，于是客户端重试。',
    question: '最后 x 是 1，还是 2？',
    without: {
      name: '没有客户端会话',
      title: '没有客户端会话，请求执行了两次',
      why: '原来的条目没有丢，重试又追加了一个。两个条目都执行了，GET 读到 x 是 2。',
    },
    with: {
      name: '有了客户端会话',
      title: '有了客户端会话，请求只执行一次',
      why: '两个条目的序列号都是 1，所以第二个被跳过，GET 读到 x 是 1。',
    },
  },
  learners: {
    setup: '日志为空的 S4 通过一条很慢的链路加入。随后 S3 宕机，客户端发来写请求。',
    question: '这次写入要等 S4 吗？',
    without: {
      name: '没有学习者',
      title: '没有学习者，写入要等 225 毫秒',
      why: 'S4 立即成为投票成员，四台服务器里要有三台确认才能提交。S4 收到条目之前，集群无法提交。',
    },
    with: {
      name: '有了学习者',
      title: '有了学习者，写入只用 20 毫秒',
      why: 'S1 和 S2 仍是多数派。等 S4 基本追上，S1 再追加一个条目，把它提升为投票成员。',
    },
    products: 'etcd 不会自动把学习者提升为投票成员，要由运维人员执行 etcdctl member promote。',
  },
  'joint-consensus': {
    setup: 'S1 将与 S2、S3 失去联系。它开始用 S4、S5 替换这两个成员，随后宕机。',
    question: '新旧成员能各自选出一个领导者吗？',
    without: {
      name: '没有联合共识',
      title: '没有联合共识，任期 2 出现两个领导者',
      why: 'S1 直接切换了配置。S3 按旧配置得票过半，S4 按新配置得票过半。',
    },
    with: {
      name: '有了联合共识',
      title: '有了联合共识，只有 S3 当选',
      why: 'S4 要当选，还需要两个旧成员的票，但三个旧成员都没投给它。',
    },
    products: '这里和论文一样，集群配置一写入服务器的日志就生效。在 etcd 中，配置应用之后才生效。',
  },
  'single-server': {
    setup: 'S1 将与 S2、S3 失去联系，又被要求同时添加 S4 和 S5。随后客户端发来写请求。',
    question: 'S1 能提交这次写入吗？下一任领导者会有它吗？',
    without: {
      name: '没有单服务器变更',
      title: '一次添加两个投票成员，已确认的写入丢失',
      why: '五台服务器里有三台存有 x = 1，S1 就提交了它。S3 没有这个条目，却靠两个旧成员的票当选。',
    },
    with: {
      name: '有了单服务器变更',
      title: '每次只添加一个，已提交的条目不会丢失',
      why: 'S1 拒绝一次添加两台服务器。只添加 S4 时，四台服务器里只有两台存有 x = 1，无法提交。',
    },
    products: 'hashicorp/raft 总是采用单服务器变更。',
  },
};
