/** Texts about the harm of a bug that breaks no safety property, and about the same run with correct Raft. */
export const enDemonstrationEndHeadlines = {
  'harm-elections': 'The servers have started {withBug} needless {withBug|election|elections}.',
  'unharmed-elections': 'Bug: {bug}. With correct Raft, the first leader would still lead.',
  'harm-successors': 'A healthy leader has been replaced.',
  'unharmed-successors': 'Bug: {bug}. With correct Raft, the first leader would still lead.',
  'harm-repeated': 'A follower has received {withBug} {withBug|entry|entries} that it already had.',
  'unharmed-repeated': 'Bug: {bug}. With correct Raft, no entry would be sent twice here.',
  'harm-leaderless': 'The cluster has had no leader for {withBug} ms in all.',
  'unharmed-leaderless': 'Bug: {bug}. With correct Raft, it would be {withoutBug} ms.',
  'harm-stale': 'An old leader still leads, {withBug} ms after it heard of a higher term.',
  'unharmed-stale': 'Bug: {bug}. With correct Raft, it would have stepped down at once.',
  'harm-committed': 'No server has marked any entry as committed.',
  'unharmed-committed':
    'Bug: {bug}. With correct Raft, the leader’s commitIndex would be {withoutBug} by now.',
  'harm-votes': 'A server has voted twice in one term.',
  'unharmed-votes': 'Bug: {bug}. With correct Raft, it would have refused the second vote.',
} as const;
