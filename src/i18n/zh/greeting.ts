import type { GreetingPhrase } from '../describe/greeting.js';
import { defineChineseTemplates } from './grammar.js';

/** The description of a running cluster for newcomers. */
export const zhGreeting = defineChineseTemplates<GreetingPhrase>()({
  'copies-to': '现在，领导者 {leader} 正在把 {value} 复制到 {others}。',
  'safe-once': '{leader} 得知 {nodes} 台中有 {needed} 台存有这个值，才会提交它。',
  'leads-all-have': '现在的领导者是 {leader}。它已提交 {value}，{nodes} 台服务器都存有这个值。',
  'leads-some-have':
    '现在的领导者是 {leader}。它已提交 {value}，{nodes} 台服务器中有 {copies} 台存有这个值。',
  copies: '{leader} 正在把 {value} 复制给其他服务器。',
  'all-have': '{value} 已提交，{nodes} 台服务器都存有它。',
  'some-have': '{value} 已提交，{nodes} 台中有 {copies} 台存有它。',
});
