import type { EntryId } from '../../teaching/log-questions/log-question.js';
import type { LogDemoWords } from '../../teaching/log-questions/witness/witness-scenario.js';

const entryName = ({ index, term }: EntryId) => `索引 ${index} 处任期 ${term} 的条目`;

export const zhWitness: LogDemoWords = {
  titles: {
    occur: '这些日志是怎样产生的',
    elect: (server) => `${server} 怎样当选`,
    lose: (entry) => `${entryName(entry)}怎样丢失`,
    keep: (entry) => `${entryName(entry)}怎样保留下来`,
  },
  watch: '这是许多可能的运行之一。',
  timers: '选举计时器设为一分钟，因此由脚本决定谁发起选举。',
  overwritten: (entry, servers) => `这覆盖了 ${servers.join('、')} 上${entryName(entry)}。`,
  cutOff: (leader, servers) => `现在 ${leader} 已与 ${servers.join('、')} 隔离。`,
  join: (first, second) => first + second,
  tenureName: (leader, term) => `任期 ${term} 的领导者 ${leader}`,
  winName: (leader, term) => `${leader} 在任期 ${term} 当选`,
  winningLog: (log) =>
    log.length === 0
      ? '它的日志是空的，投票者的日志也都是空的。'
      : `它的最后一个条目属于任期 ${log.at(-1)}，索引为 ${log.length}；投票者的日志都不比它的新。`,
  winsWithout: (entry) => `它没有${entryName(entry)}。`,
  leads: (leader, term) => `${leader} 担任任期 ${term} 的领导者`,
  beforeOverwrite: (entry, followers, leader, conflict) => ({
    name: '覆盖之前',
    title: `${followers.join('、')} 上${entryName(entry)}即将被覆盖`,
    why: `${leader} 发来的条目 ${conflict.index} 属于任期 ${conflict.term}。跟随者会删除冲突的条目及其后的全部条目。`,
  }),
  logs: (elections) => ({
    name: '给定的日志',
    title: '各服务器的日志与给定的完全一致',
    why:
      elections === 0
        ? '每份日志最初都是空的。'
        : `它们从空磁盘开始，${elections} 次选出领导者，始终遵守图 2。`,
  }),
  elected: (server, term) => ({
    title: `${server} 是任期 ${term} 的领导者`,
    why: '它的日志至少和多数服务器的一样新。',
  }),
  lost: (entry) => ({
    title: `${entryName(entry)}丢失了`,
    why: '已经没有服务器存有它。',
  }),
  kept: (entry) => ({
    title: `${entryName(entry)}安全了`,
    why: '每台服务器都存有它，所以今后的每个领导者都会有它。',
  }),
};
