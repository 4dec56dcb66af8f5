/** Texts about the result of an election, a fault or a request. */
export const enOutcomeHeadlines = {
  'took-over': '{leader} took over',
  'elected-again': '{leader} was elected again',
  'new-leader': '{who} in term {term}.',
  'named-kept': '{who}. Nothing was lost: {commands} {count|is|are} still there.',
  'all-kept':
    '{who}. Nothing was lost: {count|the committed entry is|all committed entries are} still there.',
  'committed-kept': '{who}. Every committed entry is still there.',
  'write-pending': '{who}. {command} is not committed yet.',
  'has-all-committed': 'No committed entry was lost.',
  'entry-dropped':
    '{command} was never committed or confirmed to the client, and {leader} does not have it.',
  'entry-inherited':
    '{command} was never confirmed to the client, but it is still in {leader}’s log.',
  'next-commits-it': 'The next write will commit it too.',
  'commit-unknown': '{leader} will mark the older entries as committed once it commits a new one.',
  'still-thinks-it-leads': '{deposed} has not heard of term {term}, so it still acts as a leader.',
  'majority-remains':
    'The cluster carries on without {absent}, because a majority is left: {up} of {nodes} {nodes|server|servers}.',

  'write-committed': '{leader} has committed {command}.',
  'servers-have-it': 'It is stored on {copies} {copies|server|servers}.',
  'keeps-committing': '{leader} leads term {term} and is committing writes.',
  'committed-so-far': 'So far, {count} {count|entry is|entries are} committed.',

  'brings-up-to-date': '{leader} leads, and is bringing {behind} up to date.',
  'keeps-leading': '{leader} is still the leader, even without {absent}.',
  'all-up-to-date': '{leader} leads, and every server is up to date.',
  'have-whole-log': 'Each of them has every entry in {leader}’s log.',
} as const;
