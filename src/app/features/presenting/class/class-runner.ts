import { sort } from 'd3';
import { isNextEventPast, type RunPoint } from '../../../../core/history/run-point.js';
import { contentOfItem, type ItemContent } from '../../../../formats/class-document.js';
import { LOG_ANSWER_NAMES } from '../../../../teaching/log-questions/log-sheet.js';
import { isOnDetour } from '../../../store/modes/detour.js';
import type { AppState, ActiveClass } from '../../../store/state/app-state.js';
import {
  activeStops,
  currentStop,
  isFollowingScenarioStops,
} from '../../../store/playback/scenario-stops.js';
import { isSignificantEvent } from '../../../store/playback/step-events.js';
import type { Raftarium } from '../../../store/store.js';
import { showsImpossibleLogs } from '../../../ui/shows-impossible-logs.js';
import { CLASS_HASH_PREFIX } from '../../../urls/page-urls.js';
import { showClassAddress } from './class-address.js';
import { addStopsToOwnRun, openClassItem } from './open-class-item.js';
import { resumeReturnToEditor } from './return-to-editor.js';
import { isClassItem, showsLogsOfClass } from '../../../store/modes/class-item.js';

/** A class, and how the address refers to it. */
export interface AddressedClass extends Pick<ActiveClass, 'document' | 'url'> {
  /** The text after `#class=`. It is empty if the class is hosted, or too long for a link. */
  readonly link: string;
}

/** A class, and the index and content of its current item. */
interface ClassPosition extends ItemContent {
  readonly source: AddressedClass;
  readonly at: number;
}

const hashOf = ({ source, at }: ClassPosition): string =>
  `${CLASS_HASH_PREFIX}${source.link}${at === 0 ? '' : `&at=${at + 1}`}`;

/** Presents a class from the item at an index, or from its last item if it has fewer. */
export async function runClass(
  raftarium: Raftarium,
  source: AddressedClass,
  at: number,
): Promise<void> {
  raftarium.setPresenting(true);
  await openItem(raftarium, source, Math.min(at, source.document.items.length - 1), 1);
}

/** Continues a class whose current item is already open, as after a reload. */
export async function resumeClass(
  raftarium: Raftarium,
  source: AddressedClass,
  at: number,
): Promise<void> {
  const item = source.document.items[at];
  if (item === undefined) return;
  const content = contentOfItem(item);
  await addStopsToOwnRun(raftarium, item, content);
  goToNearestDraftedStop(raftarium);
  enterItem(raftarium, { source, at, ...content });
  resumeReturnToEditor(raftarium);
}

/** Drafted stops can change between releases, so a stored position may no longer be at one. */
function goToNearestDraftedStop(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const isDrafted = state.runDescription?.savedAs !== undefined;
  if (!isDrafted || state.isAtStop || !isFollowingScenarioStops(state)) return;
  const { time, moment } = raftarium.playhead();
  // Events that were chosen by hand share one millisecond.
  const [nearest] = sort(
    activeStops(state),
    ({ at }) => Math.abs(at - time),
    ({ events = 0 }) => Math.abs(events - moment.world.events),
  );
  if (nearest !== undefined) raftarium.goToStop(nearest);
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
  const { source, at, logSheet = null } = position;
  const { items } = source.document;
  const item = items[at];
  const isClosed = (state: AppState) =>
    closedAt !== undefined && PICTURE_FIELDS.every((field) => state[field] === closedAt[field]);
  raftarium.startClass({
    document: source.document,
    url: source.url,
    at,
    hash: hashOf(position),
    logSheet,
    comparison:
      item !== undefined && 'comparison' in item
        ? item.comparison
        : (position.document?.compare ?? null),
    openItem(to) {
      if (to === items.length) showClosingSlide(raftarium, position);
      else void openItem(raftarium, source, to, 1);
    },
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
      else void openItem(raftarium, source, at + direction, direction);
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

/** Ends the class wherever its last item is, and leaves any detour. */
function showClosingSlide(raftarium: Raftarium, position: ClassPosition): void {
  raftarium.returnToClassItem();
  if (isOnDetour(raftarium.store.getState())) raftarium.endDetour();
  raftarium.pause();
  setClassPosition(raftarium, position, raftarium.store.getState());
}

/** Returns whether a step leads to another page of the item's logs. */
function hasAnswerToStep({ activeClass, logSheet }: AppState, direction: 1 | -1): boolean {
  if (activeClass?.logSheet == null || logSheet === null) return false;
  const { length } = logSheet.hidden;
  return direction === 1 ? length > 0 : length < LOG_ANSWER_NAMES.length;
}

/** Shows the next or previous answer. If the logs cannot occur, the other questions have no answers and need no press. */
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
  source: AddressedClass,
  at: number,
  direction: 1 | -1,
): Promise<void> {
  const item = source.document.items[at];
  if (item === undefined) return;
  await openClassItem(raftarium, item, direction, (content) => {
    const position = { ...content, source, at };
    if (direction === -1) showSummary(raftarium, position);
    else enterItem(raftarium, position);
    showClassAddress(hashOf(position), source.url);
  });
}

/**
 * Returns whether a step would leave the current item's run, either backwards from the first event or forwards past the
 * last significant event. It is always true for a lesson or a comparison, which check their own boundaries.
 */
function isAtItemBoundary(raftarium: Raftarium, direction: 1 | -1): boolean {
  const { runDescription, comparison } = raftarium.store.getState();
  if (runDescription?.lesson !== undefined || comparison !== null) return true;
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
