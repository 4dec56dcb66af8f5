import type { TurnNews } from '../../teaching/episodes/goal-turn-news.js';
import { commandInSentence } from '../short-command-formats.js';

function describeRefusal({
  servers,
  candidate,
  reason,
}: Extract<TurnNews, { kind: 'refused' }>): string {
  const why = {
    laterTerm: `${candidate} 的任期已经过时`,
    alreadyVoted: `在 ${candidate} 的任期里，票已经投出去了`,
    empty: `${candidate} 的日志是空的，不够新`,
    shorter: `最后一个条目的任期相同，但 ${candidate} 的日志更短`,
    older: `${candidate} 最后一个条目的任期更早`,
    behind: `${candidate} 的日志不够新`,
    longerButOlder: `${candidate} 的日志虽然更长，最后一个条目的任期却更早，而比较时先看任期`,
  }[reason];
  return `${servers.join('、')} 拒绝投票：${why}。`;
}

function describeCampaign(news: Extract<TurnNews, { kind: 'campaigns' }>): string {
  const { server, term, votes, needed, total, absent, refusedEarlier } = news;
  return [
    `${server} 在任期 ${term} 得到 ${votes} 票，需要全部 ${total} 台中的 ${needed} 票。`,
    news.isWaiting ? '它正在等待应答。' : '',
    absent.length > 0 ? `它联系不上 ${absent.join('、')}。` : '',
    refusedEarlier.length > 0 ? `${refusedEarlier.join('、')} 已经拒绝过，它不会再问。` : '',
  ].join('');
}

function describeCluster({
  leader,
  count,
  needed,
  total,
}: Extract<TurnNews, { kind: 'cluster' }>): string {
  if (leader === null)
    return `有服务器赢得选举，才会有领导者。当选需要 ${needed} 票，${total} 台中有 ${count} 台在运行。`;
  return `算上自己，${leader} 能联系上 ${total} 台中的 ${count} 台，${count < needed ? '未过半数' : '已过半数'}。`;
}

export function describeNews(news: TurnNews): string {
  const servers = 'servers' in news ? news.servers.join('、') : '';
  const write = 'command' in news ? commandInSentence(news.command) : '';
  switch (news.kind) {
    case 'refused':
      return describeRefusal(news);
    case 'campaigns':
      return describeCampaign(news);
    case 'cluster':
      return describeCluster(news);
    case 'won':
      return `${news.server} 得票过半，在任期 ${news.term} 当选。`;
    case 'steppedDown':
      return `${news.server} 看到更高的任期，不再担任领导者。`;
    case 'unawareLeader':
      return `${news.server} 还不知情，仍以为自己是领导者。`;
    case 'forgotVote':
      return `${news.server} 的投票记录只在内存里，现在已经丢了。`;
    case 'stuck':
      return `只有 ${servers} 存下了 ${write}，还不安全，${news.leader} 无法确认。共 ${news.total} 台，要有 ${news.needed} 台存下它才过半数。`;
    case 'lost':
      return `${servers} 还存有 ${write}，但这次写入已经丢失：更高任期的领导者提交了别的条目。`;
    case 'uncommitted':
      return `${servers} 存下了 ${write}${news.servers.length === 1 ? '，但只有这一份，仍可能丢失' : ''}。${news.leader} 得知多数派都有它之后，才能把它标记为已提交。`;
    case 'committed':
      return `${news.leader} 提交了 ${write}：它来自 ${news.leader} 的当前任期，而且多数派都有它。`;
    case 'copied':
      return `${news.leader} 给 ${servers} 补上了 ${write}。`;
    case 'copiedOlder':
      return `${news.leader} 把 ${write} 复制给了 ${servers}。旧任期的条目不能只靠副本数提交：若有任期更晚的条目，仍可能覆盖它。`;
    case 'applied':
      return `${servers} 得知 ${write} 已提交，于是应用了它。`;
    case 'notApplied':
      return `${servers} 要等 ${news.leader} 告知 ${write} 已提交，才能应用它。`;
    case 'deleted':
      return `${servers} 删除了与 ${news.leader} 的日志冲突的条目。`;
    case 'keptExtra':
      return `${servers} 会保留多出的条目，直到 ${news.leader} 发来与之冲突的条目。`;
  }
}
