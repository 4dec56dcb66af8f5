/** Texts about the result of an election, a fault or a request. */
export const zhOutcomeHeadlines = {
  'took-over': '{leader} 接任领导者',
  'elected-again': '{leader} 再次当选',
  'new-leader': '{who}，现在是任期 {term}',
  'named-kept': '{who}，数据没有丢失：{commands} 还在',
  'all-kept': '{who}，数据没有丢失：已提交的条目都还在',
  'committed-kept': '{who}，已提交的条目都还在',
  'write-pending': '{who}，{command} 还没有提交',
  'has-all-committed': '已提交的条目都没有丢失。',
  'entry-dropped': '{command} 从未提交，也没有向客户端确认过，{leader} 也没有这个条目。',
  'entry-inherited': '{command} 从未向客户端确认过，但它还在 {leader} 的日志里。',
  'next-commits-it': '下一次写入会把它一并提交。',
  'commit-unknown': '{leader} 提交一个新条目后，才会把之前的条目标为已提交。',
  'still-thinks-it-leads': '{deposed} 还不知道任期 {term}，所以仍以为自己是领导者。',
  'majority-remains':
    '共 {nodes} 台服务器，{up} 台足以构成多数派，所以没有 {absent}，集群也能继续工作。',

  'write-committed': '{leader} 已提交 {command}',
  'servers-have-it': '有 {copies} 台服务器存有这个条目。',
  'keeps-committing': '{leader} 是任期 {term} 的领导者，正在不断提交写入',
  'committed-so-far': '目前已提交 {count} 个条目。',

  'brings-up-to-date': '领导者 {leader} 正在让 {behind} 跟上进度',
  'keeps-leading': '即使没有 {absent}，{leader} 仍是领导者',
  'all-up-to-date': '{leader} 是领导者，所有服务器都已跟上',
  'have-whole-log': '每台服务器都存有 {leader} 日志中的全部条目。',
} as const;
