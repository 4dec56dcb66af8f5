import type { GreetingPhrase } from '../describe/greeting.js';
import { defineChineseTemplates } from './grammar.js';

/** Texts for the greeting. */
export const zhGreeting = defineChineseTemplates<GreetingPhrase>()({
  purpose: 'Raft 让多台服务器保存同样的数据，一台宕机也没关系',
  'they-elect': '它们先选出一个领导者。请看 {node}。',
  'leader-copies': '领导者再把 {value} 复制给另两台。',
  'all-have-it': '现在三台服务器都存有 {value}。',
  'will-it-survive': '{value} 已提交：过半数的服务器存有它。如果 {leader} 宕机呢？',
  'crash-it': '点击“让领导者宕机”，再看另外两台服务器。',
  'is-it-lost': '领导者 {crashed} 宕机了。{value} 会丢失吗？',
  'who-is-next': '领导者 {crashed} 宕机了。谁来接任？',
  'watch-timers': '计时器到期，选举就开始。',
  survived: '{value} 没有丢失：新的领导者 {leader} 存有它',
  'why-it-survived': '过半数的服务器存有 {value}，所以只有存有它的服务器才能当选。',
  'what-next': '接下来，点击“重启 {crashed}”。',
  'was-sent-in-time': '{crashed} 在宕机前已经把这个值发了出去。',
  'send-next': '点击“发送”：下一次写入会一并确认 {value}。',
  'nothing-written': '{leader} 接任领导者。宕机时还没有写入任何数据',
  'send-first': '点击“发送”，写入一个值。',
});
