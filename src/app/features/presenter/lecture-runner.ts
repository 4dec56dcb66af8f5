import { formatUntrustedName, findSimilarName } from '../../../core/history/did-you-mean.js';
import { isNextEventPast, type RunPoint } from '../../../core/history/run-point.js';
import { LESSON_LOADERS } from '../../../teaching/scenarios/lesson-loaders.js';
import { isOnDetour } from '../../store/modes/detour.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentStop } from '../../store/playback/scenario-stops.js';
import { isSignificantEvent } from '../../store/playback/step-targets.js';
import type { Raftarium } from '../../store/store.js';
import { countLessonSteps } from '../lesson/step-lookup.js';
import { loadLessonFile } from '../lesson/syllabus.js';
import { openLessonStep } from '../lesson/lesson-runner.js';
import { openScenario } from '../scenarios/open-scenario.js';
import {
  formatPlaylistHash,
  ALL_PLAYLIST_ITEMS,
  playlistItemName,
  parsePlaylistHash,
  type PlaylistItem,
} from './playlist.js';
import { replaceHash } from '../../store/util/browser-address.js';

/** Opens the first item of a lecture's link, or the one where the lecturer was. Returns false if it has no items. */
export async function openLectureFromHash(raftarium: Raftarium, hash: string): Promise<boolean> {
  const { items, at, unknown } = parsePlaylistHash(hash);
  if (items.length > 0) {
    raftarium.setPresenting(true);
    await openItem(raftarium, items, at, 1);
  }
  const names = ALL_PLAYLIST_ITEMS.map(playlistItemName);
  raftarium.showProblems(
    unknown.map((name) => ({
      kind: 'unknown',
      path: formatUntrustedName(name),
      nearest: findSimilarName(name, names),
    })),
  );
  return items.length > 0;
}

/** Continues a lecture whose current item is already open, as after a reload. */
export function resumeLectureFromHash(raftarium: Raftarium, hash: string): void {
  const { items, at } = parsePlaylistHash(hash);
  const item = items[at];
  if (item === undefined) return;
  // An open comparison is not saved with the run, so open it again.
  if ('comparison' in item) raftarium.setComparison(item.comparison);
  setLecturePosition(raftarium, items, at);
}

function setLecturePosition(
  raftarium: Raftarium,
  items: readonly PlaylistItem[],
  at: number,
  /**
   * The app state when the lecture's closing slide appeared. The slide stays until the playhead or the lesson step
   * changes.
   */
  closedAt?: AppState,
): void {
  const isClosed = ({ moment, tool, lastStop }: AppState) =>
    moment === closedAt?.moment && tool === closedAt.tool && lastStop === closedAt.lastStop;
  raftarium.startLecture({
    items: items.map(playlistItemName),
    at,
    openItem: (to) => void openItem(raftarium, items, to, 1),
    stepToItem(direction) {
      const state = raftarium.store.getState();
      const to = at + direction;
      const leavesClosingSlide = direction === -1 && isClosed(state);
      if (isComparison(items[at]))
        leaveComparison(raftarium, items, at, leavesClosingSlide ? at : to);
      else if (leavesClosingSlide) showSummary(raftarium, items, at);
      else if (!isAtScenarioBoundary(raftarium, direction)) return false;
      else if (direction === 1 && raftarium.playhead().time < scenarioEnd(raftarium).at)
        showSummary(raftarium, items, at);
      else if (to === items.length) setLecturePosition(raftarium, items, at, state);
      else void openItem(raftarium, items, to, direction);
      return true;
    },
    slideAt(state) {
      if (!state.presenting || state.playing || isOnDetour(state)) return null;
      if (isClosed(state)) return 'end';
      if (state.runDescription?.name == null) return null;
      const stop = currentStop(state);
      if (stop !== null) return stop.place === 'start' ? 'title' : null;
      return state.moment.world.events === scenarioStartEvent(raftarium) ? 'title' : null;
    },
  });
}

const isComparison = (item: PlaylistItem | undefined): boolean =>
  item !== undefined && 'comparison' in item;

/** Opens another item, or the closing slide after the last one. */
function leaveComparison(
  raftarium: Raftarium,
  items: readonly PlaylistItem[],
  at: number,
  to: number,
): void {
  if (to < items.length) {
    void openItem(raftarium, items, to, to < at ? -1 : 1);
    return;
  }
  raftarium.setComparison(null);
  setLecturePosition(raftarium, items, at, raftarium.store.getState());
}

/**
 * Goes to a scenario's last stop, which summarizes the scenario. A lesson stays where it is, because it has its own
 * conclusion.
 */
function showSummary(raftarium: Raftarium, items: readonly PlaylistItem[], at: number): void {
  const end = raftarium.store.getState().runDescription?.outline?.stops.at(-1);
  if (end !== undefined) raftarium.goToStop(end);
  setLecturePosition(raftarium, items, at);
}

/** Opens a lecture item at its start. If the lecturer is stepping backwards, the item opens at its last step. */
async function openItem(
  raftarium: Raftarium,
  items: readonly PlaylistItem[],
  at: number,
  direction: 1 | -1,
): Promise<void> {
  const item = items[at];
  if (item === undefined) return;
  raftarium.setComparison('comparison' in item ? item.comparison : null);
  if ('lesson' in item) {
    const runDescription = await loadLessonFile(LESSON_LOADERS[item.lesson]);
    const last =
      runDescription.lesson === undefined ? 0 : countLessonSteps(runDescription.lesson) - 1;
    openLessonStep(raftarium, runDescription, direction === 1 ? 0 : last);
  } else if ('scenario' in item) {
    openScenario(raftarium, item.scenario);
    raftarium.selectTab('story');
  }
  const opensAtEnd = direction === -1 && !isComparison(item);
  if (opensAtEnd) showSummary(raftarium, items, at);
  else setLecturePosition(raftarium, items, at);
  replaceHash(formatPlaylistHash({ items, at }));
}

/**
 * Returns whether a step would leave the current scenario, either backwards from the first event or forwards past the
 * last significant event. It is always true for a lesson, because a lesson checks its own boundaries.
 */
function isAtScenarioBoundary(raftarium: Raftarium, direction: 1 | -1): boolean {
  const { runDescription } = raftarium.store.getState();
  if (runDescription === null || runDescription.lesson !== undefined) return true;
  const [run, { id }, end] = [raftarium.run(), raftarium.branch(), scenarioEnd(raftarium)];
  let { moment } = raftarium.playhead();
  if (direction === -1) return moment.world.events <= scenarioStartEvent(raftarium);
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
