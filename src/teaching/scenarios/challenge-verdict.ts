import type { BugName } from '../../core/edits/bugs.js';
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import type { ExpectationStatuses } from './expectation.js';
import { loadScenario } from './load-scenario.js';
import { isBuiltInChallenge, type ChallengeName } from './challenge-names.js';
import type { ScenarioName } from './scenario-names.js';

/** Why an attempt at a built-in challenge does not count. */
export type VoidAttemptReason = 'bug' | 'rules' | 'cluster' | 'disk' | 'steps';

export interface ChallengeVerdict {
  /** The event that solved the challenge, or null if it is unsolved or the attempt does not count. */
  readonly solvedAt: number | null;
  /** The number of actions until the goal was reached, or so far. */
  readonly steps: number;
  readonly voidedBy: VoidAttemptReason | null;
}

/** Losing a disk reaches these goals even in correct Raft, so their texts rule it out. */
const NEEDS_INTACT_DISKS: ReadonlySet<ChallengeName> = new Set([
  'make-figure-8',
  'two-in-one-term',
  'missing-entry',
  'two-answers',
  'change-the-members',
  'forgotten-vote',
  'vote-twice',
  'majority-not-enough',
]);

const MAX_STEPS: Readonly<Partial<Record<ChallengeName, number>>> = { 'two-in-one-term': 5 };

/**
 * Judges an attempt from the status of its goals and the actions before the event number `events`. Actions after the
 * goal was reached are ignored. A challenge from a file allows every action.
 */
export function judgeChallengeAttempt(
  name: ScenarioName | null,
  statuses: ExpectationStatuses,
  actions: readonly UserCommandAtEvent[],
  events = Infinity,
): ChallengeVerdict {
  const reachedAt = statuses.every(({ is }) => is === 'met')
    ? Math.max(0, ...statuses.map(({ event }) => event ?? 0))
    : null;
  const steps = actions.filter(({ after }) => after < (reachedAt ?? events));
  const voidedBy = isBuiltInChallenge(name) ? findVoidReason(name, steps) : null;
  return { solvedAt: voidedBy === null ? reachedAt : null, steps: steps.length, voidedBy };
}

function findVoidReason(
  name: ChallengeName,
  steps: readonly UserCommandAtEvent[],
): VoidAttemptReason | null {
  for (const [
    i,
    {
      timed: { command },
    },
  ] of steps.entries()) {
    if (command.do === 'mistake' && command.mistake !== bugOf(name)) return 'bug';
    if (command.do === 'edit' && Object.keys(command.edits).length > 0) return 'rules';
    if (command.do === 'cluster') return 'cluster';
    if (losesData(command) && NEEDS_INTACT_DISKS.has(name)) return 'disk';
    if (i === MAX_STEPS[name]) return 'steps';
  }
  return null;
}

const losesData = (command: SimulationCommand): boolean =>
  command.do === 'wipe' || (command.do === 'kill' && (command.loses ?? 0) > 0);

function bugOf(name: ChallengeName): BugName | null {
  const commands = loadScenario(name).run.origin.agenda?.map(({ command }) => command);
  return commands?.find((command) => command.do === 'mistake')?.mistake ?? null;
}
