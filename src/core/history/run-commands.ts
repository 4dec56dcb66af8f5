import type { UserCommandAtEvent } from './run-source.js';
import type { RunData } from './run.js';

/** A branch's actions, after those that it shares with its ancestors. */
export function actionsLeadingTo(run: RunData, branch: number): readonly UserCommandAtEvent[] {
  const { parent, fork, actions } = run.branches[branch]!;
  const inherited = parent === null ? [] : actionsLeadingTo(run, parent);
  return [...inherited.filter(({ after }) => after < fork), ...actions];
}
