import type { TurnNews } from '../../teaching/episodes/goal-turn-news.js';
import { commandInSentence } from '../short-command-formats.js';
import { formatList } from './grammar.js';

function describeRefusal({
  servers,
  candidate,
  reason,
}: Extract<TurnNews, { kind: 'refused' }>): string {
  const why = {
    laterTerm: `${candidate}’s term is out of date`,
    alreadyVoted: `${servers.length === 1 ? 'it' : 'they'} had already voted in ${candidate}’s term`,
    empty: `${candidate}’s log is empty, so it is less up to date`,
    shorter: `${candidate}’s log ends in the same term, but is shorter`,
    older: `${candidate}’s log ends in an earlier term`,
    behind: `${candidate}’s log is less up to date`,
    longerButOlder: `${candidate}’s log is longer, but it ends in an earlier term, and that counts first`,
  }[reason];
  return `${formatList(servers)} refused: ${why}.`;
}

function describeCampaign(news: Extract<TurnNews, { kind: 'campaigns' }>): string {
  const { server, term, votes, needed, total, absent, refusedEarlier } = news;
  return [
    `${server} has ${votes} ${votes === 1 ? 'vote' : 'votes'} in term ${term}, and needs ${needed} of all ${total}.`,
    news.isWaiting ? 'It is waiting for replies.' : [],
    absent.length > 0 ? `It can’t reach ${formatList(absent)}.` : [],
    refusedEarlier.length > 0
      ? `It doesn’t ask ${formatList(refusedEarlier)} again after a refusal.`
      : [],
  ]
    .flat()
    .join(' ');
}

function describeCluster({
  leader,
  count,
  needed,
  total,
}: Extract<TurnNews, { kind: 'cluster' }>): string {
  if (leader === null)
    return `Nobody leads until an election is won. That takes ${needed} votes, and ${count} of ${total} servers ${count === 1 ? 'is' : 'are'} running.`;
  return `${leader} can reach ${count} of the ${total} servers, counting itself. That is ${count < needed ? 'not a majority' : 'a majority'}.`;
}

/** Says what an action in a lesson's goal led to, and why. */
export function describeNews(news: TurnNews): string {
  const servers = 'servers' in news ? formatList(news.servers) : '';
  const write = 'command' in news ? commandInSentence(news.command) : '';
  const isOne = 'servers' in news && news.servers.length === 1;
  switch (news.kind) {
    case 'refused':
      return describeRefusal(news);
    case 'campaigns':
      return describeCampaign(news);
    case 'cluster':
      return describeCluster(news);
    case 'won':
      return `A majority elected ${news.server} in term ${news.term}.`;
    case 'steppedDown':
      return `${news.server} saw a higher term, and stopped leading.`;
    case 'unawareLeader':
      return `${news.server} hasn’t heard of that, and still acts as a leader.`;
    case 'forgotVote':
      return `${news.server} has forgotten its vote, which was only in memory.`;
    case 'stuck':
      return `${write} is only on ${servers}, so it isn’t safe. To confirm it, ${news.leader} needs it on a majority: ${news.needed} of all ${news.total} servers.`;
    case 'lost':
      return `${write} is still on ${servers}, but it is lost: a newer leader has committed a different entry.`;
    case 'uncommitted':
      return `${write} is stored ${isOne ? `only on ${servers}, so it can still be lost` : `on ${servers}`}. ${news.leader} can’t mark it as committed until it hears that a majority has it.`;
    case 'committed':
      return `${news.leader} committed ${write}: it is from ${news.leader}’s own term, and a majority has it.`;
    case 'copied':
      return `${news.leader} sent the missing ${write} to ${servers}.`;
    case 'copiedOlder':
      return `${news.leader} copied ${write} to ${servers}. Copies alone don’t commit an entry from an earlier term, in case a newer entry replaces it.`;
    case 'applied':
      return `${servers} heard that ${write} is committed, and applied it.`;
    case 'notApplied':
      return `${servers} can’t apply ${write} until ${news.leader} says that it is committed.`;
    case 'deleted':
      return `${servers} deleted what conflicted with ${news.leader}’s log.`;
    case 'keptExtra':
      return `${servers} ${isOne ? 'keeps its' : 'keep their'} extra entries until ${news.leader} sends one that conflicts.`;
  }
}
