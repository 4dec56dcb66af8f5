import { enVoterCounts } from '../voter-counts.js';

/** Texts about clusters whose members can change. */
export const enMembershipHeadlines = {
  // Counting
  ...enVoterCounts,
  'says-yes': '{voter} says yes to {node}.',
  'says-no': '{voter} says no to {node}.',
  'lacks-old': '{node} has a majority of the new voters, but not of the old.',
  'lacks-new': '{node} has a majority of the old voters, but not of the new.',
  'wins-among': '{node} leads term {term}: it counts votes from {share}.',
  'commits-among': '{node} commits up to entry {to}: it counts copies on {share}.',
  'withholds-among':
    '{node} does not mark {command} as committed, although it counts copies on {share}.',
  'denies-non-voter': '{node} checks its own list of voters and denies {candidate} its vote.',
  'not-a-voter': '{node} is not a voter.',

  // Configurations
  'you-reconfigure': 'You asked {node} to change the membership.',
  'is-to-reconfigure': '{node} is asked to change the membership.',
  'stores-configuration': '{node} stores a configuration at index {index}.',
  'goes-by-both': '{node} now uses both the old and the new set of voters.',
  'goes-by': 'For {node}, {count|the only voter is|the voters are} now {voters}.',
  'has-learners': 'For {node}, {learners} {count|is now a learner|are now learners}.',
  'has-no-learners': '{node}’s configuration no longer has any learners.',
  'belongs-nowhere': '{node} no longer knows of any members.',
  'steps-down-removed': '{node} steps down: it is no longer a voter.',
  'refuses-change': '{node} refuses to change the membership.',

  // Learners
  'promotes-once-caught-up':
    '{node} promotes {learners} once {count|that learner has|those learners have} caught up.',
  'have-caught-up': '{learners} {count|has|have} caught up, so {node} changes the voters.',
  'gives-up-change': '{node} abandons the change, and the voters stay as they are.',

  // Situations
  'waits-for': '{leader} waits for {first}.',
  'waits-for-both': '{leader} waits for {first}, and for {second}.',
  'all-of': '{lacking}',
  either: '{one} or {other}',
  'some-of': '{more} of {lacking}',
  'not-committed-yet': '{leader} cannot mark entry {index} as committed yet.',
  'waits-for-learners': '{leader} waits for {learners} to catch up.',
  'removed-campaigns': '{node} is no longer a voter, but keeps trying to get elected.',
  'too-few-voters': 'No running server can be elected.',
} as const;
