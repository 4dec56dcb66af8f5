import { actionsLeadingTo } from '../core/history/run-commands.js';
import { toComparableJson } from '../core/history/run-file-json.js';
import { CHALLENGE_GOALS } from '../teaching/scenarios/challenge-goals.js';
import {
  judgeChallengeAttempt,
  type VoidAttemptReason,
} from '../teaching/scenarios/challenge-verdict.js';
import type { ExpectationStatuses, Goal } from '../teaching/scenarios/expectation.js';
import { textInFirstLanguage } from '../teaching/scenarios/localized-text.js';
import { loadScenario } from '../teaching/scenarios/load-scenario.js';
import { playScenario } from '../teaching/scenarios/play-scenario.js';
import type { ScenarioDocument } from '../teaching/scenarios/scenario-document.js';
import { isBuiltInChallenge } from '../teaching/scenarios/challenge-names.js';
import { resultChecksum, type LessonResult } from './lesson-result.js';
import { decodeRunLink } from './run-link.js';

/** A submitted run that was replayed. */
export interface ReplayedChallengeSolution {
  /** The number of steps with which it solves its challenge; null if it does not. */
  readonly steps: number | null;
  /** Why the attempt does not count, if it broke a rule of the challenge. */
  readonly voidedBy?: VoidAttemptReason;
  /** Identifies the starting point and goals of a challenge from a file, which the run itself contains. */
  readonly task: string | null;
  /**
   * The solving actions and their times, for detecting copied solutions. Pauses are not included. The field is omitted
   * if the student took every action at the start of the challenge, because independent solutions are then often
   * identical.
   */
  readonly moves?: string;
  /** The actions that led to the goal. They stay the same however long the run is continued afterwards. */
  readonly attempt?: string;
}

/**
 * Replays a student's submitted run, or returns null if its challenge is unknown. The run counts as a solution only if
 * it has the challenge's starting state and reaches the goal by allowed actions.
 */
export async function replayChallengeSolution({
  about,
  run,
}: Pick<LessonResult, 'about' | 'run'>): Promise<ReplayedChallengeSolution | null> {
  const parsed = run === null ? null : await decodeRunLink(run);
  if (parsed === null || !parsed.ok) return null;
  const { runDescription, run: data, view } = parsed.value;
  const { name = null, title = null, challenge } = runDescription ?? {};
  const builtIn = isBuiltInChallenge(name) ? loadScenario(name) : null;
  if (builtIn === null && challenge === undefined) return null;
  if (about !== (builtIn === null ? textInFirstLanguage(title ?? '') : name)) return null;
  const goals = isBuiltInChallenge(name) ? CHALLENGE_GOALS[name] : (runDescription?.expect ?? []);
  const originJson = toComparableJson(data.origin);
  if (builtIn !== null && toComparableJson(builtIn.run.origin) !== originJson) return null;
  const task = builtIn === null ? resultChecksum(`${originJson} ${JSON.stringify(goals)}`) : null;
  const statuses = replayGoals(parsed.value, goals);
  if (statuses === null) return { steps: null, task };
  const actions = actionsLeadingTo(data, view.branch);
  const { solvedAt, steps, voidedBy } = judgeChallengeAttempt(name, statuses, actions);
  if (solvedAt === null) return { steps: null, task, ...(voidedBy !== null && { voidedBy }) };
  const moves = actions.map(({ timed }) => timed);
  const opensAt = (builtIn ?? challenge)?.from ?? 0;
  const isDistinctive = moves.some(({ at }) => at > opensAt);
  const attempt = JSON.stringify(moves.slice(0, steps));
  return { steps, task, attempt, ...(isDistinctive && { moves: JSON.stringify(moves) }) };
}

/** The status of the goals at the end of a run, or null if the run is too long. */
function replayGoals(
  document: ScenarioDocument,
  goals: readonly Goal[],
): ExpectationStatuses | null {
  try {
    return playScenario(document, goals).statuses;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
