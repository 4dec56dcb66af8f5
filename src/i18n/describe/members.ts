import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';

const withLearnerCount = <F extends { readonly learners: readonly string[] }>(fact: F) => ({
  ...fact,
  count: fact.learners.length,
});

const configurationChangePhrases = ({
  node,
  how,
  configuration,
  before,
}: FactOfKind<'configured'>) => {
  const {
    voters: [voters = [], next],
    learners,
  } = configuration;
  if (next !== undefined)
    return [
      phrase('goes-by-both', { node }),
      phrase('two-majorities', { node, old: voters, voters: next }),
    ];
  if (voters.length === 0) return [phrase('belongs-nowhere', { node })];
  const title = phrase('goes-by', { node, voters, count: voters.length });
  const [old = [], jointVoters] = before.voters;
  if (jointVoters !== undefined) return [title];
  const changedVoters = [...old, ...voters].filter(
    (id) => old.includes(id) !== voters.includes(id),
  );
  if (changedVoters.length > 1 && how === 'appended')
    return [title, phrase('switches-directly-wrong', { node })];
  if (changedVoters.length > 0) return [title];
  return learners.length === 0
    ? [phrase('has-no-learners', { node })]
    : [
        phrase('has-learners', withLearnerCount({ node, learners })),
        phrase('learners-do-not-count', { node }),
      ];
};

const REASONS = {
  appended: 'counts-at-once',
  received: 'counts-at-once',
  'fell-back': 'configuration-deleted',
  applied: 'counts-once-applied',
} as const;

/** Phrases about membership changes (§6, D§4). */
export const membershipPhrases = {
  'reconfigure-by-hand': (fact: FactOfKind<'reconfigure-by-hand'>) => [
    phrase(fact.by === 'you' ? 'you-reconfigure' : 'is-to-reconfigure', fact),
  ],
  configured: (fact: FactOfKind<'configured'>) =>
    fact.how === 'reported'
      ? configurationChangePhrases(fact)
      : [...configurationChangePhrases(fact), phrase(REASONS[fact.how], fact)],
  'configuration-refused': (fact: FactOfKind<'configuration-refused'>) => [
    phrase('refuses-change', fact),
    phrase(`change-${fact.reason}`, fact),
  ],
  // This wording must also fit a learner that has already caught up, and so is promoted in the same event.
  'catch-up-started': (fact: FactOfKind<'catch-up-started'>) => [
    phrase('promotes-once-caught-up', withLearnerCount(fact)),
    phrase('learners-do-not-count', fact),
  ],
  'caught-up': (fact: FactOfKind<'caught-up'>) => [
    phrase('have-caught-up', withLearnerCount(fact)),
    phrase('round-was-short', fact),
  ],
  'catch-up-failed': (fact: FactOfKind<'catch-up-failed'>) => [
    phrase('gives-up-change', fact),
    phrase(`learners-${fact.reason}`, withLearnerCount(fact)),
  ],
};
