import type { VoteWords } from '../en/votes.js';

export const zhVotes: VoteWords = {
  title: '各任期投票',
  outcome: '结果',
  none: '还没有选举。',
  won: (id) => `${id} 当选`,
  hadLeader: '有过领导者',
  beforeRun: '在本次运行开始之前',
  count: (votes, of) => `${votes} / ${of}`,
  countedVoters: (voters, of) => `计入了 ${voters} / ${of} 台的票`,
  wonWith: (votes, of, late) =>
    `得票 ${votes} / ${of}${late > 0 ? `，另有 ${late} 票随后到达` : ''}`,
  rivals: '2 个领导者',
  given: (votes) => `共 ${votes} 票`,
  open: '尚未决出',
  tally: (counts) =>
    Array.from(counts, ([candidate, votes]) => `${candidate} ${votes} 票`).join('，'),
  split: '选票分裂',
  unreachable: '无法与多数派通信',
  stalled: '暂时没有服务器当选',
  unanswered: '收到的应答太少',
  over: '没有服务器当选',
  cell: (voter, candidate, state) => `${voter} ${state} ${candidate}`,
  states: { granted: '投票给（尚未计入）', counted: '投票给', refused: '拒绝' },
  notVoted: (voter) => `${voter} 未投票`,
  inSet: (candidate, set, count, needed) =>
    `${candidate} 在 ${set.join('、')} 中已得 ${count} 票，需要 ${needed} 票`,
  terms: (from, to) => `任期 ${from}–${to}`,
  repeated: (candidates, terms) =>
    `${candidates} 又在 ${terms} 个任期中发起了选举，都没有选出领导者。`,
  votesFor: (candidate) => `${candidate} 的得票：`,
};
