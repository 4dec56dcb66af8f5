import type { GreetingPhrase } from '../describe/greeting.js';
import { defineEnglishTemplates } from './grammar.js';

/** The description of a running cluster for newcomers. */
export const enGreeting = defineEnglishTemplates<GreetingPhrase>()({
  'copies-to': 'Right now, {leader} is the leader and is copying {value} to {others}.',
  'safe-once': 'It is committed only when {leader} hears that {needed} of the {nodes} have it.',
  'leads-all-have':
    'Right now, {leader} is the leader. It has committed {value}, and all {nodes} servers have it.',
  'leads-some-have':
    'Right now, {leader} is the leader. It has committed {value}, and {copies} of the {nodes} servers have it.',
  copies: 'The leader, {leader}, is copying {value} to the others.',
  'all-have': '{value} is committed, and all {nodes} servers have it.',
  'some-have': '{value} is committed, and {copies} of {nodes} servers have it.',
});
