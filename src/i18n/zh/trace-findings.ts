import type { UncheckedAspect } from '../../external/judge/coverage-gaps.js';
import type { TraceViolation } from '../../external/judge/violation.js';
import type { Entry } from '../../core/raft/node.js';
import type {
  DivergenceWords,
  TraceFindingWords,
  FormatTraceLocation,
} from '../en/trace-findings.js';

const formatEntryRange = (from: number, to: number) =>
  from === to ? `条目 ${from}` : `条目 ${from} 到 ${to}`;
const list = (words: readonly string[]) =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join('、')} 和 ${words.at(-1)}`;
const formatVote = (votedFor: string | null) => votedFor ?? 'null';
const formatEntry = (entry: Entry | null) =>
  entry === null ? '空' : `任期 ${entry.term} 的 ${entry.command === '' ? '条目' : entry.command}`;

/** The sentence for a recorded state change that no logged step explains. It names the two possible causes. */
const UNEXPLAINED = '要么代码中途释放过锁却没有记录，要么没加锁就修改了状态。';

const formatMissingIndex = (index: number | null, node: string) =>
  index === null ? '' : `请求的 prevLogIndex 是 ${index}，超出了 ${node} 的日志末尾。`;

const findings: DivergenceWords = {
  'reply-term-outdated': ({ said, term }, node) =>
    `${node} 的应答带的是任期 ${said}，但它已在任期 ${term}。服务器应先采用请求中更高的任期，再把 currentTerm 写入应答。`,
  'reply-empty': ({ term, missingIndex }, node) =>
    `${node} 已在任期 ${term}，应答却是空的。要么处理函数发生了 panic，要么它没有填写应答的任期就返回了。${formatMissingIndex(missingIndex, node)}`,
  panicked: ({ missingIndex }, node) =>
    `${node} 在这一步发生了 panic。${formatMissingIndex(missingIndex, node)}`,
  'next-index-low': ({ follower, nextIndex, confirmed }, node) =>
    `${follower} 确认了直到索引 ${confirmed} 的所有条目，但 ${node} 为它记录的 nextIndex 仍是 ${nextIndex}。因此 ${node} 会重复发送 ${follower} 已有的条目。`,
  'heartbeats-missing': ({ follower, term, silenceMs, timeout }, node, formatPlace) =>
    `${node} 是任期 ${term} 的领导者，但此后 ${silenceMs.toLocaleString('en')} 毫秒内没有向 ${follower} 发送任何请求。于是 ${follower} 发起了选举（${formatPlace(timeout)}）。心跳间隔必须远小于选举超时。`,
  'snapshot-behind-applied': ({ index, lastApplied }, node) =>
    `${node} 安装了止于索引 ${index} 的快照，但它已经应用到索引 ${lastApplied}。如果把这个快照交给状态机，状态机就会倒退。`,
  'promise-broken': ({ violation: one }, _, formatPlace) => formatSafetyViolation(one, formatPlace),
  'vote-given': ({ refusal: f }, node) => {
    const votes = `${node} 在任期 ${f.term} 投票给 ${f.candidate}`;
    switch (f.reason) {
      case 'stale-term':
        return `${votes}，而这个任期已过时：${node} 已在任期 ${f.currentTerm}。`;
      case 'already-voted':
        return `${votes}，但它在这个任期已投给 ${f.votedFor}。`;
      case 'log-behind':
        return `${votes}。${f.candidate} 的日志止于索引 ${f.lastLogIndex}（任期 ${f.lastLogTerm}），而 ${node} 的日志较新，止于索引 ${f.ownLastLogIndex}（任期 ${f.ownLastLogTerm}）。`;
    }
  },
  'entries-accepted': ({ refusal: f }, node) => {
    const says = `${node} 对 ${f.leader} 的 AppendEntries 应答“成功”`;
    switch (f.reason) {
      case 'stale-term':
        return `${says}，但该请求来自已过时的任期 ${f.term}：${node} 已在任期 ${f.currentTerm}。`;
      case 'no-entry':
        return `${says}，但该请求的 prevLogIndex 是 ${f.prevLogIndex}，而 ${node} 的日志止于索引 ${f.lastLogIndex}。`;
      case 'other-term':
        return `${says}，但该请求要求索引 ${f.prevLogIndex} 处是任期 ${f.prevLogTerm} 的条目，而 ${node} 在那里的条目属于任期 ${f.ownTerm}。`;
    }
  },
  'term-lowered': ({ from, to }, node) => `${node} 从任期 ${from} 退回任期 ${to}。任期只增不减。`,
  'term-ignored': ({ heard, term }, node) =>
    `${node} 发现更高的任期 ${heard}，却仍留在任期 ${term}。它必须进入更高的任期，并转为跟随者。`,
  'role-kept': ({ role, term }, node) =>
    `${node} 进入了任期 ${term}，却仍是${role === 'leader' ? '领导者' : '候选人'}。得知更高任期的服务器必须转为跟随者。`,
  'vote-unnoted': ({ candidate, votedFor }, node) =>
    `${node} 投票给${candidate === node ? '自己' : ` ${candidate}`}，之后 votedFor 却是 ${formatVote(votedFor)}。它在这个任期还可能再投一次票。`,
  'vote-changed': ({ term, from, to }, node) =>
    `${node} 在任期 ${term} 已投票给${from === node ? '自己' : ` ${from}`}，又在同一任期内把 votedFor 改为 ${formatVote(to)}，因此可能投出两票。`,
  'vote-kept': ({ term, votedFor }, node) =>
    `${node} 进入任期 ${term}，却保留了旧任期的 votedFor（${votedFor}），因此在这个任期不能投给别的服务器。`,
  'term-unexplained': ({ before, since, explained, term }, node, formatPlace) =>
    `${node} 原来处于任期 ${before}（${formatPlace(since)}），现在处于任期 ${term}，但按这一步的记录，任期应是 ${explained}。${UNEXPLAINED}`,
  'log-unexplained': ({ index, since }, node, formatPlace) =>
    `${node} 的日志从索引 ${index} 起变了（上次记录：${formatPlace(since)}），但没有消息能解释这一变化。${UNEXPLAINED}`,
  'term-reused': ({ term }, node) =>
    `${node} 没有增加任期，就在任期 ${term} 发起选举。每次选举都需要新的任期。`,
  'elected-by-few': ({ term, votes, needed, late }, node) =>
    `${node} 凭 ${votes.length} 票${votes.length === 0 ? '' : `（${list(votes)}）`}成为任期 ${term} 的领导者，但当选需要 ${needed} 票。${late === null ? '' : `${late.voter} 的票是在任期 ${late.term} 投出的，在这个任期不算数。`}`,
  'candidate-goes-on': ({ leader, term }, node) =>
    `${node} 收到任期 ${term} 的领导者 ${leader} 的消息，却仍是这个任期的候选人。它应当转为跟随者。`,
  'timer-restarted': ({ by, term }, node) =>
    `${node} 拒绝了 ${by} 在任期 ${term} 的请求，却仍重置了选举计时器。这样，无法当选的服务器就可能一再推迟其他服务器的选举。`,
  'timer-not-restarted': ({ why }, node) =>
    ({
      vote: `${node} 投出了票，却没有重置选举计时器。它可能很快就发起选举，与刚得到这一票的候选人竞争。`,
      leader: `${node} 收到领导者的消息，却没有重置选举计时器。即使领导者正常，它也可能发起选举。`,
      'stepped-down': `${node} 退位了，但它的选举计时器早在退位前就已到期。所以它会立刻发起选举，而不是跟随新领导者。`,
    })[why],
  'entries-lost': ({ from, to }, node) =>
    `${node} 删除了${formatEntryRange(from, to)}，但请求中没有与之冲突的条目。只有某个条目与领导者在同一索引的条目任期不同，跟随者才能从该处起删除。`,
  'conflict-kept': ({ index, ownTerm, conflict }, node) =>
    `${node} 保留了索引 ${index} 处任期 ${ownTerm} 的条目，${index === conflict ? '而领导者在那里的条目不同' : `而它的日志从索引 ${conflict} 起就与领导者的不同`}。`,
  'entries-unstored': ({ index, last }, node) =>
    `${node} 应答“成功”，却没有存储${formatEntryRange(index, last)}。`,
  'entries-foreign': ({ index, term }, node) =>
    `${node} 在索引 ${index} 存储了任期 ${term} 的条目，但请求在该索引处并没有这样的条目。`,
  'log-rewritten': ({ index, term }, node) =>
    `${node} 是任期 ${term} 的领导者，却改动了自己日志中索引 ${index} 处的条目。领导者只能追加条目。`,
  'entry-misdated': ({ index, entryTerm, term }, node) =>
    `${node} 是任期 ${term} 的领导者，追加的条目 ${index} 却写着任期 ${entryTerm}。新条目的任期应是领导者当前的任期。`,
  'command-taken': ({ index }, node) => `${node} 不是领导者，却把客户端的请求存到了索引 ${index}。`,
  'snapshot-deletes': ({ index, from, to }, node) =>
    `${node} 安装了到索引 ${index} 为止的快照，却丢失了${formatEntryRange(from, to)}。它本来就存有快照中的全部内容，所以必须保留之后的条目。`,
  'snapshot-keeps': ({ index }, node) =>
    `${node} 安装了到索引 ${index} 为止的快照，却保留了之后的条目。它原有的条目 ${index} 与快照的最后一个条目任期不同，所以它本应丢弃整份日志。`,
  'snapshot-uncommitted': ({ index, commitIndex }, node) =>
    `${node} 生成了到索引 ${index} 为止的快照，但它的 commitIndex 是 ${commitIndex}。快照只能包含已提交的条目。`,
  'committed-beyond': ({ to, allowed }, node) =>
    `${node} 把 commitIndex 设为 ${to}。但收到的消息只能表明，到索引 ${allowed} 为止的条目与领导者的一致且已提交。`,
  'committed-by-few': ({ index, copies, needed }, node) =>
    `${node} 提交了条目 ${index}，但只能确定 ${copies} 台服务器存有该条目，而提交至少需要 ${needed} 个。`,
  'committed-old-term': ({ index, entryTerm, term }, node) =>
    `${node} 是任期 ${term} 的领导者，仅凭副本数就提交了任期 ${entryTerm} 的条目 ${index}。这样的条目仍可能被覆盖（图 8），正确的 Raft 要等任期 ${term} 的条目提交时，才把它一并提交。`,
  'commit-lowered': ({ from, to }, node) =>
    `${node} 把 commitIndex 从 ${from} 退回 ${to}。条目一旦提交，就不会变回未提交。`,
  'applied-beyond': ({ lastApplied, commitIndex }, node) =>
    `${node} 已应用到索引 ${lastApplied}，却只提交到索引 ${commitIndex}。`,
  'matched-beyond': ({ follower, matchIndex, proven, late }, node) =>
    late === null
      ? `${node} 把 ${follower} 的 matchIndex 设为 ${matchIndex}，而 ${follower} 只确认到索引 ${proven}（prevLogIndex 加上请求中的条目数）。`
      : `${node} 根据旧任期 ${late} 的应答，把 ${follower} 的 matchIndex 设为 ${matchIndex}。在当前任期，${follower} 只确认到索引 ${proven}。`,
  'matched-short': ({ follower, matchIndex, confirmed }, node) =>
    `${follower} 多次确认索引 ${confirmed} 及之前的条目，${node} 为 ${follower} 记录的 matchIndex 却一直是 ${matchIndex}。因此，这些条目可能永远不会提交。`,
  'refused-again': ({ follower, prevLogIndex }, node) =>
    `${node} 被 ${follower} 拒绝后，仍然发送索引 ${prevLogIndex} 之后的条目。被拒绝后必须减小 nextIndex，否则 ${follower} 永远跟不上。如果 nextIndex 取自应答中的提示，请检查该提示。`,
  'refused-needlessly': ({ leader, prevLogIndex }, node) =>
    `${node} 拒绝了 ${leader} 的请求，但两者的日志在索引 ${prevLogIndex} 处其实匹配。这样的拒绝一再发生。`,
  'vote-withheld': ({ candidate, term }, node) =>
    `${node} 在任期 ${term} 已投票给 ${candidate}，现在却拒绝了 ${candidate}。如果第一次的应答丢失，这张选票就永远不会计入。`,
  'match-lowered': ({ follower, from, to }, node) =>
    `${node} 把 ${follower} 的 matchIndex 从 ${from} 降到 ${to}。同一任期内 matchIndex 只增不减，收到迟到的应答，并不说明跟随者丢了条目。`,
  'office-misstated': ({ path, term }, node) =>
    path === '/append_entries'
      ? `${node} 发送了任期 ${term} 的 AppendEntries，却从未当选这个任期的领导者。`
      : `${node} 在任期 ${term} 请求投票，却不是这个任期的候选人。`,
  'entries-skipped': ({ follower, prevLogIndex, nextIndex }, node) =>
    `${node} 向 ${follower} 发送索引 ${prevLogIndex} 之后的条目，而 ${follower} 的 nextIndex 是 ${nextIndex}。${follower} 如果缺少中间跳过的条目，就会拒绝请求。`,
  'last-entry-misstated': ({ said, own }, node) =>
    `${node} 请求投票时声称日志止于索引 ${said.index}（任期 ${said.term}），实际上止于索引 ${own.index}（任期 ${own.term}）。`,
  'entries-misstated': ({ index, term }, node) =>
    `${node} 在请求中声称索引 ${index} 处是任期 ${term} 的条目，但它自己的日志在该处没有这样的条目。`,
  'commit-misstated': ({ leaderCommit, commitIndex }, node) =>
    `${node} 发送的 leaderCommit 是 ${leaderCommit}，而它自己的 commitIndex 是 ${commitIndex}。`,
  'vote-denied': ({ candidate, term }, node) =>
    `${node} 在任期 ${term} 拒绝了 ${candidate}，但它在这个任期还没有投票，而且 ${candidate} 的日志至少和它的一样新。这样的拒绝一再发生。`,
  'vote-wasted': ({ candidate, term }, node) =>
    `${node} 拒绝了 ${candidate}，却把 votedFor 设为 ${candidate}，因此在任期 ${term} 不能投给别的服务器。`,
  'voter-unasked': ({ voter, term }, node) =>
    `${node} 在任期 ${term} 的选举超时了，而它从未向 ${voter} 请求投票。候选人必须向其他所有服务器发送 RequestVote。`,
  'majority-unused': ({ term }, node) =>
    `${node} 在任期 ${term} 得票已过半数，却没有成为领导者。候选人得票过半就应当选，不必等待其余服务器。`,
  'candidacy-dropped': ({ term }, node) =>
    `${node} 放弃了任期 ${term} 的选举，但它仍有可能当选，而且既没有收到领导者的消息，也没有得知更高的任期。`,
  'leadership-dropped': ({ term }, node) =>
    `${node} 不再担任任期 ${term} 的领导者，但它刚收到多数派的应答，也没有得知更高的任期。领导者没有选举超时，应当继续发送心跳。`,
  'election-overdue': ({ lateMs }, node) =>
    `${node} 的选举计时器在 ${lateMs.toLocaleString('en')} 毫秒前已到期，它却没有发起选举。跟随者和候选人的计时器一到期，就必须发起选举。`,
  'election-hurried': (_, node) =>
    `${node} 没有重置选举计时器，就再次发起选举。候选人每次发起选举都必须重置计时器，选票才来得及到达。`,
  'entries-unsent': ({ follower, index }, node) =>
    `${follower} 一直在应答 ${node} 的心跳，${node} 却不向它发送索引 ${index} 及之后的条目。领导者必须持续发送条目，直到跟随者确认为止。`,
  'leader-commit-overdue': ({ index, commitIndex }, node) =>
    `${node} 已知多数派存有本任期的条目 ${index}，它的 commitIndex 却一直是 ${commitIndex}。`,
  'follower-commit-overdue': ({ index, commitIndex }, node) =>
    `${node} 接受的请求表明条目 ${index} 已提交，它的 commitIndex 却一直是 ${commitIndex}。每个被接受的请求都可能推进 commitIndex，心跳也不例外。`,
  'commit-unsent': ({ follower, leaderCommit, commitIndex }, node) =>
    `${node} 的 commitIndex 是 ${commitIndex}，但它发给 ${follower} 的 leaderCommit 一直不超过 ${leaderCommit}。因此 ${follower} 无法得知之后的条目已提交。`,
  'apply-overdue': ({ lastApplied, commitIndex }, node) =>
    `${node} 已提交到索引 ${commitIndex}，lastApplied 却长时间停在 ${lastApplied}。每个已提交的条目都必须应用。`,
  'commit-lowered-by-rule': ({ from, to }, node) =>
    `${node} 把 commitIndex 从 ${from} 退回 ${to}，即请求中条目结束的位置。按规则的公式确实得到这个值，但条目一旦提交就不会变回未提交，所以应保留较大的值。`,
  'restarted-as-leader': ({ term }, node) =>
    `${node} 重启后直接成为任期 ${term} 的领导者。服务器启动时总是跟随者。`,
  'term-gained': ({ was, is }, node) =>
    `${node} 原来处于任期 ${was}，重启后却处于任期 ${is}，而没有任何服务器到过这个任期。`,
  'vote-gained': ({ term, votedFor }, node) =>
    `${node} 在任期 ${term} 没有投过票，重启后 votedFor 却是 ${votedFor}，而 ${votedFor} 不是这个任期的候选人。`,
  'entry-gained': ({ index, term }, node) =>
    `${node} 重启后在索引 ${index} 处多了一个任期 ${term} 的条目。它停止时没有这个条目，也没有领导者可能把它放在那里。`,
  'commit-gained': ({ index, allowed }, node) =>
    `${node} 重启后把索引 ${index} 及之前的条目当作已提交，但它至多只能知道已提交到索引 ${allowed}。磁盘上的条目不一定已提交。`,
  'term-forgotten': ({ was, is }, node) =>
    `${node} 原来处于任期 ${was}，重启后却处于任期 ${is}。服务器必须先把 currentTerm 写入磁盘再应答。`,
  'vote-forgotten': ({ term, was, is }, node) =>
    `${node} 在任期 ${term} 已投票给${was === node ? '自己' : ` ${was}`}，在同一任期重启后 votedFor 却是 ${formatVote(is)}。服务器必须先把 votedFor 写入磁盘再应答。`,
  'log-forgotten': ({ was, is }, node) =>
    `${node} 的日志原有 ${was} 个条目，重启后${is === 0 ? '一个也没有' : `有 ${is} 个，且与原来不同`}。服务器必须先把日志写入磁盘再应答。`,
};

function formatSafetyViolation(
  {
    property,
    nodes,
    term,
    index,
    entry,
    otherEntry,
    step,
    earlierStep,
    earlierLog,
  }: TraceViolation,
  formatPlace: FormatTraceLocation,
) {
  const [a = '', b = a, c = b] = nodes;
  const since =
    earlierStep === null || earlierStep === step ? '' : `（${formatPlace(earlierStep)}）`;
  switch (property) {
    case 'election-safety':
      return `选举安全性：${a}${since}和 ${b} 都是任期 ${term} 的领导者。`;
    case 'leader-append-only':
      return `领导者只追加：${a} 是任期 ${term} 的领导者，却改动了自己日志中索引 ${index} 处的条目。`;
    case 'log-matching':
      if (earlierLog !== undefined)
        return `日志匹配：${b} 的日志与 ${a} 先前的日志在索引 ${index} 都有任期 ${term} 的条目，但该处或此前的条目并不相同。`;
      return `日志匹配：两份日志在索引 ${index} 都有任期 ${term} 的条目，但该处或此前的条目并不相同（${list([...new Set([a, b])])}）。`;
    case 'leader-completeness':
      return `领导者完整性：${b} 是领导者，却缺少条目 ${index}（${formatEntry(entry)}），而 ${a} 已提交过该条目${since}。`;
    case 'state-machine-safety':
      return `状态机安全性：在索引 ${index}，${b} 提交的是${formatEntry(otherEntry)}，${a} 提交的是${formatEntry(entry)}${since}。`;
    case 'one-vote':
      return `每个任期一票：${a} 在任期 ${term} 既投给了 ${b}${since}，又投给了 ${c}。`;
  }
}

const UNJUDGED: Readonly<Record<UncheckedAspect, string>> = {
  everything: '服务器做了什么',
  receivers: '对请求的应答',
  logs: '日志（§5.3、§5.4.1）',
  votes: '投票是否保留',
  commitment: '提交了什么',
  answers: '候选人和领导者如何处理应答',
  requests: '发送了什么',
  matches: 'matchIndex 的值',
  disks: '宕机后保留了什么',
  timers: '选举计时器',
};

export const zhTraceFindings: TraceFindingWords = {
  findings,
  unnumberedRules: { 'persistent-state': '持久状态', 'rpc-results': 'RPC 的返回值' },
  rule: (rule, sections) => `${rule}，${sections.replaceAll(', ', '、').replace('Figure', '图')}`,
  cited: (sentence, rule) => `${sentence}（${rule}）`,
  place({ line, item }, file) {
    const at = item === undefined ? `第 ${line} 行` : `第 ${line} 行的第 ${item} 个对象`;
    return file === null ? at : `${file} ${at}`;
  },
  at: (place) => `${place}：`,
  heading: {
    promise: '破坏安全性：',
    time: '只浪费时间：',
    remark: '允许，但不寻常：',
  },
  again: (places, more) =>
    `同样的问题：${places.join('、')}${more === 0 ? '' : `，以及另外 ${more} 处`}。`,
  matchingBugs: (names) => `以下已知的 bug 会造成同样的结果：${names.join('；或者：')}。`,
  consequences: '造成的后果：',
  violation: formatSafetyViolation,
  nothing: (steps) =>
    `${steps.toLocaleString('en')} 步中没有发现违反图 2 的地方，但换一次运行仍可能暴露错误。`,
  onlyLeaders: '没有哪个任期有两个领导者。这个日志文件无法用于其他检查。',
  undecided:
    '无法下结论：没有确定的错误，但未能检查的部分可能隐藏着两个领导者，或者丢失的已提交条目。',
  tooLittleDetail: (steps) =>
    `共有 ${steps.toLocaleString('en')} 行，但信息不足，无法对照图 2 检查。`,
  gap: (of, record, sources) =>
    `未检查：${UNJUDGED[of]}。${sources.includes('own') ? `要检查这一项，请记录 ${list(record)}。` : '这类日志不包含相关信息。'}`,
  torn: (lines, first) =>
    `已跳过 ${lines} 个没有写完的末行。第一处：${first}。服务器被终止时，这是正常的。`,
  ignoredFiles: (names) =>
    `只读取运行记录，已跳过：${names.slice(0, 5).join('、')}${names.length > 5 ? ` 等 ${names.length} 项` : ''}。`,
  lockedFolder: (name) => `未检查：文件夹 ${name}，因为没有读取权限。`,
  unused: (lines, first) =>
    `未检查：${lines.toLocaleString('en')} 行与 Raft 有关但无法使用的日志。第一处：${first}。`,
  withoutAuthor: (lines, first) =>
    `其中 ${lines.toLocaleString('en')} 行无法确定是哪台服务器写的。第一处：${first}。请为每台服务器各用一个文件。`,
  unchecked: {
    cluster: (places, first) =>
      `服务器在 ${places} 处重新开始运行。第一处：${first}。从记录中看不出那里是一个新集群，还是服务器丢失了状态。`,
    life: (steps, first) =>
      `有 ${steps} 步无法确定来自哪个集群，或者来自服务器的哪一次启动。第一处：${first}。重启之前的服务器，或者另一个测试的服务器，当时可能仍在运行。请用最新的记录器重新记录，标明每个测试的集群，并记录 start 和 stop。如果使用自己的记录器，请在每一行写上该服务器启动时的 boot 和 cluster。`,
    damage: (lines, first) =>
      `未检查：${lines} 行已损坏的记录。第一处：${first}。请修复文件，或者重新记录。`,
    gap: (gaps, first) =>
      `未检查：${gaps} 段缺失的步骤。第一段在此之前：${first}。服务器可能在其间当选过，或者丢失过条目。`,
    server: (servers, first) =>
      `未检查：${servers} 台服务器。第一处：${first}。有消息来自没有记录任何步骤的服务器。请加入所有服务器的记录。`,
    state: (servers, first) =>
      `未检查：${servers} 个步骤之后的状态。第一处：${first}。服务器的角色、任期或条目始终未知。请记录它启动时的完整状态，以及快照结束的位置。`,
    commit: (_, first) =>
      `未检查：已提交的条目是否保留。第一个条目的位置：${first}。这项检查同时需要 log 和 commitIndex。`,
    stopped: (steps, first) =>
      `有 ${steps} 步显示服务器在停止之后当选或提交。第一处：${first}。如果它重启过，请记录 start。如果它只是在处理迟到的应答，请像最新的记录器那样，在每一行写上 boot。`,
    unused: (lines, first) =>
      `未检查：${lines} 行日志。第一处：${first}。它似乎表示有服务器当选，但读不出是哪台服务器或哪个任期。`,
    leader: (steps, first) =>
      `未检查：${steps} 次当选。第一处：${first}。日志没有给出任期，所以同一任期可能还有另一个领导者。`,
    restart: (steps, first) =>
      `未检查：${steps} 次重启。第一处：${first}。服务器重启后任期变低，但 etcd 先打印任期再写入磁盘，而没有哪一行能证明它已写入。其他服务器的日志也许能证明。`,
    vote: (steps, first) =>
      `未检查：${steps} 次投票。第一处：${first}。服务器在一个任期内投了两次票，但它可能在保存并发出第一票之前就宕机了。第一个候选人的日志也许能表明那一票是否送达。`,
  },
  skipped: (lines, first) =>
    `未检查：服务器停止之后才记录的 ${lines.toLocaleString('en')} 步。第一处：${first}。`,
  splits: (places) => `新集群从以下位置开始：${places.join('、')}。各集群分别检查。`,
  excerpt: '未检查：每一步是否由上一步得出，因为服务器的日志文件可能缺少一些行。',
  overwritten: '如果有多个进程写入这个文件，它们可能覆盖了彼此的内容。请让每个进程写入各自的文件。',
  suggestSplit: '如果是新集群，请加上 --split；如果是同一个集群，请加上 --no-split。',
  suggestNoDisk: '如果你的服务器本来就不使用磁盘，请加上 --no-disk。',
  noDisk: '未检查：宕机后保留了什么，以及服务器丢失状态之后的安全性。没有磁盘，Raft 无法保证这些。',
};
