import type { JsonSyntaxErrorKind } from '../../core/history/validation-problem.js';
import type { LessonProblemKind } from '../../teaching/scenarios/validate-lesson.js';
import type { FileProblemWords } from '../en/file-problems.js';
import { zhExpressionErrors } from './expression-errors.js';

const jsonErrors: Readonly<Record<JsonSyntaxErrorKind, string>> = {
  'extra-comma': '多了一个逗号，请删掉。',
  'missing-comma': '这个位置之前少了一个逗号。',
  quotes: '这里的引号应为英文直引号 "。',
  'full-width': '这是全角符号，请改用英文输入法输入。',
  space: '这是特殊的空格，请换成普通空格。',
  comment: '这个文件里不能有注释，请删掉。',
  fence: '这是 Markdown 的代码块标记，请删掉以 ``` 开头的行。',
  unfinished: '文件提前结束，有括号或引号没有闭合。',
};

const lessonProblems: Readonly<Record<LessonProblemKind, string>> = {
  'nothing-to-do': '在这段运行过程中，学生没有可执行的操作。',
  'never-there': '这一步的结束条件始终没有满足。',
  'half-a-question': '问题和选项必须同时填写。',
  'one-answer': '一个问题至少要有两个选项。',
  'same-answers': '有两个选项的文字相同。',
  'not-one-right': '必须有且只有一个正确选项。',
  'same-id': '各问题的 "id" 不能重复，同一问题各选项的 "id" 也不能重复。',
  'other-action': '按钮上写的操作与实际执行的不一致。',
  'more-actions': '除了按钮对应的操作，这一步还会执行其他操作。',
  'nothing-to-score': '"scored" 在这里不起作用，因为只有选择题才能计分。',
  'no-next-step': '"nextLabel" 在这里不起作用，因为后面没有步骤，也没有结束页。',
  'only-says': '每一步都要有一个问题，或者一个要做的操作。',
  'not-in-all-languages': '有些文字缺少某种语言的版本。',
};

