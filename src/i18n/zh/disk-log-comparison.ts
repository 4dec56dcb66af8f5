import type { DiskLogComparisonWords } from '../en/disk-log-comparison.js';

const entries = (first: number, last: number) =>
  first === last ? `条目 ${first}` : `条目 ${first} 到 ${last}`;

export const zhDiskLogComparison: DiskLogComparisonWords = {
  member: (name, term, first, last) =>
    `${name}：任期 ${term}，${last < first ? (last === 0 ? '没有条目' : `到索引 ${last} 为止的快照`) : entries(first, last)}`,
  damaged: (name) => `${name} 的日志中有一条损坏或不完整的记录，之后的内容没有读取。`,
  unreadable: (folder) =>
    `无法读取 ${folder} 中的日志。请确认其中有日志，而且你有读取权限。如果这个成员启动时使用了 --wal-dir，请改为指定那个目录。`,
  notCompared: '没有进行比较，因为没有哪个索引同时出现在两份日志中。',
  uncompared: (name) => `没有比较 ${name} 的日志，因为其他日志都不包含它的任何索引。`,
  alone: '要比较日志，请同时指定其他成员的数据目录。',
  agree: (first, last) =>
    `${first === 1 ? '' : `从索引 ${first} `}到索引 ${last} 为止，所有日志一致。`,
  agreeAsRead: (first, last) =>
    `${first === 1 ? '' : `从索引 ${first} `}到索引 ${last} 为止，能读取的日志一致，但比较并不完整。`,
  apart: '没有发现差异，但没有哪个索引是所有日志都包含的。',
  differ: (index, all) =>
    `日志从索引 ${index} 开始不一致：${all
      .map(({ name, term, command }) => `${name} 上是任期 ${term} 的“${command || 'no-op'}”`)
      .join('，')}。`,
  broken:
    'Raft 无法修复这些日志：同一索引上有两个不同的条目，而且它们要么都已提交，要么属于同一任期，要么是后来的领导者替换了已提交的条目。',
  repairable: '领导者更替后，日志不一致是正常的：跟随者会把有冲突的条目换成领导者的条目。',
  lacks: (name, first, last) => `${name} 缺少${entries(first, last)}。`,
  otherClusters: '这些成员属于不同的集群。',
};
