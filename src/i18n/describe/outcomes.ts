import type { CurrentSplit } from '../../teaching/explain/current-split.js';
import type { CurrentLoss } from '../../teaching/episodes/lost-election.js';
import type { ClusterResult, IndexedEntry } from '../../teaching/episodes/cluster-result.js';
import { phrase } from '../phrases.js';
import { takeoverCausePhrases } from './election-causes.js';
import { lossReasonPhrases, splitPhrases } from './election-outcomes.js';
import { withShortCommand } from './phrase-parts.js';
import { firstEntryPlaceholderValues } from './side-effects.js';

type ResultOf<Kind extends ClusterResult['kind']> = Extract<ClusterResult, { kind: Kind }>;

const withCounts = <O extends ClusterResult>(outcome: O) => ({
  ...outcome,
  up: outcome.present.length,
  nodes: outcome.present.length + outcome.absent.length,
});

const MAX_NAMED_WRITES = 3;

/** Names a few writes. Of a longer list, it names the first and counts the others. */
function writeNamePhrases(writes: readonly IndexedEntry[]) {
  const names = writes.map((write) => phrase('listed-write', firstEntryPlaceholderValues([write])));
  return names.length > MAX_NAMED_WRITES
    ? [...names.slice(0, 1), phrase('other-entries', { count: names.length - 1 })]
    : names;
}

function droppedPhrases({ leader, dropped }: ClusterResult) {
  if (dropped === null) return [];
  const { writes, contender } = dropped;
  const values = { leader, ...firstEntryPlaceholderValues(writes) };
  return [
    writes.length === 1
      ? phrase('entry-left-behind', values)
      : phrase('entries-left-behind', { leader, entries: writes, names: writeNamePhrases(writes) }),
    ...(contender === null ? [] : [phrase('can-still-commit', { ...values, contender })]),
  ];
}

const leftoverPhrases = ({ leftovers }: ClusterResult) =>
  leftovers === null ? [] : [phrase('leftovers-stay', leftovers)];

function pendingPhrases({ kind, leader, pending, isCorrect }: ClusterResult) {
  if (pending === null || !isCorrect) return [];
  const values = { leader, ...withShortCommand(pending) };
  const isJustNamed = kind === 'took-over';
  if (isJustNamed && pending.first !== undefined)
    return [phrase('each-waits-for-write', { ...values, first: pending.first })];
  const ifKnown = pending.isCommitted ? 'next-marks-this' : 'next-commits-it';
  const short = pending.isCommitted === null ? 'waits-for-new-write' : ifKnown;
  return [phrase(isJustNamed ? short : 'next-marks-it', values), phrase('entry-inherited', values)];
}

const causePhrases = ({ disruption, cause, leader }: ResultOf<'took-over'>) =>
  disruption === null
    ? takeoverCausePhrases(cause)
    : [
        phrase('forced-election', { ...disruption, leader }),
        phrase('pre-vote-prevents', disruption),
      ];

const deposedPhrases = ({ deposed, term }: ClusterResult) =>
  deposed === null ? [] : [phrase('still-thinks-it-leads', { deposed, term })];

const absentPhrases = (outcome: ClusterResult) =>
  outcome.carriesOn && outcome.isCorrect ? [phrase('majority-remains', withCounts(outcome))] : [];

function takeoverTitle(outcome: ResultOf<'took-over'>) {
  const { leader, term, count, pending, previousLeader } = outcome;
  const succession = previousLeader === leader ? 'elected-again' : 'took-over';
  const who = phrase(previousLeader === null ? 'elected-first' : succession, { leader, term });
  if (pending !== null) {
    const values = { who, leader, ...withShortCommand(pending) };
    if (pending.first !== undefined)
      return phrase('writes-unsure', { ...values, first: pending.first });
    if (pending.isCommitted === null) return phrase('write-unsure', values);
    return phrase(pending.isCommitted ? 'write-unnoticed' : 'write-pending', values);
  }
  return phrase(count === 0 ? 'new-leader' : 'committed-kept', { who, leader, term });
}

/** Phrases about outcomes: a title, then its reasons, the most important first. */
export const outcomePhrases = {
  'took-over': (outcome: ResultOf<'took-over'>) => {
    const { leader, count, pending, isUnaware, isGuaranteed } = outcome;
    return [
      takeoverTitle(outcome),
      ...pendingPhrases(outcome),
      ...droppedPhrases(outcome),
      ...causePhrases(outcome),
      ...leftoverPhrases(outcome),
      ...deposedPhrases(outcome),
      ...(isGuaranteed ? [phrase('majority-voted', outcome)] : []),
      ...(count > 0 && isGuaranteed ? [phrase('winner-has-committed', { leader })] : []),
      // With two leaders, the headline says which of them can commit instead.
      ...(outcome.deposed === null ? absentPhrases(outcome) : []),
      ...(isUnaware && pending === null && outcome.isCorrect
        ? [phrase('commit-unknown', { leader })]
        : []),
    ];
  },
  'lost-election': (loss: CurrentLoss) => {
    const { candidate, term, leader, isPreVote } = loss;
    const ofPreVote = loss.absent.length > 0 ? 'pre-vote-stalled' : 'pre-vote-failed';
    return [
      leader === null || isPreVote
        ? phrase(isPreVote ? ofPreVote : 'not-elected', { candidate, term })
        : phrase('another-leads', { candidate, term, leader }),
      ...lossReasonPhrases(loss),
    ];
  },
  'split-election': (split: CurrentSplit) => [
    ...splitPhrases(split),
    ...(split.canTimeoutsEndIt ? [] : [phrase('next-timer')]),
  ],
  repairing: (outcome: ResultOf<'repairing'>) => [
    phrase('leads-differing-logs', outcome),
    phrase('brings-up-to-date', outcome),
  ],
  committing: (outcome: ResultOf<'committing'>) => [
    phrase('keeps-committing', outcome),
    ...deposedPhrases(outcome),
    ...absentPhrases(outcome),
  ],
  'still-leads': (outcome: ResultOf<'still-leads'>) => {
    const { leader, behind, absent, longer, ahead, caughtUp, unmarked, pending, isCorrect } =
      outcome;
    const hasCaughtUp = caughtUp.length > 0;
    const haveSameLog = behind.length + absent.length + longer.length === 0;
    return [
      hasCaughtUp
        ? phrase('have-stored-missing', { ...outcome, count: caughtUp.length })
        : phrase('still-leads', outcome),
      ...(hasCaughtUp ? [] : absentPhrases(outcome)),
      ...(behind.length > 0 ? [phrase('brings-up-to-date', outcome)] : []),
      ...leftoverPhrases(outcome),
      ...droppedPhrases(outcome),
      ...pendingPhrases(outcome),
      ...(unmarked !== null && pending === null && isCorrect
        ? [phrase('next-marks-it', { leader, ...withShortCommand(unmarked) })]
        : []),
      ...deposedPhrases(outcome),
      ...(longer.length > 0 && outcome.leftovers === null
        ? [phrase('longer-logs', { ...outcome, count: longer.length })]
        : []),
      ...(ahead.length > 0 ? [phrase('applied-more', { ...outcome, count: ahead.length })] : []),
      ...(hasCaughtUp && isCorrect ? [phrase('leader-resends', outcome)] : []),
      ...(outcome.isUnchallenged && isCorrect ? [phrase('heartbeats-suffice', outcome)] : []),
      ...(haveSameLog
        ? [phrase(outcome.hasNonMembers ? 'members-have-same-log' : 'have-same-log', outcome)]
        : []),
    ];
  },
};
