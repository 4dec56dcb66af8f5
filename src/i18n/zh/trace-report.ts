import type { TraceReportWords } from '../en/trace-report.js';

export const zhTraceReport: TraceReportWords = {
  watch: {
    'real-etcd':
      '三个真实的 etcd 成员选出领导者，随后领导者的进程被终止。注意另外两个成员如何选出新的领导者：成员先请求预投票，然后才发起选举。',
  },
  verdict: {
    title: '与论文对照',
    first: {
      promise: '第一个不符合 Raft 的步骤',
      time: '安全，但这是第一个浪费时间的步骤',
      remark: '没有错误，但这是第一个反常的步骤',
    },
    called: (short, name) => `${short} 是 ${name}。`,
    cluster: '集群',
    clusterFrom: (number, line) => `${number}，从第 ${line} 行起`,
    right: '本应发生什么',
    again: '同样的问题还出现在：',
    gaps: '这次检查不包括什么',
  },
};
