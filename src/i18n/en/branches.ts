/** The list of branches, and the comparison of two. */
export const enBranches = {
  name: 'Name of the branch',
  start: 'from the start',
  from: (ms: string) => `from ${ms} ms`,
  here: 'you are here',
  goTo: (name: string) => `Go to “${name}”`,
  rename: (name: string) => `Rename “${name}”`,
  compareWith: (name: string) => `Compare with “${name}”`,
  remove: (name: string) => `Delete “${name}”`,
  note: 'If you go back and act, a new branch starts. The old one is kept.',
  /** The comparison of two branches. */
  compare: {
    title: 'Two branches at the same time',
    parting: (ms: string, event: number) => `They diverge at ${ms} ms, after event ${event}.`,
    shorter: (ms: string) => `The other branch ends at ${ms} ms; you see its last state.`,
    at: (ms: string) => `At ${ms} ms`,
    role: 'role',
    roleIn: (role: string, term: number) => `${role}, term ${term}`,
    nobody: 'none',
    empty: 'empty',
    same: 'The branches match at this point.',
  },
};

export type BranchesWords = typeof enBranches;
