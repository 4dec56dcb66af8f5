import type { Situation } from '../../teaching/explain/situation-types.js';
import { commandInText } from '../short.js';
import { say } from '../texts.js';

type Of<Kind extends Situation['kind']> = Extract<Situation, { kind: Kind }>;

/** Phrases about situations: a title, then its reasons. */
export const situations = {
  'not-begun': (s: Of<'not-begun'>) => {
    const title = say(s.nodes === 1 ? 'one-node' : s.nodes === 3 ? 'three-nodes' : 'nodes', s);
    return s.nodes === 1
      ? [title, say('timer-starts-election')]
      : [title, say('need-leader'), say('timer-starts-election')];
  },
  'no-majority': (s: Of<'no-majority'>) => [say('no-majority', s), say('up-and-needed', s)],
  split: (s: Of<'split'>) => {
    const [only = ''] = s.candidates;
    return s.candidates.length === 1
      ? [say('no-winner', s), say('one-left', { ...s, candidate: only })]
      : [say('split', s), say('votes-split', s), say('next-timer')];
  },
  campaign: (s: Of<'campaign'>) => [say('campaign', s), say('needs', s), say('one-vote-each')],
  'no-leader': () => [say('leaderless'), say('timer-starts-election')],
  replicating: (s: Of<'replicating'>) => [
    say('replicating', { ...s, command: commandInText(s.command) }),
    say(s.copies === 1 ? 'own-copy' : 'copies', s),
  ],
  withheld: (s: Of<'withheld'>) => [
    say('withheld', { ...s, command: commandInText(s.command) }),
    say('entry-from-earlier-term', s),
    ...(s.isCommitted ? [say('committed-before', s)] : []),
  ],
  steady: (s: Of<'steady'>) => {
    if (s.nodes === 1) return [say('is-leading', s), say('only-node')];
    return s.followers.length === 0
      ? [say('is-leading', s), say('no-followers', s)]
      : [
          say('is-leading', s),
          say('followers', { ...s, count: s.followers.length }),
          say('heartbeats', s),
        ];
  },
  unheard: (s: Of<'unheard'>) => [
    say('unheard', s),
    say(s.hearers === 0 ? 'leader-frozen' : 'hearers', s),
  ],
};
