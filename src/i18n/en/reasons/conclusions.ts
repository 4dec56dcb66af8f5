/** The reasons about conclusions, and a cluster that is waiting. */
export const enConclusionReasons = {
  'read-was-logged': 'The read went through the log, like a write.',
  'brings-up-to-date': '{leader} is bringing {behind} up to date.',
  'write-is-safe':
    'A majority has {count|that entry|the last of them}, which is from {leader}’s own term. Every later leader must have it too.',
  'outlasts-drop':
    'A dropped message does no harm: {leader} sends an entry again until it is confirmed, and waits only for a majority.',
  'heartbeats-go-on':
    'Raft expects messages to get lost: {leader} contacts every follower again with each heartbeat.',
  'had-to-step-down':
    '{node} still acted as a leader, until it saw a higher term and stepped down.',
  'learners-only-copy':
    '{learners} {count|is a learner: it gets|are learners: they get} entries, but {count|is|are} not counted.',
  'majority-is-now': 'A majority is now {needed} {needed|server|servers}.',
  'replies-are-lost': '{leader}’s requests arrive, but too few replies get back.',
  'majority-out-of-reach': '{leader} cannot reach a majority.',
  'each-waits-for-write':
    'These entries are from earlier terms, so {leader} can commit them only together with a new write.',
  'was-on-majority':
    'A majority had stored {command}, so every possible winner had it. {leader} marks it as committed once it commits an entry of its own.',
  'next-marks-it': '{leader} will mark {command} as committed if it commits a new write.',
  'waits-for-new-write':
    '{command} is from an earlier term, so {leader} can commit it only together with a new write.',
  'commit-forgotten':
    '{leader} forgot in its crash which entries are committed. It learns that again by committing an entry of its own term.',
  'commit-unknown':
    '{leader} has entry {index}, but does not know that it is committed. It learns that by committing an entry of its own term.',
  'forced-election':
    '{disruptor}’s failed elections had raised its term, which forced {deposed} to step down.',
  'majority-voted': 'A majority voted for {leader}, so nobody else could win this term.',
  'entry-left-behind': '{command} is not committed, and {leader} does not have it.',
  'entries-left-behind': '{leader} lacks {names}, which are not committed.',
  outage: 'No write was answered for {ms} ms.',
  'outage-refused': 'No write was answered for {ms} ms, and {refused} {refused|was|were} refused.',
  'outage-committed':
    'No write was answered for {ms} ms. {committed} {committed|write is|writes are} committed, although {committed|its client|their clients} got no answer.',
  'outage-lost':
    'No write was answered for {ms} ms. {lost} {lost|write|writes} got no answer, and {lost|is|are} lost.',
  'outage-both':
    'No write was answered for {ms} ms. Of the writes without an answer, {committed} {committed|is|are} committed and {lost} {lost|is|are} lost.',
  'unanswered-committed':
    '{committed} {committed|write is|writes are} committed, although {committed|its client|their clients} got no answer.',
  'requests-find-no-leader':
    'Meanwhile, the clients’ requests are refused, because there is no leader.',
  'leftovers-stay':
    'Heartbeats do not remove the leftover {count|entry|entries} on {holders}, but {leader}’s next write will.',
  'need-leader':
    'They must all hold the same data, so they need a leader. The first server whose timer runs out tries to become it.',
  'timer-starts-election': 'When a server’s election timer runs out, it tries to become leader.',
  'up-and-removable':
    '{up} up, {needed} needed: writes must wait until another server runs, or until the leader removes one that does not.',
  'up-and-needed': '{up} up, {needed} needed: new elections and new writes cannot succeed.',
  needs:
    '{candidates} {count|needs|each need} {needed} of {nodes} votes, including {count|its|their} own.',
  'known-by-messages': 'The page cannot read {leader}’s state, and sees only its messages.',
  'state-unknown': 'The current state of {unseen} is unknown.',
  'own-copy': 'So far the leader knows of one copy, its own.',
  copies: 'So far the leader knows of {copies} copies.',
  'committed-before':
    'Entry {index} is committed already, but {leader} cannot know that until it commits an entry from its own term.',
  'entry-from-earlier-term':
    'Entry {index} is from term {entryTerm}, and {leader} counts copies only of entries from its own term, {term}.',
  'only-node': 'It is the only server.',
  heartbeats: '{leader}’s heartbeats show that it is still alive.',
  'leader-frozen': '{leader} is frozen and sends nothing.',
  reached: '{leader}’s messages reach {reached} of {nodes} servers, including itself.',
  'reaches-voters': '{leader}’s messages reach {share}.',
  'voters-are': '{count|The only voter is|The voters are} {ids}.',
  'supported-by': 'So far {node} counts {share}.',
  'lacks-removal': '{node} doesn’t know it was removed: its log lacks the entry that says so.',
  'still-use-change':
    '{nodes} {count|is still a voter according to its log, so it keeps|are still voters according to their logs, so they keep} trying to get elected.',
  'deleted-to-catch-up':
    '{servers} had to delete {command}, which was never committed and conflicted with the leader’s log.',
  'deleted-several-to-catch-up':
    '{servers} had to delete entries that were never committed and conflicted with the leader’s log.',
} as const;
