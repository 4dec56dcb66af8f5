import type { LogAnnotationWords } from '../en/log-annotations.js';

export const zhLogAnnotations: LogAnnotationWords = {
  snapshot: '快照',
  opens: (node, index, term) => `${node}，快照，到索引 ${index}，任期 ${term}：查看其中的值`,
  numbered: (command, client, sequence) => `${command}（${client}，序列号 ${sequence}）`,
  skipped: (command) => `${command}，因重复而跳过`,
  joint: '联合',
  sets: { old: '旧', new: '新' },
  parts: { learner: '学习者', outsider: '非成员' },
};
