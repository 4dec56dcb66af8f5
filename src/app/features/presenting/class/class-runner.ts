import { formatUntrustedName, findSimilarName } from '../../../../core/history/did-you-mean.js';
import { isNextEventPast, type RunPoint } from '../../../../core/history/run-point.js';
import { isOnDetour } from '../../../store/modes/detour.js';
import type { AppState } from '../../../store/state/app-state.js';
import { currentStop } from '../../../store/playback/scenario-stops.js';
import { isSignificantEvent } from '../../../store/playback/step-targets.js';
import type { Raftarium } from '../../../store/store.js';
import { showsImpossibleLogs } from '../../../ui/shows-impossible-logs.js';
import { readLinkedItem, type LinkedContent } from './linked-item.js';
import { addStopsToOwnRun, openClassItem } from './open-class-item.js';
import {
  formatClassHash,
  ALL_CLASS_ITEMS,
  classItemName,
  parseClassHash,
  type ClassItem,
} from './class-items.js';
import { resumeReturnToEditor } from './return-to-editor.js';
import { replaceHash } from '../../../store/util/browser-address.js';
import { isClassItem, showsLogsOfClass } from '../../../store/modes/class-item.js';

/** A class's items, and the index and content of the current one. */
interface ClassPosition extends LinkedContent {
  readonly items: readonly ClassItem[];
  readonly at: number;
}

/** Opens the first item of a class's link, or the one where the lecturer was. Returns false if it has no items. */
export async function openClassFromHash(raftarium: Raftarium, hash: string): Promise<boolean> {
  const { items, at, unknown } = parseClassHash(hash);
  if (items.length > 0) {
    raftarium.setPresenting(true);
    await openItem(raftarium, items, at, 1);
  }
  const names = ALL_CLASS_ITEMS.map(classItemName);
  if (unknown.length > 0)
    raftarium.showProblems(
      unknown.map((name) => ({
        kind: 'unknown',
        path: formatUntrustedName(name),
        nearest: findSimilarName(name, names),
      })),
    );
  return items.length > 0;
}

/** Continues a class whose current item is already open, as after a reload. */
export async function resumeClassFromHash(raftarium: Raftarium, hash: string): Promise<void> {
  const { items, at } = parseClassHash(hash);
  const item = items[at];
  if (item === undefined) return;
  const content = 'kind' in item ? await readLinkedItem(item) : {};
  await addStopsToOwnRun(raftarium, item, content);
  enterItem(raftarium, { items, at, ...content });
  resumeReturnToEditor(raftarium);
}

/** Makes the open run the current item, and shows the item's logs or comparison over it. */
function enterItem(raftarium: Raftarium, position: ClassPosition): void {
  raftarium.markAsClassItem();
  setClassPosition(raftarium, position);
  raftarium.returnToClassItem();
}

/** The fields of the state that determine which picture the class sees. */
const PICTURE_FIELDS = ['moment', 'tool', 'lastStop', 'sheet', 'logSheet', 'comparison'] as const;

function setClassPosition(
  raftarium: Raftarium,
  position: ClassPosition,
  /**
   * The app state when the class's closing slide appeared. The slide stays until the picture changes.
   */
  closedAt?: AppState,
): void {
  const { items, at, logSheet = null } = position;
  const item = items[at];
  const isClosed = (state: AppState) =>
    closedAt !== undefined && PICTURE_FIELDS.every((field) => state[field] === closedAt[field]);
  raftarium.startClass({
    items: items.map(classItemName),
    at,
    hash: formatClassHash(position),
    logSheet,
    comparison: item !== undefined && 'comparison' in item ? item.comparison : null,
    openItem: (to) => void openItem(raftarium, items, to, 1),
    stepToItem(direction) {
      const state = raftarium.store.getState();
      if (!isClassItem(state)) return false;
      if (isClosed(state)) {
        if (direction === -1) showSummary(raftarium, position);
      } else if (logSheet !== null && !showsLogsOfClass(state)) raftarium.returnToClassItem();
      else if (hasAnswerToStep(state, direction)) stepAnswers(raftarium, direction);
      else if (!isAtItemBoundary(raftarium, direction)) return false;
      else if (direction === 1 && raftarium.playhead().time < scenarioEnd(raftarium).at)
        showSummary(raftarium, position);
      else if (at + direction === items.length) setClassPosition(raftarium, position, state);
      else void openItem(raftarium, items, at + direction, direction);
      return true;
    },
    slideAt(state) {
      if (!state.presenting || state.playing || isOnDetour(state) || !isClassItem(state))
        return null;
      if (isClosed(state)) return 'end';
      if (state.runDescription?.name == null) return null;
      const stop = currentStop(state);
      if (stop !== null) return stop.place === 'start' ? 'title' : null;
      return state.moment.world.events === scenarioStartEvent(raftarium) ? 'title' : null;
    },
  });
}

