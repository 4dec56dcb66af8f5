const remark = (one: string, several: string) => (servers: string, count: number) =>
  `${servers} ${count === 1 ? one : several}.`;

export const enRoles = {
  title: 'Roles and server states (Figure 4)',
  about: 'A live diagram shows each server’s role, and why it changes.',
  keywords: 'Figure 4, states, roles, transitions, state diagram',
  arrows: 'Changes of role',
  arrow: (from: string, to: string) => `${from} to ${to}: `,
  takenBy: (servers: string) => `. Just taken by ${servers}.`,
  leaderOrTerm: 'discovers the current leader or a higher term',
  causes: {
    start: 'starts up',
    timeout: 'times out, starts election',
    timeoutAgain: 'times out, new election',
    preVote: 'times out, starts pre-vote',
    preVoteWon: 'wins pre-vote, starts election',
    transfer: 'is told to start an election',
    majority: 'gets votes from a majority',
    claimedWin: 'considers itself elected',
    leaderFound: 'discovers a leader',
    higherTerm: 'discovers a higher term',
    editedRule: 'follows an edited rule',
    noQuorum: 'hears from too few servers',
    removed: 'is no longer a voter',
  },
  remarks: {
    down: remark('is down, so it has no role', 'are down, so they have no role'),
    unreachable: remark(
      'is unreachable, so its role is unknown',
      'are unreachable, so their roles are unknown',
    ),
    paused: remark('is frozen', 'are frozen'),
    preCandidate: remark('is only a pre-candidate', 'are only pre-candidates'),
    learner: remark('sees itself as a learner', 'see themselves as learners'),
    outsider: remark('does not see itself as a member', 'do not see themselves as members'),
  },
};

export type RoleWords = typeof enRoles;
