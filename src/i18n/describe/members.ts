import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';

const withLearnerCount = <F extends { readonly learners: readonly string[] }>(fact: F) => ({
  ...fact,
  count: fact.learners.length,
});

function configurationTitle({ node, configuration, before }: FactOfKind<'configured'>) {
  const { learners } = configuration;
  const [[voters = [], next], [old = [], jointVoters]] = [configuration.voters, before.voters];
  if (next !== undefined) return phrase('goes-by-both', { node });
  if (voters.length === 0) return phrase('belongs-nowhere', { node });
  const hasOtherVoters = [...old, ...voters].some((id) => old.includes(id) !== voters.includes(id));
  if (jointVoters !== undefined || hasOtherVoters)
    return phrase('goes-by', { node, voters, count: voters.length });
  return learners.length === 0
    ? phrase('has-no-learners', { node })
    : phrase('has-learners', withLearnerCount({ node, learners }));
}

/** The titles of facts about membership changes (§6, D§4). */
export const membershipTitles = {
  'reconfigure-by-hand': (fact: FactOfKind<'reconfigure-by-hand'>) =>
    phrase(fact.by === 'you' ? 'you-reconfigure' : 'is-to-reconfigure', fact),
  configured: configurationTitle,
  'configuration-refused': (fact: FactOfKind<'configuration-refused'>) =>
    phrase('refuses-change', fact),
  // This wording must also fit a learner that has already caught up, and so is promoted in the same event.
  'catch-up-started': (fact: FactOfKind<'catch-up-started'>) =>
    phrase('promotes-once-caught-up', withLearnerCount(fact)),
  'caught-up': (fact: FactOfKind<'caught-up'>) => phrase('have-caught-up', withLearnerCount(fact)),
  'catch-up-failed': (fact: FactOfKind<'catch-up-failed'>) => phrase('gives-up-change', fact),
};