/** Returns whether a step reveals an answer about the item's logs, or hides one that the lecturer had hidden. */
function hasAnswerToStep({ activeClass, logSheet }: AppState, direction: 1 | -1): boolean {
  if (activeClass?.logSheet == null || logSheet === null) return false;
  const { length } = logSheet.hidden;
  return direction === 1 ? length > 0 : length < activeClass.logSheet.hidden.length;
}

/** Reveals or hides one answer. If the logs cannot occur, the other questions have no answers and need no press. */
function stepAnswers(raftarium: Raftarium, direction: 1 | -1): void {
  do raftarium.stepLogAnswers(direction);
  while (showsImpossibleLogs() && hasAnswerToStep(raftarium.store.getState(), direction));
}

/**
 * Goes to a run's last stop, or reveals all answers about logs. A lesson stays where
 * it is, because it has its own conclusion.
 */
function showSummary(raftarium: Raftarium, position: ClassPosition): void {
  const end = raftarium.store.getState().runDescription?.outline?.stops.at(-1);
  if (end !== undefined) raftarium.goToStop(end);
  enterItem(raftarium, position);
  if (position.logSheet !== undefined) raftarium.showLogSheet({ ...position.logSheet, hidden: [] });
}

/** Opens a class item at its start. If the lecturer is stepping backwards, the item opens at its last step. */
async function openItem(
  raftarium: Raftarium,
  items: readonly ClassItem[],
  at: number,
  direction: 1 | -1,
): Promise<void> {
  const item = items[at];
  if (item === undefined) return;
  await openClassItem(raftarium, item, direction, (content) => {
    const position = { ...content, items, at };
    if (direction === -1) showSummary(raftarium, position);
    else enterItem(raftarium, position);
    replaceHash(formatClassHash(position));
    // The sheet stays open between two items with logs, and would keep its scroll position.
    if (content.logSheet !== undefined)
      document.querySelector('.sheet')?.scrollTo({ top: 0, behavior: 'instant' });
  });
}

/**
 * Returns whether a step would leave the current item's run, either backwards from the first event or forwards past the
 * last significant event. It is always true for a lesson, because a lesson checks its own boundaries.
 */
function isAtItemBoundary(raftarium: Raftarium, direction: 1 | -1): boolean {
  const { runDescription } = raftarium.store.getState();
  if (runDescription?.lesson !== undefined) return true;
  const [run, { id }] = [raftarium.run(), raftarium.branch()];
  let { moment } = raftarium.playhead();
  if (direction === -1) return moment.world.events <= scenarioStartEvent(raftarium);
  const end = scenarioEnd(raftarium);
  while (!isNextEventPast(end, moment.world, run.nextAt(id, moment))) {
    const before = moment.world;
    moment = run.peek(id, moment);
    if (isSignificantEvent(before, moment)) return false;
  }
  return true;
}

/** The point by which the current scenario has shown everything. */
function scenarioEnd({ store }: Raftarium): RunPoint {
  return store.getState().runDescription?.outline?.stops.at(-1) ?? { at: 0 };
}

/** The number of events after which the current scenario opens. */
function scenarioStartEvent(raftarium: Raftarium): number {
  const start = raftarium.store.getState().runDescription?.outline?.stops[0];
  return start === undefined
    ? 0
    : (start.events ?? raftarium.run().atTime(0, start.at).world.events);
}
