import { expect } from 'vitest';
import { openBugRepro } from '../../../src/app/features/panels/violations/open-bug-repro.js';
import { openRerunWithoutBug } from '../../../src/app/features/panels/violations/rerun-without-bug.js';
import {
  startPartitionTool,
  toggleManualMode,
} from '../../../src/app/features/controls/faults/fault-tools.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
} from '../../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import {
  continueFromLogs,
  playRunProducingLogs,
} from '../../../src/app/features/explore/log-questions/open-witness.js';
import {
  startAddServerDraft,
  startDraftedMembershipChange,
  startRemoveServerDraft,
} from '../../../src/app/features/controls/members/draft-actions.js';
import { memberSelectionOf } from '../../../src/app/features/controls/members/member-selection.js';
import { openUserFiles } from '../../../src/app/features/explore/open-files/open-files.js';
import { togglePredictionMode } from '../../../src/app/features/controls/predict/prediction-mode.js';
import { showAnswer } from '../../../src/app/features/explore/gallery/open-search-destination.js';
import { openScenario } from '../../../src/app/features/course/scenarios/open-scenario.js';
import { handleEscapeKey } from '../../../src/app/shell/escape-key.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { tryValidate } from '../../../src/core/history/validation.js';
import { commandValidatorFor } from '../../../src/core/history/run-validators.js';
import { Run } from '../../../src/core/history/run.js';
import { answerLogQuestion } from '../../../src/teaching/log-questions/solver/answer-log-question.js';
import type { PossibleLogs } from '../../../src/teaching/log-questions/log-question.js';
import { COMMAND_EXAMPLES } from '../../support/command-examples.js';

/** One click. `choice` is a random natural number, which picks among its variants. */
export type PageAction = (page: Raftarium, choice: number) => unknown;

type PageActions = Readonly<Record<string, PageAction>>;

export const pick = <const Item>(items: readonly Item[], choice: number): Item =>
  items[choice % items.length]!;

const LOGS = { logs: [[1, 1], [1], [1, 2]], leader: 2 };
const ANSWER = answerLogQuestion(LOGS) as PossibleLogs;

async function confirmMembers(page: Raftarium): Promise<void> {
  const draft = memberSelectionOf(page);
  const names = page.run().branches.map(({ name }) => name);
  if (draft?.kind === 'draft' && draft.wanted.voters.length > 0)
    await startDraftedMembershipChange(page, draft);
  expect(
    page
      .run()
      .branches.slice(0, names.length)
      .map(({ name }) => name),
  ).toEqual(names);
}

/** Actions that change the open run. */
export const EDITS = {
  crash: (page) => page.dispatch({ do: 'kill', node: 'S1' }),
  send: (page, choice) => page.sendClientRequest(`SET a = ${choice}`),
  command: (page, choice) => {
    const command = pick(Object.values(COMMAND_EXAMPLES), choice);
    const validate = commandValidatorFor(page.playhead().moment.world.servers.length);
    if (tryValidate((ctx) => validate(command, '', ctx)).ok) page.dispatch(command);
  },
  makeLeader: (page, choice) =>
    page.makeLeader(pick(page.playhead().moment.world.servers, choice).id),
  addServer: (page) => {
    startAddServerDraft(page);
    return confirmMembers(page);
  },
  removeServer: (page) => {
    startRemoveServerDraft(page, 'S2');
    return confirmMembers(page);
  },
  startOver: (page) => page.startOver(),
  fixIt: (page) => openRerunWithoutBug(page, page.playhead().moment, 'Fixed'),
  renameBranch: (page, choice) =>
    page.renameBranch(pick(page.run().branches, choice).id, `Try ${choice}`),
  deleteBranch: (page, choice) => {
    const [, ...others] = page.run().branches;
    if (others.length > 0) page.removeBranch(pick(others, choice).id);
  },
} satisfies PageActions;

/** Actions that give the user another run of their own. */
export const NEW_RUNS = {
  newCluster: (page, seed) =>
    page.startNewRun({ seed, capabilities: pick([[], ['joint-consensus']], seed) }),
  continueFromLogs: (page) => continueFromLogs(page, LOGS, ANSWER),
  openFile: (page, seed) =>
    openUserFiles(page, [new File([JSON.stringify({ raftarium: 1, seed })], 'run.json')]),
} satisfies PageActions;

/** Actions that open prepared content. */
export const OPENINGS = {
  scenario: (page, choice) =>
    openScenario(page, pick(['replication', 'leader-crash', 'figure-8-mistake'], choice)),
  lesson: (page, choice) => openLessonByName(page, pick(['leader', 'write', 'test-a'], choice)),
  showMe: (page) => showAnswer(page, 'two-leaders'),
  showHow: (page) => {
    page.showLogSheet({ question: LOGS, hidden: [] });
    return playRunProducingLogs(page, LOGS, ANSWER);
  },
  knownBug: (page, choice) =>
    openBugRepro(page, pick(Object.keys(BUG_EDITS).slice(0, 4) as BugName[], choice)),
} satisfies PageActions;

/** Actions that change no run. */
export const MOVES = {
  forward: (page, choice) => page.seekBy(choice % 700),
  back: (page, choice) => page.seekBy(-(choice % 300)),
  step: (page) => page.stepEvent(),
  play: (page) => {
    // At a lesson's end, Play opens the next lesson in the background.
    if (activeLessonStep(page.store.getState()) === null) page.play();
  },
  goToBranch: (page, choice) => page.goToBranch(pick(page.run().branches, choice).id),
  lessonStep: (page, choice) => {
    const { runDescription } = page.store.getState();
    if (runDescription !== null) openLessonStep(page, runDescription, choice % 4);
  },
  answer: (page, choice) => answerLessonQuestion(page, choice % 2),
  exit: (page) => page.exit(),
  escape: (page) => handleEscapeKey(page),
  home: (page) => page.exitAll(),
  previousRun: (page) => page.returnToPreviousRun(),
  sheet: (page, choice) => page.toggleSheet(pick(['help', 'setup', 'break-it', 'make'], choice)),
  comparison: (page) => page.setComparison('pre-vote'),
  view: (page, choice) =>
    choice % 2 === 0 ? page.showLogView('values') : page.showView('space-time'),
  inspect: (page) => page.inspect({ kind: 'node', id: 'S1' }),
  tool: (page, choice) =>
    pick(
      [togglePredictionMode, toggleManualMode, startPartitionTool, startAddServerDraft],
      choice,
    )(page),
  present: (page) => page.setPresenting(!page.store.getState().presenting),
  visitRealServers: (page) => {
    page.attachLiveSource({
      run: new Run({ seed: 2 }),
      latestTime: () => 0,
      dispatch() {},
      showUnsupportedNotice() {},
      close() {},
    });
    page.undo();
    page.detachLiveSource();
  },
} satisfies PageActions;
