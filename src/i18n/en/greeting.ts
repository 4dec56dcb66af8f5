import type { GreetingPhrase } from '../describe/greeting.js';
import { defineEnglishTemplates } from './grammar.js';

/** Texts for the greeting. */
export const enGreeting = defineEnglishTemplates<GreetingPhrase>()({
  purpose: 'Raft keeps the same data on several servers, even when one crashes.',
  'they-elect': 'First, they elect a leader. Watch {node}.',
  'leader-copies': 'Then the leader copies {value} to the others.',
  'all-have-it': 'All three servers now have {value}.',
  'will-it-survive': '{value} is committed: most servers have it. What if {leader} crashes?',
  'crash-it': 'Press Crash leader, and watch the other two.',
  'is-it-lost': 'The leader, {crashed}, has crashed. Is {value} lost?',
  'who-is-next': 'The leader, {crashed}, has crashed. Who takes over?',
  'watch-timers': 'When a timer runs out, an election begins.',
  survived: '{value} survived: the new leader, {leader}, has it.',
  'why-it-survived': 'Most servers had {value}, so only a server that has it could win.',
  'what-next': 'Next, press Restart {crashed}.',
  'was-sent-in-time': '{crashed} had sent it out before the crash.',
  'send-next': 'Press Send: the next write also confirms {value}.',
  'nothing-written': '{leader} took over. The crash came before any write was stored.',
  'send-first': 'Press Send to write a value.',
});
