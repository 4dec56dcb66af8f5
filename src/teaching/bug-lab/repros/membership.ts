import { ELECT_S1_COMMAND, type BugRepro } from '../repro-builders.js';

const threeVoters = ['S1', 'S2', 'S3'] as const;

/** Cuts off a majority of the old voters. */
const isolateS2AndS3 = { at: 65, do: 'partition', groups: [['S2', 'S3']] } as const;

/** Bugs in learners, joint consensus and changes of one server at a time. */
export const MEMBERSHIP_BUG_REPROS = {
  // Two of three voters are up, which is not a majority of four.
  'learner-counted': {
    breaks: 'committed',
    nodes: 4,
    members: threeVoters,
    agenda: [
      { at: 0, do: 'kill', node: 'S3' },
      { at: 0, do: 'kill', node: 'S4' },
      ELECT_S1_COMMAND,
      { at: 65, do: 'reconfigure', voters: threeVoters, learners: ['S4'] },
    ],
  },

  // S3 does not learn that it was promoted to voter, and S2 needs S3's vote.
  'learner-refuses-vote': {
    breaks: 'leaderless',
    capabilities: ['single-server'],
    members: ['S1', 'S2'],
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'reconfigure', voters: ['S1', 'S2'], learners: ['S3'] },
      { at: 90, do: 'cut', from: 'S1', to: 'S3' },
      { at: 95, do: 'reconfigure', voters: threeVoters },
      { at: 120, do: 'kill', node: 'S1' },
    ],
  },

  'learner-stands': {
    breaks: 'successors',
    nodes: 4,
    members: threeVoters,
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'reconfigure', voters: threeVoters, learners: ['S4'] },
      { at: 90, do: 'cut', from: 'S1', to: 'S4' },
    ],
  },

  // S2 wins among the old voters, S4 among the new ones.
  'no-joint': {
    breaks: 'election-safety',
    nodes: 5,
    members: threeVoters,
    agenda: [
      ELECT_S1_COMMAND,
      isolateS2AndS3,
      { at: 70, do: 'time-out', node: 'S2' },
      { at: 100, do: 'reconfigure', to: 'S1', voters: ['S1', 'S4', 'S5'] },
      { at: 115, do: 'kill', node: 'S1' },
      { at: 120, do: 'time-out', node: 'S4' },
    ],
  },

  // S1, S4 and S5 are three of five, but only one of the three old voters.
  'one-majority': {
    breaks: 'leader-completeness',
    nodes: 5,
    members: threeVoters,
    agenda: [
      ELECT_S1_COMMAND,
      isolateS2AndS3,
      { at: 70, do: 'reconfigure', voters: ['S1', 'S4', 'S5'] },
      { at: 115, do: 'time-out', node: 'S2' },
    ],
  },

  // Of the new voters, only S4 gets the entry that ends the change.
  'removed-leader-counts-itself': {
    breaks: 'leader-completeness',
    nodes: 4,
    members: threeVoters,
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'reconfigure', voters: ['S2', 'S3', 'S4'] },
      { ...isolateS2AndS3, at: 90 },
      { at: 115, do: 'time-out', node: 'S2' },
    ],
  },

  // S1 and S2 each try to remove the other. S2 commits its change with S3. S1 then wins an election with S4's vote.
  'single-without-no-op': {
    breaks: 'leader-completeness',
    nodes: 4,
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'partition', groups: [['S1']] },
      { at: 65, do: 'reconfigure', voters: ['S1', 'S3', 'S4'] },
      { at: 70, do: 'time-out', node: 'S2' },
      { ...isolateS2AndS3, at: 95 },
      { at: 95, do: 'reconfigure', voters: ['S2', 'S3', 'S4'] },
      { at: 215, do: 'time-out', node: 'S1' },
    ],
  },

  // S1 adds S4 and S5, and commits both changes with them alone.
  'changes-overlap': {
    breaks: 'leader-completeness',
    nodes: 5,
    members: threeVoters,
    agenda: [
      ELECT_S1_COMMAND,
      isolateS2AndS3,
      { at: 70, do: 'reconfigure', voters: [...threeVoters, 'S4'] },
      { at: 95, do: 'reconfigure', voters: [...threeVoters, 'S4', 'S5'] },
      { at: 125, do: 'time-out', node: 'S2' },
    ],
  },
} as const satisfies Record<string, BugRepro>;
