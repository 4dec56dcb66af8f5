import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { leaderIn } from './client-calls.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

type Cost = Readonly<Record<'ms' | 'refused' | 'committed' | 'lost', number>>;

/** True if two answers to writes were this far apart, and every count is that of the time since the first. */
const hasCost = ({ history: { clients } }: Scene, { ms, refused, committed, lost }: Cost) =>
  clients
    .gaps()
    .some(
      (gap) =>
        gap.ms === ms &&
        gap.refused === refused &&
        (committed + lost === 0 ||
          (clients.unansweredSince(gap.from.events, true).length === committed &&
            clients.unansweredSince(gap.from.events, false).length === lost)),
    );

export const outageClaims: readonly Claim[] = [
  claim('outage', hasCost),
  claim('outage-refused', hasCost),
  claim('outage-committed', hasCost),
  claim('outage-lost', hasCost),
  claim('outage-both', hasCost),
  claim(
    'unanswered-committed',
    ({ history }, { committed }) => history.clients.unansweredSince(0, true).length >= committed,
  ),
  claim('requests-find-no-leader', ({ after, history }) => {
    const last = history.clients.requests.findLast(({ isAutomatic }) => isAutomatic);
    return leaderIn(after) === undefined && after.stream !== null && last?.status === 'refused';
  }),
];
