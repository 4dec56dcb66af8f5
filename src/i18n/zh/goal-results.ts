import type { TurnNews } from '../../teaching/scenarios/goal-turn-news.js';
import { commandInSentence } from '../short-command-formats.js';

export function describeNews(news: TurnNews): string {
  switch (news.kind) {
    case 'won':
      return `${news.server} 在任期 ${news.term} 当选。`;
    case 'steppedDown':
      return `${news.server} 已退位。`;
    case 'staysCutOff':
      return `${news.server} 仍被隔离。`;
    case 'campaigns':
      return `${news.server} 是任期 ${news.term} 的候选人，需要 ${news.needed} 票，已得 ${news.votes} 票。`;
    case 'refused':
      return `${news.servers.join('、')} 拒绝投票给 ${news.candidate}。`;
    default:
      return `${news.servers.join('、')} ${{ deleted: '删除', stored: '存储', applied: '应用' }[news.kind]}了 ${news.commands.map((command) => commandInSentence(command)).join('、')}。`;
  }
}
