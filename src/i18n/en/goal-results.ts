import type { TurnNews } from '../../teaching/scenarios/goal-turn-news.js';
import { commandInSentence } from '../short-command-formats.js';
import { formatList } from './grammar.js';

export function describeNews(news: TurnNews): string {
  switch (news.kind) {
    case 'won':
      return `${news.server} has won term ${news.term}.`;
    case 'steppedDown':
      return `${news.server} has stepped down.`;
    case 'staysCutOff':
      return `${news.server} is still cut off.`;
    case 'campaigns':
      return `${news.server} is a candidate in term ${news.term}, with ${news.votes} of the ${news.needed} votes that it needs.`;
    case 'refused':
      return `${formatList(news.servers)} refused to vote for ${news.candidate}.`;
    default:
      return `${formatList(news.servers)} ${news.kind} ${formatList(news.commands.map((command) => commandInSentence(command)))}.`;
  }
}
