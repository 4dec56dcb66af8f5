import { enVoterCounts } from '../voter-counts.js';

/** Texts about clusters whose members can change. */
export const enMembershipHeadlines = {
  // Counting
  ...enVoterCounts,
  'says-yes': '{voter} says yes to {node}.',
  'says-no': '{voter} says no to {node}.',
  'yes-in-both':
    '{node} is backed by {oldCount} of the old voters (it needs {oldNeeded}) and {votes} of the new (it needs {needed}).',
  'lacks-old': '{node} has a majority of the new voters, but not of the old.',
  'lacks-new': '{node} has a majority of the old voters, but not of the new.',
  'wins-among': '{node} leads term {term}: it counts votes from {share}.',
  'commits-among': '{node} commits up to entry {to}: it counts copies on {share}.',
  'withholds-among': '{node} does not mark {command} as committed, despite copies on {share}.',
  'both-majorities': 'That is a majority of each set.',
  'one-majority-wrong': 'That is not a majority of each set: correct Raft would wait.',
  'denies-non-voter': '{node} checks its own list of voters and denies {candidate} its vote.',
  'non-voter-wrong': 'Ongaro’s thesis says not to check that list, because it may be out of date.',
  'not-a-voter': '{node} is not a voter.',

  // Configurations
  'you-reconfigure': 'You asked {node} to change the membership.',
  'is-to-reconfigure': '{node} is asked to change the membership.',
  'stores-configuration': '{node} stores a configuration at index {index}.',
  'goes-by-both': '{node} now uses both the old and the new set of voters.',
  'two-majorities': 'Each decision needs a majority of {old}, and also a majority of {voters}.',
  'goes-by': 'For {node}, {count|the only voter is|the voters are} now {voters}.',
  'has-learners': 'For {node}, {learners} {count|is now a learner|are now learners}.',
  'has-no-learners': '{node}’s configuration no longer has any learners.',
  'belongs-nowhere': '{node} no longer knows of any members.',
  'counts-at-once': 'A server uses a configuration as soon as it stores the entry.',
  'counts-once-applied':
    'It has applied entry {index}, and etcd switches configurations at that point. In the paper, a server switches as soon as it stores the entry.',
  'configuration-deleted':
    'Its newer configuration was deleted from its log, so the earlier one is back in effect.',
  'switches-directly-wrong':
    'Several voters change without joint consensus: correct Raft never allows that.',
  'steps-down-removed': '{node} steps down: it is no longer a voter.',
  'led-until-committed': 'It stayed leader until it knew that the new configuration was committed.',
  'refuses-change': '{node} refuses to change the membership.',
  'change-not-leader': 'Only a leader can do that.',
  'change-no-voters': 'A cluster needs at least one voter.',
  'change-named-twice': 'A server is listed twice.',
  'change-unchanged': 'The cluster already has exactly those members.',
  'change-no-learners': 'Learners are not switched on in this cluster.',
  'change-fixed-voters':
    'To change the voters, the cluster needs joint consensus or single-server changes.',
  'change-transferring': 'It is handing over leadership to another server.',
  'change-under-way':
    'It must first know that the previous change is committed, and that takes a majority.',
  'change-too-many': 'It can add or remove only one voter at a time.',
  'change-no-commit-in-term':
    'It must first commit an entry from its own term, in case an earlier leader’s change is pending.',

  // Learners
  'promotes-once-caught-up':
    '{node} promotes {learners} once {count|that learner has|those learners have} caught up.',
  'learners-do-not-count': 'Learners get entries, but must not count towards a majority.',
  'have-caught-up': '{learners} {count|has|have} caught up, so {node} changes the voters.',
  'round-was-short': 'The last round of replication took less than an election timeout.',
  'gives-up-change': '{node} abandons the change, and the voters stay as they are.',
  'learners-silent': 'It has had no contact with {learners} for too long.',
  'learners-stepped-down':
    'It is no longer the leader, and the next leader will not know of the request.',
  'learners-too-slow': '{learners} did not catch up in {rounds} rounds of replication.',

  // Situations
  'waits-for': '{leader} waits for {first}.',
  'waits-for-both': '{leader} waits for {first}, and for {second}.',
  'all-of': '{lacking}',
  either: '{one} or {other}',
  'some-of': '{more} of {lacking}',
  'not-committed-yet': '{leader} cannot mark entry {index} as committed yet.',
  'waits-for-learners': '{leader} waits for {learners} to catch up.',
  'reaches-voters': '{leader}’s messages reach {share}.',
  'voters-are': '{count|The only voter is|The voters are} {ids}.',
  'learners-are': '{ids} {count|is a learner|are learners}.',
  'supported-by': 'So far {node} counts {share}.',
  'said-no': '{ids} said no.',
  'no-yes-from': '{node} is still asking {ids}.',
  'removed-campaigns': '{node} is no longer a voter, but keeps trying to get elected.',
  'lacks-removal': '{node} doesn’t know it was removed: its log lacks the entry that says so.',
  'too-few-voters': 'No running server can be elected.',
} as const;
