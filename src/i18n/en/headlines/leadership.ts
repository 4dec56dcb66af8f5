/** No-ops, pre-vote, CheckQuorum, leadership transfer and reads. */
export const enLeadershipHeadlines = {
  'stores-no-op': '{node} starts its term with an empty entry at index {index}.',
  'no-op-commits': 'Once that entry is committed, so is everything before it.',
  'no-op-term-wrong':
    'It labels the entry with term {term}: correct Raft would use the leader’s own term.',
  'tells-conflict':
    '{node} tells {leader} that its entries from term {ownTerm} begin at index {conflictIndex}.',
  'tells-length': '{node} tells {leader} that its log ends at index {lastLogIndex}.',
  'tells-empty': '{node} tells {leader} that its log is empty.',
  'hint-length':
    '{follower} reported that its log ends at index {last}, so {node} continues right after that.',
  'hint-empty': '{follower} reported that its log is empty, so {node} goes back to the beginning.',
  'hint-shared-term':
    '{follower} reported a conflicting entry from term {conflictTerm}. {node} has entries from that term up to index {last}, so it continues after them.',
  'hint-missing-term':
    '{follower} reported that its entries from term {conflictTerm} begin at index {nextIndex}. {node}’s log has none from that term, so it goes back to that index.',
  'extended-cluster': 'A new cluster starts: {nodes} {nodes|server|servers}, with {names}.',

  // Pre-vote
  'asks-first': '{node} asks whether it would win an election in term {term}.',
  'stays-in-term': '{node} stays in term {currentTerm} until a majority says yes.',
  'would-vote': '{node} would vote for {candidate} in term {term}.',
  'would-vote-because':
    'It has not heard from a leader recently, and has no objection to {candidate}’s log.',
  'would-vote-wrong': 'It is the leader or has recently heard from one: correct Raft would say no.',
  'is-no-vote': 'This is only a pre-vote: the voter’s term stays the same.',
  'would-not-vote-term':
    '{node} would not vote for {candidate} in term {term}: it is already in term {currentTerm}.',
  'would-not-vote-leads': '{node} is the leader, so it would not vote for {candidate}.',
  'would-not-vote-hears': '{node} would not vote for {candidate}: {heard}.',
  'would-not-vote-log':
    '{node} would not vote for {candidate}: it considers its own log more up to date.',
  'leader-is-active': '{node} opposes an election while a leader may still be active.',
  'counts-support': '{voter} would vote for {node}: that makes {votes} of the {needed} it needs.',
  'hears-no-support':
    '{voter} would not vote for {node}, which has {votes} of the {needed} pre-votes needed.',
  'asks-for-support-again': '{node} asks {from} again for a pre-vote for term {term}.',
  'no-longer-asks': '{node} no longer needs {from}’s reply to its pre-vote.',
  'answer-is-no-vote': 'A pre-vote reply never counts as a vote.',
  'heard-leader': 'it heard from a leader {ago} ms ago',
  'heard-by-edit': 'an edited rule makes it act as if it had just heard from a leader',
  'heard-or-started': 'it started up, or heard from a leader, only {ago} ms ago',
  'support-as-vote-wrong':
    'The election has already started: correct Raft would not count a pre-vote reply.',
  'has-support': '{node} has received enough pre-votes.',

  // CheckQuorum
  'ignores-as-leader': '{node} is the leader, so it ignores {candidate}’s request for a vote.',
  'ignores-for-leader': '{node} ignores {candidate}’s request for a vote: {heard}.',
  'cannot-depose': 'This addition to Figure 2 protects a leader that may still be working.',
  'steps-down-alone':
    '{node} steps down: in the last {within} ms, it confirmed contact with only {share}.',
  'counts-itself': 'That includes itself.',
  'could-not-commit':
    'Without a majority it cannot commit anything, so staying leader would only keep clients waiting.',
  'adopts-term-wrong': 'It adopts term {term} anyway, which correct Raft would not do.',
  'may-have-happened': 'The request may or may not take effect.',
  'answers-unknown': '{node} replies to the client: 503, outcome unknown.',

  // Leadership transfer
  'you-transfer': 'You asked {node} to hand over to {to}.',
  'is-to-transfer': '{node} is asked to hand over to {to}.',
  'hands-over': '{node} hands over to {to}.',
  'successor-is-ready': '{to} has already confirmed every entry.',
  'successor-lacks': '{to} still has to confirm {missing} {missing|entry|entries}.',
  'takes-no-commands': 'Meanwhile, {node} must not accept requests.',
  'tells-to-start': '{node} tells {to} to start an election now.',
  'need-not-wait': 'That way, {to} need not wait for its election timer.',
  'was-asked-to-lead': '{node} was asked by the leader to take over.',
  'ignores-transfer': '{node} ignores {leader}’s request to take over, sent in term {term}.',
  'is-in-other-term': '{node} is in term {currentTerm}.',
  'has-no-timer': 'It cannot start an election in its current role.',
  'successor-behind-wrong': '{to} has not confirmed every entry: correct Raft would wait.',
  'stores-in-transfer-wrong':
    'It is handing over leadership: correct Raft would not accept requests now.',
  'gives-up-transfer': '{node} aborts the handover to {to} and accepts requests again.',
  'has-not-taken-over': 'After {ms} ms, it has seen no sign that {to} took over.',
  'ends-transfer': '{node} abandons the handover to {to}.',
  'leads-no-longer': 'It is no longer the leader.',
  'completes-transfer': 'This completes the handover.',
  'takes-none-now': '{node} rejects commands: it is handing over to {successor}.',
  'answers-transferring': '{node} replies to the client: 503, a handover is in progress.',

  // Reads
  'notes-read-index': '{node} notes its commitIndex, {readIndex}, for the read {command}.',
  'no-lease-has-yielded':
    'It cannot trust a lease for the rest of this term, because it sent a TimeoutNow that may still start an election.',
  'no-lease-expired': 'It has no lease, because no majority has confirmed it recently enough.',
  'confirms-first': 'Before it replies, a majority must confirm that it still leads.',
  'cannot-read-yet': '{node} cannot answer {command} yet.',
  'knows-no-commit':
    'It has not marked an entry from its own term as committed, so it cannot be sure which entries are.',
  'can-read': '{node} answers {command}: {share} confirmed that it leads.',
  'nothing-newer': 'So a majority still accepted it as leader after the read arrived.',
  'reads-by-lease': '{node} answers {command} at once: its lease lasts another {left} ms.',
  'nobody-else-until-then':
    'It trusts the clocks, and assumes that no new leader is elected during the lease.',
  'read-too-few-wrong': 'That is too few: correct Raft would wait for more replies.',
  'read-no-commit-in-term-wrong':
    'In correct Raft, the leader first commits an entry from its own term.',
  'read-has-yielded-wrong':
    'It has told another server to take over: correct Raft would no longer trust its lease.',
  'read-expired-wrong': 'In correct Raft, the lease would have expired by now.',
  'reads-locally': '{node} answers {command} from its own state.',
  'may-be-stale': 'The answer may be stale, because no other server is consulted.',

  'leads-already': '{node} is already the leader.',
} as const;
