import type { ClickedEntryPhrase } from '../describe/clicked-entry.js';
import { defineChineseTemplates } from './grammar.js';
import { zhVoterCounts } from './voter-counts.js';

export const zhClickedEntry = defineChineseTemplates<ClickedEntryPhrase>()({
  uncommitted: '{command} 还没有提交',
  withheld: '多数派已存有 {command}，但它还没有提交',
  unaware: '{command} 已提交，但 {node} 还不知道',
  aware: '{node} 知道 {command} 已提交',
  unsure: '{node} 不知道 {command} 是否已提交',
  safe: '它是安全的，不会再丢失。',
  'safe-already': '它不会再丢失：能当选的服务器都存有它。',
  'can-be-lost': '它仍可能丢失。',
  'can-be-lost-to': '它仍可能丢失：{rival} 没有它，却可能当选。',
  'will-be-lost': '它与已提交的条目冲突，终将丢失。',
  'leader-tells': '{leader} 已经知道，并会通过 AppendEntries 告诉 {node}。',
  'rejects-old-leader':
    '{node} 会拒绝 {leader} 在任期 {term} 的请求，只能从任期不小于 {ownTerm} 的领导者那里得知。',
  'leader-cannot-tell': '{leader} 已经知道，但目前联系不上 {node}。',
  'nobody-tells': '当前没有领导者来告诉它。',
  'is-down': '{node} 已宕机。',
  'leader-needed': '条目只能由领导者提交，而当前没有领导者。',
  'other-entry': '{leader} 是任期 {term} 的领导者，它在索引 {index} 处存的是另一个条目。',
  'no-entry': '{leader} 是任期 {term} 的领导者，它的日志在索引 {index} 处没有条目。',
  'stays-until-write': '心跳不会删除这个条目，{leader} 的下一次写入才会。',
  'in-snapshot': '{leader} 是任期 {term} 的领导者，它的快照已经包含索引 {index}。',
  'not-a-member': '{leader} 已经知道，但 {node} 不是成员，所以得不到通知。',
  'needs-voters': '{leader} 需要得到过半数投票成员的确认。',
  'needs-both': '{leader} 需要新旧两组都有过半数的成员确认。',
  'must-be-on': '共 {nodes} 台服务器，要有 {needed} 个存有该条目，领导者才能提交。',
  'own-copy': '领导者 {leader} 目前只确认了自己的一份副本。',
  copies: '领导者 {leader} 目前已确认 {copies} 份副本。',
  'from-earlier-term':
    '它属于任期 {entryTerm}，所以 {leader} 只能把它和任期 {term} 的条目一起标记为已提交。',
  ...zhVoterCounts,
  'not-counted': '{ids} 也存有这个条目，但不是投票成员。',
});
