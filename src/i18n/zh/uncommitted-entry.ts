import type { UncommittedEntryPhrase } from '../describe/uncommitted-entry.js';
import { defineChineseTemplates } from './grammar.js';
import { zhVoterCounts } from './voter-counts.js';

export const zhUncommittedEntry = defineChineseTemplates<UncommittedEntryPhrase>()({
  uncommitted: '{command} 还没有提交',
  withheld: '多数派已存有 {command}，但它还没有提交',
  unaware: '{node} 还不知道 {command} 已经提交',
  'leader-tells': '{leader} 已经提交了它，并会通过 AppendEntries 告诉 {node}。',
  'nobody-tells': '该条目已由之前的领导者提交，而新的领导者还没有选出。',
  'leader-needed': '条目只能由领导者提交，而当前没有领导者。',
  'other-entry': '{leader} 是任期 {term} 的领导者，它在索引 {index} 处存的是另一个条目。',
  'no-entry': '{leader} 是任期 {term} 的领导者，它的日志在索引 {index} 处没有条目。',
  'in-snapshot': '{leader} 是任期 {term} 的领导者，它的快照已经包含索引 {index}。',
  'not-a-member': '{leader} 已经提交了它，但 {node} 不是成员，所以得不到通知。',
  'needs-voters': '{leader} 需要得到过半数投票成员的确认。',
  'needs-both': '{leader} 需要新旧两组都有过半数的成员确认。',
  'must-be-on': '共 {nodes} 台服务器，要有 {needed} 个存有该条目，领导者才能提交。',
  'own-copy': '领导者 {leader} 目前只确认了自己的一份副本。',
  copies: '领导者 {leader} 目前已确认 {copies} 份副本。',
  'committed-before': '该条目已由之前的领导者提交，但 {leader} 还无从得知。',
  'from-earlier-term':
    '它属于任期 {entryTerm}，所以 {leader} 只能把它和任期 {term} 的条目一起提交。',
  ...zhVoterCounts,
});
