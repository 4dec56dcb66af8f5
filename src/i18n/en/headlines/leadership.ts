/** No-ops, pre-vote, CheckQuorum, leadership transfer and reads. */
export const enLeadershipHeadlines = {
  'stores-no-op': '{node} starts its term with an empty entry at index {index}.',
  'extended-cluster': 'A new cluster starts: {nodes} {nodes|server|servers}, with {names}.',

  // Pre-vote
  'asks-first': '{node} asks whether it would win an election in term {term}.',
  'would-vote': '{node} would vote for {candidate} in term {term}.',
  'would-not-vote-term':
    '{node} would not vote for {candidate} in term {term}: it is already in term {currentTerm}.',
  'would-not-vote-leads': '{node} is the leader, so it would not vote for {candidate}.',
  'would-not-vote-hears': '{node} would not vote for {candidate}: {heard}.',
  'would-not-vote-log':
    '{node} would not vote for {candidate}: it considers its own log more up to date.',
  'counts-support': '{voter} would vote for {node}: that makes {votes} of the {needed} it needs.',
  'hears-no-support':
    '{voter} would not vote for {node}, which has {votes} of the {needed} pre-votes needed.',
  'asks-for-support-again': '{node} asks {from} again for a pre-vote.',
  'no-longer-asks': '{node} no longer needs {from}’s reply to its pre-vote.',
  'heard-leader': 'it heard from a leader {ago} ms ago',
  'heard-by-edit': 'an edited rule makes it act as if it had just heard from a leader',
  'heard-or-started': 'it started up, or heard from a leader, only {ago} ms ago',

  // CheckQuorum
  'ignores-as-leader': '{node} is the leader, so it ignores {candidate}’s request for a vote.',
  'ignores-for-leader': '{node} ignores {candidate}’s request for a vote: {heard}.',
  'steps-down-alone':
    '{node} steps down: in the last {within} ms, it confirmed contact with only {share}.',
  'answers-unknown': '{node} replies to the client: 503, outcome unknown.',

  // Leadership transfer
  'you-transfer': 'You asked {node} to hand over to {to}.',
  'is-to-transfer': '{node} is asked to hand over to {to}.',
  'hands-over': '{node} hands over to {to}.',
  'tells-to-start': '{node} tells {to} to start an election now.',
  'ignores-transfer': '{node} ignores {leader}’s request to take over, sent in term {term}.',
  'gives-up-transfer': '{node} aborts the handover to {to} and accepts requests again.',
  'ends-transfer': '{node} abandons the handover to {to}.',
  'takes-none-now': '{node} rejects commands: it is handing over to {successor}.',
  'answers-transferring': '{node} replies to the client: 503, a handover is in progress.',

  // Reads
  'notes-read-index': '{node} notes its commitIndex, {readIndex}, for the read {command}.',
  'cannot-read-yet': '{node} cannot answer {command} yet.',
  'can-read': '{node} answers {command}: {share} confirmed that it leads.',
  'reads-by-lease': '{node} answers {command} at once: its lease lasts another {left} ms.',
  'reads-locally': '{node} answers {command} from its own state.',

  'leads-already': '{node} is already the leader.',
} as const;