export const zhFileProblems: FileProblemWords = {
  title: '未能打开',
  dismiss: '知道了',
  opening: (percent) => `运行记录较长，正在打开：${percent}%`,
  stop: '停止',
  'not-a-run': '这不是 Raftarium 的运行记录。',
  'not-a-class':
    '有一个文件的内容不是一堂课，可能只是一次运行。请在“场景”中单独打开那个文件。要把运行加入备课，再选择“分享”和“加入备课”。',
  'empty-class': '这个链接或文件中没有可演示的内容。请向作者索取这堂课的文件。',
  cutClass: (items) =>
    `这个链接的末尾缺失了，${items === 0 ? '其中没有一项是完整的' : `只打开了这堂课的前 ${items} 项`}。请索取完整的链接，或这堂课的文件。`,
  noVersion: (current) => `文件缺少有效的版本号。请在开头加上字段 "raftarium": ${current}。`,
  'quoted-version': '"raftarium" 后面的版本号必须是数字，请去掉它两边的引号。',
  damaged: '无法读取：内容已损坏，或者不完整。',
  noJson: (line, column, error) =>
    `第 ${line} 行第 ${column} 列：${
      error === undefined ? '这里不符合 JSON 语法。' : jsonErrors[error]
    }`,
  garbled: (line, column) =>
    `第 ${line} 行第 ${column} 列：这个字符无法识别。请把文件另存为 UTF-8，再重新打开。`,
  doubleTitle: (ofItem, ofRun) =>
    `文件中有一项带有两个标题：列表里是“${ofItem}”，运行记录里是“${ofRun}”。两个都已保留。`,
  newer: (version) =>
    `这份记录由较新版本的 Raftarium 保存（格式版本 ${version}），请用新版本打开。`,
  tooLarge: (max) => `内容过大，超过了 ${max} 的上限，无法打开。`,
  tooLong: (events, max) => `这次运行有 ${events} 个事件，超过了 ${max} 个的上限，无法打开。`,
  tooFar: (max) => `无法跳转到这一时刻：此前的事件数超过了 ${max} 个的上限。`,
  noTrace: (file, why) => `${file}：${why}`,
  unreadable: {
    empty: '这个文件是空的。',
    unknown:
      '无法识别这个文件：它不是本页保存的运行记录，也不是本页支持的其他记录格式。记录方法见“打开你自己的运行记录”旁边的指南。',
    unidentified:
      '这个文件提到了 Raft，但看不出是哪个程序写的，所以没有检查。如果它来自 etcd 或 hashicorp/raft，请保留完整的行。如果是你自己的 Raft，记录方法见“打开你自己的运行记录”旁边的指南。',
    packed: '这个 gzip 文件已损坏，无法解压。',
    damaged: '这看起来是 Raft 的记录，但没有一行能读取。',
    unanswered:
      '这份记录中的应答全是空的：要么程序还没处理请求就写了记录，要么处理函数没有填写应答。',
    crowded:
      '这份记录中的服务器超过了 300 台的上限。请检查同一台服务器在每一行中的“node”和“peer”是否一致。',
  },
  tooManyServers: ({ count, most, wrong, line, isUndecided }) =>
    `这次运行有 ${count} 台服务器，超过了页面能显示的 ${most} 台。${
      isUndecided
        ? '检查没有得出结论，Raftarium 的 judge 命令会说明原因。'
        : line === null
          ? '不过检查已完成：没有与图 2 矛盾的地方。'
          : `不过检查已完成：有 ${wrong} 步不对。请从第 ${line} 行看起，Raftarium 的 judge 命令会说明原因。`
    }`,
  notKept: (files) => `${files}：刷新页面后，之前打开的内容未能保留。请重新打开。`,
  noRoom: '浏览器无法保存，刷新页面会丢失你的内容。如需保留运行，请在“分享”中保存为文件。',
  madeRoom: '浏览器的存储空间已满。你的内容已保存，但最早删除的课无法再恢复。',
  outgrown: '这次运行太长，刷新页面会丢失最近的改动。即使存成文件，也无法再打开。',
  earlierVersion: '你的运行太长，无法完整保留，页面已回到最后一次成功保存的版本。',
  setAside: {
    notice: (count) =>
      count === 1
        ? '有一次已保存的运行未能打开。关闭这个标签页之前，它会一直保留。'
        : `有 ${count} 次已保存的运行未能打开，可以逐个处理。关闭这个标签页之前，它们会一直保留。`,
    open: '重新打开',
    save: '保存为文件',
    delete: '删除',
    later: '以后再说',
  },
  notFetched: (address) =>
    `无法从 ${address} 读取内容：也许文件不存在，也许该网站不允许其他页面读取。若是后者，请下载文件，再在这里打开。`,
  wrong: (path, needed) => `${path}：这里应为${needed}。`,
  didYouMean: (sentence, nearest) => `${sentence.slice(0, -1)}，是否应为 "${nearest}"？`,
  faults: lessonProblems,
  faultAt: (run, step, fault) =>
    `${run === null ? '' : `第 ${run} 段运行，`}第 ${step} 步：${fault}`,
  ignored: (names) => `Raftarium 不认识以下字段，已忽略：${names.join('、')}。`,
  ignoredName: (path, nearest) => (nearest === null ? path : `${path}（是否应为 "${nearest}"？）`),
  cannotLead: (path, cause) => `${path}：这台服务器不能作为初始领导者。${cause}`,
  leaderProblems: {
    'unknown-server': '集群中没有这个名称的服务器。请填写 "S1" 这样的名称。',
    'not-a-voter': '它不在 "members" 中。',
    'only-voter': '只有它有投票权。删除 "leader" 后，它会自行当选。',
    'term-zero': '它处于任期 0，而任期 0 没有领导者。请在 "disks" 中设置它的 "currentTerm"。',
    'no-own-vote': '它没有投票给自己。请在 "disks" 中设置它的 "votedFor"。',
    'lacks-own-entry': '另一台服务器存有它当前任期的条目，而它的日志中没有该条目。',
    'too-few-votes':
      '它在当前任期的得票没有过半数。请在 "disks" 中设置投票者的 "currentTerm" 和 "votedFor"。',
    'behind-voters': '它需要某台服务器的选票，但那台服务器的日志比它的新。',
  },
  andMore: (count) => `另有 ${count} 项`,
  differs: (time, events, saved) =>
    `这次运行的过程与保存的记录不完全相同（到 ${time} 毫秒为止的事件数：现在 ${events}，保存时 ${saved}）。`,
  disks: {
    impossible: '正确的 Raft 不会产生这样的磁盘内容，因此 Raft 的保证不适用于这次运行。',
    fallingTerm: (path, node, index, term) =>
      `${path}：${node} 的日志在索引 ${index} 处降到了任期 ${term}，但日志中的任期不会减小。`,
    currentTermTooLow: (path, node, currentTerm, term) =>
      `${path}：${node} 处于任期 ${currentTerm}，却有任期 ${term} 的条目。`,
    termWithoutMajority: (path, node, term) =>
      `${path}：${node} 有任期 ${term} 的条目，但达到该任期的服务器不过半，选不出该任期的领导者。`,
    logsDiffer: (path, first, second, index, term) =>
      `${path}：${first} 和 ${second} 的日志在索引 ${index} 处不同，因此从这里起不可能都有任期 ${term} 的条目。`,
    committedWithoutMajority: (path, node, index) =>
      `${path}：${node} 的条目 ${index} 标为已提交，但存有它的服务器不过半。`,
    more: (count) => `磁盘内容另有 ${count} 处问题。`,
  },
  line: (path, column, error) => `${path}，第 ${column} 个字符：${error}`,
  expressionError: zhExpressionErrors,
  unknown: (path, nearest) =>
    `${path}：无法识别这个名称${nearest === null ? '。' : `，是否应为 "${nearest}"？`}`,
  outOfRange: (path, min, max) => `${path}：这里应为 ${min} 到 ${max} 之间的数。`,
  tooMany: {
    items: (path, count, max) => `${path}：共有 ${count} 项，超过了 ${max} 项的上限。`,
    actions: (path, count, max) => `${path}：总共有 ${count} 个操作，超过了 ${max} 个的上限。`,
    characters: (path, count, max) => `${path}：共有 ${count} 个字符，超过了 ${max} 个的上限。`,
  },
  expected: {
    object: '一个对象 { … }',
    list: '一个列表 [ … ]',
    pair: '一对数，例如 [150, 300]',
    text: '一段带引号的文本',
    command: '一条命令，例如 "SET x = 5"',
    number: '一个数',
    'whole-number': '一个整数',
    nothing: ' null，或者不写',
    preset: ' "figure-2" 或 "memory-only"',
    'way-to-read': ' "log"、"index"、"lease" 或 "local"',
    capability: '一项扩展的名称，例如 "pre-vote"',
    compatible: ' "joint-consensus" 或 "single-server"，两者只能选一个',
    members: '本集群服务器的列表，服务器不能重复，例如 ["S1", "S2"]',
    client: '客户端的名称，例如 "C1"',
    action: '一种操作，例如 "request" 或 "kill"',
    branch: '至少一个分支',
    node: '本集群的一台服务器，例如 "S1"',
    flag: ' true 或 false',
    mistake: '已知 bug 的名称，例如 "one-timer"',
    agreement: '已提交的条目数；这些条目须与其他服务器磁盘上的一致',
    'node-or-leader': ' "leader" 或本集群的一台服务器，例如 "S1"',
    scenario: '一个场景的名称，例如 "figure-8"',
    when: ' "at"、"by"、"never"、"next": true 中的一个，而且只能有一个',
    claim: '一项预期（只能有一项），例如 "leader" 或 "committed"',
    leader: ' null，或 "any"，或本集群的一台服务器，例如 "S1"',
    role: ' "leader"、"candidate"、"follower" 或 "down"',
    property: '一条性质（例如 "election-safety"）或 "any"',
    amount: '一个整数，或一对整数，例如 [1, 3]，小的在前',
    nodes: '服务器列表，例如 ["S1", "S2"]，或者服务器的个数',
    diagram: ' "cluster" 或 "logs"',
    'stop-explanation': ' "step"、"event" 或 "result"',
    'entry-detail': ' "terms" 或 "commands"',
    'picture-view': '"cluster"、"values"、"roles"、"replication"、"space-time" 或 "text"',
    'picture-mark':
      ' "nextIndex"、"matchIndex"、"commitIndex"、"votes"、"countdowns"、"check"、"majorities" 或 "crown"',
    'page-part': '页面某一部分的名称，例如 "log"',
    'class-item': '"run"、"logs"、"lesson"、"scenario" 和 "comparison" 中的恰好一个',
    lesson: '课程的名称，例如 "leader"',
    logs: '链接中 #logs= 之后的文字，例如 "1,1,2/1,1/1"',
    goal: '至少一个目标，例如 { "next": true, "role": "leader", "on": 2 }',
  },
  settings: {
    heartbeatInterval: (min, max) => ` ${min} 到 ${max} 毫秒之间的整数`,
    electionTimeout: (min, max) => `两个整数，都在 ${min} 到 ${max} 毫秒之间，小的在前`,
    latency: (min, max) => `两个整数，都在 ${min} 到 ${max} 毫秒之间，小的在前`,
    snapshotAfter: (min, max) => ` ${min} 到 ${max} 之间的条目数`,
    entriesPerRequest: (min, max) => ` ${min} 到 ${max} 之间的整数`,
    loss: (min, max) => ` ${min} 到 ${max} 之间的比例`,
  },
};
