import type { GreetingPhrase } from '../describe/greeting.js';
import { defineEnglishTemplates } from './grammar.js';

/** The description of a running cluster for newcomers. */
export const enGreeting = defineEnglishTemplates<GreetingPhrase>()({
  'copies-to': 'Right now, {leader} is the leader and is copying {value} to {others}.',
  'safe-once': 'The value is safe once {needed} of the {nodes} servers have it.',
  'leads-all-have':
    'Right now, {leader} is the leader. All {nodes} servers have {value}, so it is safe.',
  'leads-some-have':
    'Right now, {leader} is the leader, and {copies} of the {nodes} servers have {value}, so it is safe.',
  copies: 'The leader, {leader}, is copying {value} to the others.',
  'all-have': 'All {nodes} servers have {value}, so it is safe.',
  'some-have': '{copies} of the {nodes} servers have {value}, so it is safe.',
});
