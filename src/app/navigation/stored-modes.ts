/* Saves the modes that a run's file does not contain, and enters them again after a reload. */
import { parseRunFile, formatRunFile } from '../../formats/run-file.js';
import { loadFaults } from '../features/controls/faults/lazy.js';
import { loadPredict } from '../features/controls/predict/lazy.js';
import { loadLesson } from '../features/course/lesson/lazy.js';
import { loadNodeKnowledge } from '../features/panels/server-knowledge/lazy.js';
import { loadViolations } from '../features/panels/violations/lazy.js';
import { isOnDetour } from '../store/modes/detour.js';
import { runToReturnTo } from '../store/modes/mode-stack.js';
import { toRunDocument } from '../store/runs/run-document.js';
import type {
  StoredClassSlide,
  StoredDetour,
  StoredMode,
} from '../store/runs/saved-browser-tab.js';
import {
  byHandToolOf,
  lessonProgressOf,
  predictionStateOf,
  type AppState,
  type DetourStart,
} from '../store/state/app-state.js';
import type { Raftarium } from '../store/store.js';

/** Returns the active modes, the outermost first. */
export function serializeModes(raftarium: Raftarium): readonly StoredMode[] {
  const state = raftarium.store.getState();
  const { modeStack, tool, viewpoint } = state;
  const modes: StoredMode[] = [];
  for (const entry of modeStack) {
    if (entry.mode === 'counterexample') modes.push({ mode: entry.mode, subject: entry.subject });
    if (entry.mode === 'demonstration')
      modes.push({ mode: entry.mode, leftSheet: entry.leftSheet });
    if (entry.mode === 'detour' && isOnDetour(state))
      modes.push(serializeDetour(raftarium, entry.returnTo));
  }
  const prediction = predictionStateOf(tool);
  if (prediction !== undefined) {
    const { answerCount, correctCount } = prediction;
    modes.push({ mode: 'predict', answerCount, correctCount });
  }
  if (byHandToolOf(tool) !== undefined) modes.push({ mode: 'by-hand' });
  if (viewpoint !== null) modes.push({ mode: 'viewpoint', node: viewpoint.node });
  return modes;
}

function serializeDetour(
  raftarium: Raftarium,
  { branch, playhead, tab }: DetourStart,
): StoredDetour {
  const { runDescription, tool } = raftarium.store.getState();
  const progress = lessonProgressOf(tool);
  return {
    mode: 'detour',
    branch: raftarium.run().branches.findIndex(({ id }) => id === branch),
    events: playhead.moment.world.events,
    time: playhead.time,
    stopNumber: playhead.stopNumber,
    tab,
    lesson:
      runDescription === null || progress === undefined
        ? null
        : [formatRunFile({ ...toRunDocument(raftarium), runDescription }), progress],
  };
}

export function serializeClassSlide(state: AppState): StoredClassSlide | null {
  const { activeClass, logSheet } = state;
  if (activeClass === null) return null;
  const isOfItem = logSheet !== null && logSheet.question === activeClass.logSheet?.question;
  return {
    isClosing: activeClass.slideAt(state) === 'end',
    hiddenAnswers: isOfItem ? logSheet.hidden : null,
  };
}

/** Shows the stored slide of a class that has just been resumed. */
export function restoreClassSlide(
  { store }: Raftarium,
  { isClosing, hiddenAnswers }: StoredClassSlide,
): void {
  const { activeClass } = store.getState();
  if (activeClass?.logSheet != null && hiddenAnswers !== null)
    store.setState({ logSheet: { ...activeClass.logSheet, hidden: hiddenAnswers } });
  if (isClosing) activeClass?.openItem(activeClass.document.items.length);
}

/** Enters the modes in the run that was just reopened. */
export async function restoreModes(
  raftarium: Raftarium,
  modes: readonly StoredMode[],
): Promise<void> {
  for (const mode of modes) await restoreMode(raftarium, mode);
}

async function restoreMode(raftarium: Raftarium, stored: StoredMode): Promise<void> {
  switch (stored.mode) {
    case 'counterexample': {
      const { planCounterexample } = await loadViolations();
      const plan = planCounterexample(raftarium.run().origin, stored.subject);
      return raftarium.markAsCounterexample(plan);
    }
    case 'demonstration': {
      const returnTo = runToReturnTo(raftarium.store.getState());
      return returnTo === null
        ? undefined
        : raftarium.showDemonstration(returnTo, stored.leftSheet);
    }
    case 'detour':
      return restoreDetour(raftarium, stored);
    case 'predict':
      return (await loadPredict()).continuePredicting(raftarium, stored);
    case 'by-hand':
      return (await loadFaults()).startManualMode(raftarium);
    case 'viewpoint':
      return (await loadNodeKnowledge()).toggleNodeView(raftarium, stored.node);
  }
}

async function restoreDetour(
  raftarium: Raftarium,
  { branch: branchIndex, events, time, stopNumber, tab, lesson }: StoredDetour,
): Promise<void> {
  const run = raftarium.run();
  const branch = run.branches[branchIndex];
  if (branch === undefined || branch.tip.world.events < events) return;
  const playhead = { moment: run.at(branch.id, events), time, stopNumber };
  // A lesson's detour is saved without the run description, so the lesson is restored separately.
  if (lesson !== null) await resumeStoredLesson(raftarium, lesson, branch.id);
  raftarium.markAsDetour({ branch: branch.id, playhead, tab });
}

async function resumeStoredLesson(
  raftarium: Raftarium,
  [file, progress]: NonNullable<StoredDetour['lesson']>,
  path: number,
): Promise<void> {
  const parsed = parseRunFile(file, file.length);
  if (!parsed.ok || parsed.value.runDescription === undefined) return;
  const { resumeLessonOnDetour } = await loadLesson();
  resumeLessonOnDetour(raftarium, parsed.value.runDescription, { ...progress, path });
}
