import type { FaultWords } from '../en/fault-controls.js';
import { formatMs } from '../format-ms.js';

export const zhFaultControls: FaultWords = {
  gone: '选择一台服务器或一条消息。',
  more: {
    leaderSnapshot: '让领导者生成快照',
    startOver: '重新开始',
    stream: '自动发送请求',
    streamNote: '客户端依次发送 SET x = 1、SET x = 2……',
    every: (ms) => `每 ${formatMs(ms)} 毫秒`,
    randomFaults: '随机故障',
    strengths: { off: '关', light: '少量', rough: '较多', storm: '大量' },
    randomFaultsNote: '故障由本次的随机种子决定。关闭随机故障后，链路全部恢复，宕机的服务器重启。',
  },

  menu: {
    of: (name) => `对 ${name} 的操作`,
    message: '对这条消息的操作',
    clients: '对这些客户端的操作',
    request: '请求',
    reply: '应答',
    client: '客户端',
    clientsOf: (node) => `${node} 的客户端`,
    latency: '每个方向的延迟',
    linkTo: '选择链路……',
  },

  notes: {
    meet: '所有选举计时器同时到期，选票可能分裂。',
    leaderDecides: '领导者没有选举计时器，它的一票会决定胜负。想让选票分裂，请先让它宕机。',
    spread: '选举计时器一个接一个地到期。',
    wipe: '服务器宕机，并丢失磁盘上的数据。Raft 不能容忍这种故障。',
    heartbeat: '不等计时器到期就发送心跳。',
    askAgain: '向还没有应答的服务器再次请求投票。',
  },

  node: {
    clock: '时钟速度',
    clockNote: '此后启动的计时器按这个速度计时。',
  },

  link: {
    title: (a, b) => `链路 ${a} – ${b}`,
    open: '两个方向都能传递消息。',
    cut: '双向切断：这条链路上的消息全部丢失。',
    oneWay: (from, to) => `单向切断：${from} 发给 ${to} 的消息全部丢失。`,
    label: (a, b, state) => `链路 ${a} – ${b}：${state}`,
    states: {
      open: '畅通',
      cut: '已切断',
      oneWay: (from, to) => `从 ${from} 到 ${to} 已切断`,
    },
    links: '链路',
    latency: '延迟',
    loss: '丢包',
    useDefaults: '使用网络的设置',
  },

  partition: {
    title: '点击服务器，把它移到另一组。',
    start: '开始分区',
    oneGroup: '所有服务器还在同一组。',
    groups: (all) => `分区后，这几组之间无法通信：${all.map((ids) => ids.join('、')).join('；')}。`,
  },

  hand: {
    title: '手动',
    note: '时间已停止。请送达一条消息，或让一台服务器超时。',
    messages: '在途消息',
    noMessages: '没有在途消息。',
    lostOnCutLinks: '已切断的链路上的消息会丢失，所以不在这里列出。',
    entries: (first, last) => (first === last ? `条目 ${last}` : `条目 ${first}–${last}`),
    heartbeat: '心跳',
    sends: (subject) => `发送${subject}`,
    confirms: (subject) => `确认${subject}`,
    rejects: (subject) => `拒绝${subject}`,
    inspect: '查看这条消息，但不送达',
    deliver: '送达',
    deliverAll: '全部送达',
    drop: '丢弃',
    deliverThis: (message) => `送达：${message}`,
    dropThis: (message) => `丢弃：${message}`,
    timers: '计时器',
    noTimers: '没有正在运行的计时器，请重启或解冻一台服务器。',
    runOut: '超时',
    kinds: { election: '选举计时器', heartbeat: '心跳计时器', retry: '再次请求投票' },
    shortKinds: { heartbeat: '心跳', retry: '重试' },
    runOutThis: (node, kind) => `超时：${node}，${kind}`,
    left: (ms) => `还剩 ${formatMs(ms)} 毫秒`,
  },
};
