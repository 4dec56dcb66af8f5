import type { ClusterSituation } from '../../teaching/explain/situations/situation-types.js';
import { commandInSentence } from '../short-command-formats.js';
import { phrase } from '../phrases.js';

type SituationOf<Kind extends ClusterSituation['kind']> = Extract<ClusterSituation, { kind: Kind }>;

/** Phrases about situations: a title, then its reasons. */
export const basicSituationPhrases = {
  'not-begun': (situation: SituationOf<'not-begun'>) => {
    if (situation.nodes === 1)
      return [phrase('one-node', situation), phrase('timer-starts-election')];
    const title = phrase(situation.nodes === 3 ? 'three-nodes' : 'nodes', situation);
    return [title, phrase('need-leader'), phrase('timer-starts-election')];
  },
  'no-majority': (situation: SituationOf<'no-majority'>) => [
    phrase('no-majority', situation),
    phrase(situation.canRemoveOne ? 'up-and-removable' : 'up-and-needed', situation),
  ],
  disconnected: (situation: SituationOf<'disconnected'>) => [
    phrase('no-connected-majority', situation),
    phrase('waits-for-links'),
  ],
  campaign: (situation: SituationOf<'campaign'>) => {
    const values = { ...situation, count: situation.candidates.length };
    return [phrase('campaign', values), phrase('needs', values)];
  },
  'no-leader': () => [phrase('leaderless'), phrase('timer-starts-election')],
  'unseen-leader': (situation: SituationOf<'unseen-leader'>) => [
    phrase('leads-by-report', situation),
    phrase('known-by-messages', situation),
  ],
  'partly-seen': ({ leading, unseen }: SituationOf<'partly-seen'>) => [
    leading === null ? phrase('partly-seen') : phrase('is-leading', leading),
    phrase('state-unknown', { unseen }),
    phrase('progress-needs-majority'),
  ],
  replicating: (situation: SituationOf<'replicating'>) => [
    phrase('replicating', { ...situation, command: commandInSentence(situation.command) }),
    ...(situation.isUnheard ? [phrase('too-few-reached')] : []),
    phrase(situation.copies === 1 ? 'own-copy' : 'copies', situation),
  ],
  withheld: (situation: SituationOf<'withheld'>) => [
    phrase(situation.isOnMajority ? 'withheld' : 'not-committed-yet', {
      ...situation,
      command: commandInSentence(situation.command),
    }),
    ...(situation.isCommitted ? [phrase('committed-before', situation)] : []),
    phrase('entry-from-earlier-term', situation),
  ],
  steady: (situation: SituationOf<'steady'>) => [
    phrase('is-leading', situation),
    ...(situation.hasJustWon && situation.nodes > 1 ? [phrase('majority-voted', situation)] : []),
    phrase(situation.nodes === 1 ? 'only-node' : 'heartbeats', situation),
  ],
  'no-replies': (situation: SituationOf<'no-replies'>) => [
    phrase('hears-too-few', situation),
    phrase('heartbeats-prevent-election', situation),
  ],
  unheard: (situation: SituationOf<'unheard'>) => [
    phrase('unheard', situation),
    phrase(situation.reached === 0 ? 'leader-frozen' : 'reached', situation),
  ],
};
