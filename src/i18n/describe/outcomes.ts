import type { Outcome } from '../../teaching/explain/outcome.js';
import { commandInSentence } from '../short-command-formats.js';
import { phrase } from '../phrases.js';

type OutcomeOf<Kind extends Outcome['kind']> = Extract<Outcome, { kind: Kind }>;

const withCounts = <O extends Outcome>(outcome: O) => ({
  ...outcome,
  up: outcome.present.length,
  nodes: outcome.present.length + outcome.absent.length,
});

const droppedPhrases = ({ leader, dropped }: Outcome) =>
  dropped === null
    ? []
    : [phrase('entry-dropped', { leader, command: commandInSentence(dropped) })];

const pendingPhrases = ({ leader, pending }: Outcome) =>
  pending === null
    ? []
    : [
        phrase('entry-inherited', { leader, command: commandInSentence(pending) }),
        phrase('next-commits-it', { leader, command: commandInSentence(pending) }),
      ];

const deposedPhrases = ({ deposed, term }: Outcome) =>
  deposed === null ? [] : [phrase('still-thinks-it-leads', { deposed, term })];

const absentPhrases = (outcome: Outcome) =>
  outcome.absent.length === 0 ? [] : [phrase('majority-remains', withCounts(outcome))];

function takeoverTitle(outcome: OutcomeOf<'took-over'>) {
  const { leader, term, count, commands, dropped, pending } = outcome;
  const who = phrase(outcome.isSameLeader ? 'elected-again' : 'took-over', { leader, term });
  if (pending !== null)
    return phrase('write-pending', { who, leader, command: commandInSentence(pending) });
  if (commands?.length === 0) return phrase('new-leader', { who, leader, term });
  // A client's command is gone, even if it was never committed.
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
    const { leader, count, pending, isUnaware } = outcome;
    return [
      takeoverTitle(outcome),
      ...pendingPhrases(outcome),
      ...droppedPhrases(outcome),
      ...(pending !== null && count > 0 ? [phrase('has-all-committed', { leader })] : []),
      ...deposedPhrases(outcome),
      ...absentPhrases(outcome),
      ...(isUnaware && pending === null ? [phrase('commit-unknown', { leader })] : []),
    ];
  },
  committed: (outcome: OutcomeOf<'committed'>) => [
    phrase('write-committed', { ...outcome, command: commandInSentence(outcome.command) }),
    phrase('servers-have-it', outcome),
    ...deposedPhrases(outcome),
    ...absentPhrases(outcome),
  ],
  committing: (outcome: OutcomeOf<'committing'>) => [
    phrase('keeps-committing', outcome),
    phrase('committed-so-far', outcome),
    ...deposedPhrases(outcome),
    ...absentPhrases(outcome),
  ],
  'still-leads': (outcome: OutcomeOf<'still-leads'>) => {
    const { behind, absent } = outcome;
    const reasons = [
      ...pendingPhrases(outcome),
      ...droppedPhrases(outcome),
      ...deposedPhrases(outcome),
    ];
    if (behind.length > 0)
      return [phrase('brings-up-to-date', outcome), ...reasons, ...absentPhrases(outcome)];
    return absent.length > 0
      ? [phrase('keeps-leading', outcome), ...reasons, ...absentPhrases(outcome)]
      : [phrase('all-up-to-date', outcome), ...reasons, phrase('have-whole-log', outcome)];
  },
};
