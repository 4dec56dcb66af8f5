import type { GreetingPhrase } from '../describe/greeting.js';
import { defineChineseTemplates } from './grammar.js';

/** The description of a running cluster for newcomers. */
export const zhGreeting = defineChineseTemplates<GreetingPhrase>()({
  'copies-to': '现在，领导者 {leader} 正在把 {value} 复制到 {others}。',
  'safe-once': '只要 {nodes} 台服务器中有 {needed} 台存有这个值，它就不会丢失。',
  'leads-all-have': '现在的领导者是 {leader}。{nodes} 台服务器都存有 {value}，所以它不会丢失。',
  'leads-some-have':
    '现在的领导者是 {leader}。{nodes} 台服务器中有 {copies} 台存有 {value}，所以它不会丢失。',
  copies: '{leader} 正在把 {value} 复制给其他服务器。',
  'all-have': '{nodes} 台服务器都存有 {value}，它不会丢失。',
  'some-have': '{nodes} 台服务器中有 {copies} 台存有 {value}，它不会丢失。',
});
