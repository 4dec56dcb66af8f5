import type { LostElection } from '../../teaching/episodes/lost-election.js';
import type { Outcome } from '../../teaching/episodes/outcome.js';
import { commandInSentence } from '../short-command-formats.js';
import { phrase } from '../phrases.js';

type OutcomeOf<Kind extends Outcome['kind']> = Extract<Outcome, { kind: Kind }>;

const withCounts = <O extends Outcome>(outcome: O) => ({
  ...outcome,
  up: outcome.present.length,
  nodes: outcome.present.length + outcome.absent.length,
});

function droppedPhrases({ leader, dropped }: Outcome) {
  if (dropped === null) return [];
  const { holders, contender } = dropped;
  const values = { leader, holders, command: commandInSentence(dropped.command) };
  if (holders.length === 0) return [phrase('entry-dropped', values)];
  return [
    phrase('entry-left-behind', { ...values, count: holders.length }),
    ...(contender === null ? [] : [phrase('can-still-commit', { ...values, contender })]),
  ];
}

function pendingPhrases({ leader, pending }: Outcome) {
  if (pending === null) return [];
  const values = { leader, command: commandInSentence(pending.command) };
  return [
    phrase(pending.isCommitted === false ? 'next-commits-it' : 'next-marks-it', values),
    phrase('entry-inherited', values),
  ];
}

const disruptionPhrases = ({ disruption, leader }: OutcomeOf<'took-over'>) =>
  disruption === null
    ? []
    : [
        phrase('forced-election', { ...disruption, leader }),
        phrase('pre-vote-prevents', disruption),
      ];

const deposedPhrases = ({ deposed, term }: Outcome) =>
  deposed === null ? [] : [phrase('still-thinks-it-leads', { deposed, term })];

const steppedDownPhrases = ({ steppedDown }: OutcomeOf<'still-leads'>) =>
  steppedDown === null ? [] : [phrase('gave-way', { steppedDown })];

const absentPhrases = (outcome: Outcome) =>
  outcome.absent.length === 0 ? [] : [phrase('majority-remains', withCounts(outcome))];

function takeoverTitle(outcome: OutcomeOf<'took-over'>) {
  const { leader, term, count, commands, dropped, pending } = outcome;
  const who = phrase(outcome.isSameLeader ? 'elected-again' : 'took-over', { leader, term });
  if (pending !== null) {
    const values = { who, leader, command: commandInSentence(pending.command) };
    if (pending.isCommitted === null) return phrase('write-unsure', values);
    return phrase(pending.isCommitted ? 'write-unnoticed' : 'write-pending', values);
  }
  if (commands?.length === 0) return phrase('new-leader', { who, leader, term });
  // The leader lacks a client's command, even if that is not committed.
  if (dropped !== null) return phrase('committed-kept', { who, leader });
  return commands === null
    ? phrase('all-kept', { who, leader, count })
    : phrase('named-kept', {
        who,
        leader,
        commands: commands.map(commandInSentence),
        count: commands.length,
      });
}

/** Phrases about outcomes: a title, then its reasons, the most important first. */
export const outcomePhrases = {
  'took-over': (outcome: OutcomeOf<'took-over'>) => {
    const { leader, count, pending, isUnaware, isGuaranteed } = outcome;
    return [
      takeoverTitle(outcome),
      ...pendingPhrases(outcome),
      ...droppedPhrases(outcome),
      ...disruptionPhrases(outcome),
      ...deposedPhrases(outcome),
      ...(count > 0 && isGuaranteed ? [phrase('winner-has-committed', { leader })] : []),
      ...absentPhrases(outcome),
      ...(count === 0 && isGuaranteed ? [phrase('majority-voted', outcome)] : []),
      ...(isUnaware && pending === null ? [phrase('commit-unknown', { leader })] : []),
    ];
  },
  'lost-election': ({ candidate, term, leader, reason, voters }: LostElection) => [
    leader === null
      ? phrase('not-elected', { candidate, term })
      : phrase('another-leads', { candidate, term, leader }),
    phrase(`lost-${reason}`, { candidate, term, voters }),
  ],
  committing: (outcome: OutcomeOf<'committing'>) => [
    phrase('keeps-committing', outcome),
    ...deposedPhrases(outcome),
    ...absentPhrases(outcome),
  ],
  'still-leads': (outcome: OutcomeOf<'still-leads'>) => {
    const { leader, behind, absent, longer, ahead, caughtUp, unmarked, pending } = outcome;
    const reasons = [
      ...pendingPhrases(outcome),
      ...droppedPhrases(outcome),
      ...deposedPhrases(outcome),
      ...steppedDownPhrases(outcome),
    ];
    if (behind.length > 0)
      return [phrase('brings-up-to-date', outcome), ...reasons, ...absentPhrases(outcome)];
    if (caughtUp.length > 0 && longer.length === 0)
      return [
        phrase('have-stored-missing', { ...outcome, count: caughtUp.length }),
        ...reasons,
        phrase('leader-resends', outcome),
      ];
    if (absent.length > 0)
      return [phrase('keeps-leading', outcome), ...reasons, ...absentPhrases(outcome)];
    if (unmarked !== null) {
      const values = { leader, command: commandInSentence(unmarked) };
      return [
        phrase('leads-unaware', values),
        ...(pending === null ? [phrase('next-marks-it', values)] : []),
        ...(ahead.length > 0
          ? [phrase('applied-more', { leader, ahead, count: ahead.length })]
          : []),
        ...reasons,
      ];
    }
    if (longer.length > 0)
      return [phrase('longer-logs', { ...outcome, count: longer.length }), ...reasons];
    return [
      phrase(outcome.hasNonMembers ? 'members-up-to-date' : 'all-up-to-date', outcome),
      ...reasons,
      phrase('have-whole-log', outcome),
    ];
  },
};
