import { formatMs } from '../format-ms.js';
import type { Words } from '../en/words.js';
import { formatDurationRange } from '../short-command-formats.js';
import { zhHeadlines } from './headlines.js';
import { zhMessageLabels } from './message-labels.js';
import { zhVerdicts } from './verdicts.js';
import { zhBugNames } from './bug-names.js';
import { zhGreeting } from './greeting.js';
import { zhCommandLabels, zhRunEditLabels } from './command-labels.js';

const nameSources = (sections: string) =>
  sections.replace(/^§/, 'Raft 论文 §').replaceAll('D§', 'Raft 博士论文 §').replaceAll(', ', '、');

/** The Chinese texts of the first screen. The paper's field names are not translated. */
export const zh: Words = {
  language: 'zh',
  title: 'Raftarium：在浏览器里看 Raft 运行',
  facts: zhHeadlines,
  verdicts: zhVerdicts,
  bugNames: zhBugNames,
  commandLabels: zhCommandLabels,
  runEditLabels: zhRunEditLabels,

  preset: {
    'memory-only': '最小实现，仅内存',
    unsafe: '不安全',
  },
  roles: {
    leader: '领导者',
    candidate: '候选人',
    preCandidate: '预候选人',
    follower: '跟随者',
    down: '已宕机',
    unreachable: '无法连接',
  },
  term: (n) => `任期 ${n}`,
  sections: nameSources,
  cited: (rule, list) => `${rule}，${nameSources(list)}`,
  newCluster: '新集群',

  missing: {
    part: '页面的这一部分未能加载。这次运行不受影响。',
    away: '无法连接到本页所在的网站。这次运行不受影响。',
    again: '重试',
  },

  top: {
    exit: '退出',
    home: 'Raftarium：回到自由探索',
    embedHome: 'Raftarium：回到最初的内容',
    appearance: '语言与外观',
    bugCount: (count) => `${count} 个错误`,
    edited: (count) => `改动了 ${count} 行`,
    loss: (percent) => `消息丢失 ${percent}%`,
    randomFaults: '随机故障',
    skip: '跳到播放控制',
    nodes: (count) => `${count} 台服务器`,
    language: '语言',
    themes: { title: '颜色', light: '浅色', dark: '深色' },
    text: { title: '文字大小', smaller: '缩小文字', larger: '放大文字' },
    present: '演示模式',
    myClass: '备课',
    presentWord: '演示',
    presenterWindow: '教师窗口',
    menu: '菜单',
    wholePage: '完整页面',
  },

  modes: {
    partition: '网络分区',
    'by-hand': '手动模式',
    members: '变更成员',
    quiz: '小测验',
    counterexample: '反例',
    demonstration: '演示过程',
    predict: '预测',
    viewpoint: (id) => `${id} 知道什么`,
    comparison: '开关对比',
    detour: '正在尝试',
    live: '真实服务器',
    scenario: '场景',
    challenge: '挑战',
    lesson: '课程',
    numberedLesson: (number) => `第 ${number} 课`,
    recording: '运行记录',
    simulated: (ms) => `${ms} 毫秒起为模拟`,
  },

  client: {
    sendTo: (id) => `发给 ${id}`,
    command: '客户端请求',
    server: '接收请求的服务器',
    send: '发送',
    errors: {
      empty: '请输入请求：SET x = 5、GET x 或 DEL x。',
      'too-long': '超过了 40 个字符的上限。示例：SET x = 5、GET x 或 DEL x。',
      'unknown-verb': '请以 SET、GET、ADD 或 DEL 开头，例如 SET x = 5。',
      'no-key': '缺少键。示例：SET x = 5、GET x 或 DEL x。',
      'no-value': '缺少值：请写成 SET x = 5。',
      'no-number': 'ADD 需要一个整数，例如 ADD x 1。',
      extra: '格式如 SET x = 5：只能有一个键和一个值，键和值本身不能含空格。',
    },
    down: (id) => `${id} 已宕机，无法接收请求。`,
  },

  stage: {
    label: '集群',
    nodes: '服务器',
    messages: '在途消息',
    noMessages: '没有在途消息。',
    electionIn: '选举倒计时',
    heartbeatIn: '心跳倒计时',
    panicked: '自身代码出错',
    nothingKept: '磁盘上什么都没有',
    lastSeen: '最后一次看到的状态',
    leadsByReport: '据其他服务器所知',
    unknownRole: '角色未知',
    unlogged: '没有记录',
    unloggedOutcome: '没有当选记录',
    neverSeen: '从未连上',
    nobody: '无',
    events: {
      'heartbeat-sent': '该发心跳了',
      ring: '计时器到期',
      crown: '退位',
      restarted: '已重启',
      frozen: '已冻结',
      thawed: '已解冻',
      wiped: '磁盘已清空',
      panicked: '代码出错',
    },
    tally: {
      votes: (count, of) => `${count}/${of} 票`,
      counted: (count, of) => `自计 ${count}/${of} 票`,
      preVotes: (count, of) => `预投票 ${count}/${of} 票`,
      ofOld: (count) => `旧成员 ${count}`,
      ofNew: (count) => `新成员 ${count}`,
      needs: (needed) => `需 ${needed.join(' 票和 ')} 票`,
      of: (id, tally) => `${id} 已得 ${tally}`,
      elected: '当选',
      split: '选票分裂',
      open: (counts, needs) => `${counts.join('，')}，${needs}`,
      decided: (counts, result) => `${counts.join('，')}：${result}`,
    },
    side: {
      servers: (count, of) => `${count}/${of} 台`,
      voters: (count, of) => `${count}/${of} 投票成员`,
      connected: (count) => `${count}能通信：`,
      majority: '已过半数',
      noMajority: '未过半数',
      inWords: (ids, count, verdict) => `${ids.join('、')} 所在的一侧。${count}${verdict}`,
    },
    majorityOf: (leader) => `${leader} 的多数派`,
    countedBy: (leader) => `${leader} 计入的票`,
    asVotes: (votes) => `算成了 ${votes} 票`,
    clockAt: (rate) => `时钟 ${rate}`,
    linkQuality: (texts) => texts.join('，'),
    linkLoss: (percent) => `丢包 ${percent}%`,
    countedTwice: '被计了两次',
    groupInWords: (title, ids) => `${title}：${ids.join('、')}`,
    groups: '服务器的分组',
    frozen: '已冻结',
    nodeLabel: (id, role, term, timer) =>
      `${id}，${role}${term === null ? '' : `，任期 ${term}`}${timer === '' ? '' : `，${timer}`}`,
    electionLeft: (ms) => `选举计时器剩余 ${ms} 毫秒`,
    heartbeatLeft: (ms) => `心跳计时器剩余 ${ms} 毫秒`,
    leaseLeft: (ms) => `租约剩余 ${ms} 毫秒`,
    noLease: '没有租约',
    clients: '客户端',
  },

  view: {
    title: '运行的视图',
    names: { cluster: '集群', 'space-time': '时空图' },
  },

  logView: { title: '日志或数据', names: { logs: '日志', values: '数据' } },

  greeting: {
    story: zhGreeting,
    pressPlay: '请点击播放。',
    newToRaft: '第一次接触 Raft？',
    startLesson: '开始第 1 课',
  },

  counterexample: {
    ofBug: (name) => `这次运行演示错误“${name}”`,
    ofEdits: () => '这次运行演示修改规则后会出什么问题',
    editsSay: (rules) => `每台服务器都遵循${rules.map((rule) => `“${rule}”`).join('、')}。`,
    howToGoOn: '请点击播放观看，也可以单步查看。',
  },

  duration: (ms) => (ms < 1000 ? `${Math.round(ms)} 毫秒` : `${(ms / 1000).toFixed(1)} 秒`),

  headline: {
    quiet: {
      skipped: (duration) => `跳过了 ${duration}，其间没有新情况`,
      heartbeats: (leaders) => `${leaders} 一直在发送心跳。`,
      elections: (candidates, count) => `${candidates} 又发起了 ${count} 次选举，但没有当选。`,
      preVotes: (nodes) => `${nodes} 一直在请求预投票。`,
      unlogged: (duration) => `跳过了 ${duration}，其间没有记录任何步骤`,
      atRest: '在你操作之前，集群不会再有变化。',
    },
    stopNotes: {
      rules: {
        'election-started': '候选人先投票给自己，再请求其他服务器投票。',
        'vote-granted': '每台服务器每个任期只有一票，而且只投给日志至少和自己一样新的候选人。',
        'append-accepted': '只有新条目之前的日志与领导者一致，跟随者才会接受这些条目。',
        'commit-learned': '领导者的消息会说明日志已提交到哪里。',
        election: '服务器必须发起选举并得到过半数的票，才能成为领导者。',
        write: '多数派存储条目之后，领导者才能提交它。',
        repair: '领导者会不断重发，直到每个跟随者都存有它的全部条目。',
      },
      requests: (commands) => `这些请求是 ${commands}。`,
      timeouts: (node, from, to) =>
        to - from === 1
          ? `${node} 选举超时，在任期 ${to} 发起了选举。`
          : `${node} 连续 ${to - from} 次选举超时，任期从 ${from} 升到了 ${to}。`,
      voters: (leader, servers, isMajority) =>
        isMajority
          ? `${leader} 计入 ${servers} 的票后，票数就过半了。`
          : `${leader} 计入了 ${servers} 的票。`,
      copies: (index, servers, isMajority) =>
        isMajority
          ? `${servers} 已确认存有条目 ${index}，构成多数派。`
          : `领导者认为 ${servers} 存有条目 ${index}。`,
      uncommitted: (leader, index) => `${leader} 尚未提交条目 ${index}。`,
    },
    rivals: (able, count) =>
      `${count} 个领导者${able === null ? '都无法' : `中只有 ${able} 能`}提交新的写入。`,
    waitsForEntries: (node, leader) => `${node} 先等待 ${leader} 的条目，再接任`,
    logTooOld: (node) => `${node} 的日志不够新，无法当选。`,
    label: '正在发生的事',
    at: (ms, sentences) => `${ms} 毫秒：${sentences.join('。')}`,
    broken: (what, why) => `${what}。${why}`,
    several: (title, others) => `${title}，${others.join('、')} 也一样`,
    changes: (node, clauses) => `${node} ${clauses.join('，').replace(/，(?=[^，]*$)/, '，并')}`,
    verdict: (parts) => `（${parts.join('；')}）`,
    ask: '为什么？',
    stillInFlight: (node) => `${node} 已经发出的条目仍在途中。`,
    start: '开头',
    atTime: (ms) => `第 ${ms} 毫秒`,
    watchFromStart: '从头观看',
    dropFrom: (node) => `丢弃 ${node} 的消息`,
  },

  messageLabels: zhMessageLabels,
  messages: {
    dropAll: '全部丢弃',
    lost: '途中丢失',
    refused: '连接被拒绝',
    reset: '连接被重置',
    noReply: '没有应答',
    withRoute: (from, to, label) => `${from}→${to}：${label}`,
    vote: (term, index, lastTerm) =>
      index === 0
        ? `任期 ${term} · 日志为空`
        : `任期 ${term} · 最后一个条目：索引 ${index}，任期 ${lastTerm}`,
    reply: (term) => `应答 · 任期 ${term}`,
    heartbeat: (term) => `心跳 · 任期 ${term}`,
    entries: (what, prev) => `${what} 放在索引 ${prev + 1}`,
    matches: (index) => `已匹配到索引 ${index}`,
    noMatch: (index) => `索引 ${index} 不匹配`,
    staleTerm: (term) => `任期 ${term} 更高`,
    forwarded: (command) => `客户端：${command}`,
    transfer: (term) => `接任 · 任期 ${term}`,
    snapshot: (index) => `到索引 ${index} 为止的快照`,
  },

  log: {
    title: '各服务器的日志',
    committed: '知道已提交',
    stored: '已存储',
    term: '任期',
    voted: '投给',
    name: '日志',
    index: '索引',
    value: '值',
    noValue: '无',
    onDiskExcept: '在磁盘上，除非标为',
    memoryOnly: '只在内存中',
    behind: (entries) => `落后 ${entries} 条`,
    folded: (count) => `${count} 个条目`,
    foldedShort: (count) => `${count} 条`,
    fold: (from, to) => `条目 ${from} 到 ${to}，已折叠：展开`,
    commit: '提交',
    match: '匹配位置',
    next: '发送起点',
    markOf: (mark, id) => `${id} 的${mark}`,
    empty: '还没有条目。',
    noEntry: '无',
    deleted: '已删除',
    contentsUnknown: '文件中没有日志内容。',
    cutOff: '被隔离',
    row: (id, role, entries, isCutOff) =>
      `${id}，${role}${isCutOff ? '，被隔离' : ''}：${entries === 0 ? '没有条目' : `${entries} 个条目`}`,
    committedUpTo: (index) => (index === 0 ? '还不知道有条目已提交' : `已提交到索引 ${index}`),
    cellOf: (node, cell) => `${node}，${cell}`,
    cell: (index, command, term, state) => `索引 ${index}：${command}，任期 ${term}，${state}`,
    states: {
      committed: '知道已提交',
      stored: '已存储',
      kept: '在磁盘上',
      seen: '最后一次看到的状态',
    },
  },

  safety: {
    title: '安全性质',
    hold: '安全性质都成立',
    staleRead: '读到了旧值',
    impossibleDisks: '初始磁盘内容不可能出现',
    broken: (properties) =>
      properties.length === 1
        ? `已违反：${properties.join()}`
        : `已违反 ${properties.length} 条安全规则`,
    properties: {
      'election-safety': '选举安全性',
      'leader-append-only': '领导者只追加',
      'log-matching': '日志匹配',
      'leader-completeness': '领导者完整性',
      'state-machine-safety': '状态机安全性',
      'fresh-reads': '线性一致读',
      'exactly-once': '只执行一次',
    },
    violatedAt: (name) => `${name}被违反`,
    at: (ms) => `${ms} ms`,
  },

  playback: {
    stopped: '已停止',
    title: '播放控制',
    play: '播放',
    pause: '暂停',
    back: '后退一步',
    step: '前进一步',
    speed: '速度',
    start: '回到开头',
    speedName(speed) {
      if (speed === 1) return '真实速度';
      return speed < 1 ? `放慢 ${Math.round(1 / speed)} 倍` : `${speed} 倍速`;
    },
    slower: '慢',
    faster: '快',
    skipQuiet: '跳过空闲时段',
    everyEvent: '单步时不跳过心跳',
    time: '模拟时间',
    recordedTime: '首次连上服务器后经过的时间',
    stops: '时间线上的停靠点',
    stop: (n, name, ms) => `第 ${n} 站：${name}，${ms} 毫秒`,
    timeline: '到目前为止的运行',
    undo: '撤销',
    redo: '重做',
    withAction: (button, action) => `${button}：${action}`,
    wholeRun: '整个运行',
    markers: {
      start: '开始',
      end: '结束',
      sent: (request) => `发送 ${request}`,
      requests: (n) => `${n} 个请求`,
      committed: (request) => `提交 ${request}`,
      entriesCommitted: (first, last) =>
        first === last ? `提交条目 ${last}` : `提交 ${last - first + 1} 个条目`,
      catchUp: (id) => `${id} 追上进度`,
      election: (id) => `${id} 请求投票`,
      elections: (n) => `${n} 次选举`,
      elected: (id) => `${id} 当选`,
      crash: (id) => `${id} 宕机`,
      unreachable: (id) => `${id} 连不上`,
      restart: (id) => `${id} 重启`,
      snapshot: '快照',
      partition: '分区',
      cut: '链路切断',
      heal: '网络恢复',
    },
    timelineLabel: (ms, term, leader) =>
      `已运行 ${ms} 毫秒，任期 ${term}，${leader === '' ? '没有领导者' : `领导者 ${leader}`}`,
    leads: (term, leader) => `任期 ${term} · 领导者 ${leader}`,
    election: (term) => `任期 ${term} · 选举中`,
    noLeader: '没有领导者',
    hidden: '标签页在后台时，这次运行暂停了。',
  },

  share: {
    title: '分享',
  },

  branches: {
    title: '分支',
    count: (n) => `${n} 个分支`,
    first: '最初的运行',
    number: (n) => `分支 ${n}`,
  },

  tabs: {
    story: '经过',
    inspect: '查看',
    rules: '规则',
    title: '详情',
    show: '显示详情',
    hide: '收起',
    predict: '预测',
    votes: '投票',
  },

  invalidMs: (min, max) => `请输入 ${formatMs(min)} 到 ${formatMs(max)} 之间的整数，单位是毫秒。`,

  actions: {
    title: '操作',
    more: '更多',
    names: {
      crashLeader: '让领导者宕机',
      restart: '重启',
      partition: '网络分区',
      heal: '恢复',
      addServer: '添加服务器',
      meet: '让所有服务器同时超时',
      spread: '让服务器依次超时',
      byHand: '手动选择每个事件',
      crash: '宕机',
      timeOut: '超时',
      heartbeat: '发送心跳',
      askAgain: '再次请求投票',
      cutOff: '隔离',
      freeze: '冻结',
      thaw: '解冻',
      wipe: '清空磁盘',
      makeLeader: '设为领导者',
      remove: '移除',
      cut: '切断',
      deliver: '立即送达',
      drop: '丢弃',
      delay: '延迟',
      duplicate: '重复发送',
    },
    restart: (id) => `重启 ${id}`,
    reasons: {
      noLeader: '现在没有领导者。',
      nobodyDown: '没有服务器宕机。',
      noCuts: '没有被切断的链路。',
      noLinks: '只有一台服务器，没有链路。',
      full: '页面无法显示更多服务器。',
      noTimers: '没有正在运行的选举计时器。',
      notRunning: '这台服务器没有在运行。',
      isLeader: '这台服务器已经是领导者。',
      notVoter: '只有投票成员才能成为领导者。',
      transferring: '领导者已经在转移领导权。',
      notMember: '这台服务器不是集群的成员。',
      lastMember: '集群至少需要一台服务器。',
      lost: '这条消息已经丢失。',
      onlySimulated: '这个操作只能在模拟中进行。',
      noRestart: '网页不能启动进程，请在终端里重启这台服务器。',
      noFaults: '服务器启动时没有加 --allow-faults。',
    },
  },

  settings: {
    range: formatDurationRange,
  },

  draft: { discard: '丢弃草稿', useRun: '丢弃草稿，改用本次运行', restore: '恢复草稿' },
  sheets: {
    'break-it': '改坏它',
    challenges: '挑战',
    connect: '连接运行中的服务器',
    logs: '分析任意日志',
    setup: '设置',
    help: '帮助',
    scenarios: '场景',
    lessons: '课程',
    make: '编写或修改课程',
    assign: '布置日志练习',
    exercise: '练习',
    results: '查看全班的结果',
    class: '安排一堂课',
  },

  close: '关闭',
};
