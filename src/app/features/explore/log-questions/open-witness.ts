import { logDemoScenarioWords } from '../../../../i18n/catalogs/witness.js';
import {
  countEarlierEntries,
  withEarlierEntries,
} from '../../../../teaching/log-questions/earlier-entries.js';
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
  given: LogQuestion,
  answer: PossibleLogs,
  givenGoal?: LogDemoGoal,
): Promise<void> {
  const { sheet } = raftarium.store.getState();
  const { question, tenures, nextTerm } = withEarlierEntries(given, answer);
  const goal = givenGoal && goalAfter(countEarlierEntries(given), givenGoal);
  const future = goal && {
    goal,
    tenures: tenuresToReach(question, { ...answer, nextTerm }, goal) ?? [],
  };
  const scenario = scenarioFromTenures(logDemoScenarioWords, question, tenures, future);
  const suspended = raftarium.captureRun();
  const problems = await openRunDocumentWithProgress(raftarium, scenario);
  if (problems === null) return;
  raftarium.showProblems(problems);
  if (problems.length > 0) return;
  if (sheet !== null) raftarium.showDemonstration(suspended, { sheet });
  raftarium.showDescription();
  raftarium.selectTab('story');
}

const goalAfter = (earlier: number, goal: LogDemoGoal): LogDemoGoal =>
  goal.kind === 'elect'
    ? goal
    : { ...goal, entry: { ...goal.entry, index: earlier + goal.entry.index } };

function tenuresToReach(question: LogQuestion, answer: PossibleLogs, goal: LogDemoGoal) {
  if (goal.kind === 'elect') return tenuresToElect(question, answer, goal.server);
  if (goal.kind === 'lose') return tenuresToLoseEntry(question, answer, goal.entry);
  return tenuresToCommitEntry(question, answer, goal.entry);
}

/** Starts free play with the question's logs and leader, paused. */
export async function continueFromLogs(
  raftarium: Raftarium,
  given: LogQuestion,
  answer: PossibleLogs,
): Promise<void> {
  const { question, tenures } = withEarlierEntries(given, answer);
  const { settings, capabilities } = freePlayWorldOf(raftarium);
  const freePlay = freePlayFromTenures(question, tenures, { settings, capabilities });
  const problems = await openRunDocumentWithProgress(raftarium, freePlay);
  if (problems === null) return;
  raftarium.showProblems(problems);
  if (problems.length === 0) raftarium.selectTab('story');
}
