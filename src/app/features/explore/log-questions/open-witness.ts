import { logDemoScenarioWords } from '../../../../i18n/catalogs/witness.js';
import {
  tenuresToElect,
  tenuresToCommitEntry,
  tenuresToLoseEntry,
} from '../../../../teaching/log-questions/solver/future-tenures.js';
import type { LogQuestion, PossibleLogs } from '../../../../teaching/log-questions/log-question.js';
import {
  freePlayFromTenures,
  scenarioFromTenures,
  type LogDemoGoal,
} from '../../../../teaching/log-questions/witness/witness-scenario.js';
import { openRunDocumentWithProgress } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { freePlayWorldOf } from './continued-setup.js';

/**
 * Plays a run that produces the question's logs, and then reaches `goal` if one is given. Exit returns to the sheet.
 */
export async function playRunProducingLogs(
  raftarium: Raftarium,
  question: LogQuestion,
  answer: PossibleLogs,
  goal?: LogDemoGoal,
): Promise<void> {
  const { sheet } = raftarium.store.getState();
  const future = goal && { goal, tenures: tenuresToReach(question, answer, goal) ?? [] };
  const scenario = scenarioFromTenures(logDemoScenarioWords, question, answer.tenures, future);
  const suspended = raftarium.captureRun();
  const problems = await openRunDocumentWithProgress(raftarium, scenario);
  if (problems === null) return;
  raftarium.showProblems(problems);
  if (problems.length > 0) return;
  if (sheet !== null) raftarium.showDemonstration(suspended, { sheet });
  raftarium.showDescription();
  raftarium.selectTab('story');
}

function tenuresToReach(question: LogQuestion, answer: PossibleLogs, goal: LogDemoGoal) {
  if (goal.kind === 'elect') return tenuresToElect(question, answer, goal.server);
  if (goal.kind === 'lose') return tenuresToLoseEntry(question, answer, goal.entry);
  return tenuresToCommitEntry(question, answer, goal.entry);
}

/** Starts free play with the question's logs and leader, paused. */
export async function continueFromLogs(
  raftarium: Raftarium,
  question: LogQuestion,
  { tenures }: PossibleLogs,
): Promise<void> {
  const { settings, capabilities } = freePlayWorldOf(raftarium);
  const freePlay = freePlayFromTenures(question, tenures, { settings, capabilities });
  const problems = await openRunDocumentWithProgress(raftarium, freePlay);
  if (problems === null) return;
  raftarium.showProblems(problems);
  if (problems.length === 0) raftarium.selectTab('story');
}
