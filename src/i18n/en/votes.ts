/** Texts for the table of votes. */
export const enVotes = {
  title: 'Votes by term',
  outcome: 'Outcome',
  none: 'No election yet.',
  won: (id: string) => `${id} won`,
  hadLeader: 'had a leader',
  beforeRun: 'before the run began',
  count: (votes: number, of: number) => `${votes} of ${of}`,
  countedVoters: (voters: number, of: number) =>
    `counted ${voters} of ${of} ${of === 1 ? 'server' : 'servers'}`,
  wonWith: (votes: number, of: number, late: number) =>
    `with ${votes} of ${of}${late > 0 ? `; ${late} more came later` : ''}`,
  rivals: '2 leaders',
  given: (votes: number) => (votes === 1 ? '1 vote' : `${votes} votes`),
  open: 'undecided',
  tally: (counts: ReadonlyMap<string, number>) =>
    Array.from(counts, ([candidate, votes]) => `${candidate}: ${votes}`).join(', '),
  split: 'split vote',
  unreachable: 'no majority reachable',
  stalled: 'no winner for now',
  unanswered: 'too few replies',
  over: 'no winner',
  cell: (voter: string, candidate: string, state: string) => `${voter} ${state} ${candidate}`,
  states: {
    granted: 'cast a vote (not counted yet) for',
    counted: 'voted for',
    refused: 'refused to vote for',
  },
  notVoted: (voter: string) => `${voter} did not vote`,
  inSet: (candidate: string, set: readonly string[], count: number, needed: number) =>
    `${candidate} has votes from ${count} of ${set.join(', ')}; needs ${needed}`,
  terms: (from: number, to: number) => `terms ${from}–${to}`,
  repeated: (candidates: string, terms: number) =>
    `${candidates} started elections in ${terms} more terms, and no leader was elected.`,
  votesFor: (candidate: string) => `Votes for ${candidate}:`,
};

export type VoteWords = typeof enVotes;
