import type { TraceReportWords } from '../en/trace-report.js';

export const zhTraceReport: TraceReportWords = {
  watch: {
    'real-etcd':
      '三台真实的 etcd 服务器，为便于观看放慢了速度。每条消息延迟约 300 毫秒，选举超时从 etcd 默认的 1 秒改为 5 秒。',
  },
  ownEntries: {
    'real-etcd':
      '多数条目是 etcd 自己写入的：“S1 joins”添加成员，“S1 is ready”是成员每次启动后的通告，“version 3.5”设定集群的版本。',
  },
  simulated: (ms) =>
    `这个分支在 ${ms} 毫秒处离开了运行记录，之后都是模拟。这些服务器按论文运行，真实的服务器未必会这样做。`,
  verdict: {
    title: '与论文对照',
    first: {
      promise: '第一个不符合 Raft 的步骤',
      time: '安全，但这是第一个浪费时间的步骤',
      remark: '没有错误，但这是第一个反常的步骤',
    },
    called: (short, name) => `${short} 是 ${name}。`,
    countsFromZero: '运行记录和这份报告的条目索引从 0 开始，页面其他部分从 1 开始。',
    splitQuestion: '服务器重新开始运行时，发生了什么？',
    newCluster: '开始了一个新集群',
    sameCluster: '仍是同一个集群',
    noDisk: '我的服务器不使用磁盘',
    cluster: '集群',
    clusterFrom: (number, line) => `${number}，从第 ${line} 行起`,
    right: '本应发生什么',
    again: '同样的问题还出现在：',
    gaps: '这次检查不包括什么',
  },
};
