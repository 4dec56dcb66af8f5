import { findServer } from '../../core/simulation/world.js';
import { isRunPausedBySheet } from '../store/modes/page-modes.js';
import { currentStop } from '../store/playback/scenario-stops.js';
import type { Raftarium } from '../store/store.js';
import { toggleLinkCut } from '../features/controls/actions/toggle-link.js';
import { findLoadedLogQuestions } from '../features/explore/log-questions/lazy.js';
import {
  playbackActionForKey,
  type PlaybackTarget,
} from '../features/controls/playback/playback-keys.js';
import { startRunWithNewSeed } from '../features/controls/setup/start-run-with-new-seed.js';
import { zoomTimeWindow } from '../diagrams/timeline/time-window.js';
import { handleEscapeKey } from './escape-key.js';
import { isShortcutHidden } from './hidden-shortcuts.js';
import { isAwaitingQuizAnswer } from '../store/modes/is-awaiting-quiz-answer.js';
import { loadBlackScreen } from '../features/presenting/presenter/lazy.js';
import { loadScenarios } from '../features/course/scenarios/lazy.js';
import { loadCauses } from '../features/controls/why/lazy.js';
import { loadFaults } from '../features/controls/faults/lazy.js';
import { loadPredict } from '../features/controls/predict/lazy.js';
import { isClassItem, isInClass, showsLogsOfClass } from '../store/modes/class-item.js';
import { isOnDetour } from '../store/modes/detour.js';
import { mainViewOf } from '../store/modes/authored-picture.js';

/** Distance of a step with Shift and an arrow key, in ms. */
const SHIFT_ARROW_STEP_MS = 10;

/** The action of a keyboard shortcut; null for a key without one, or if it does not apply now. */
export function shortcutActionFor(
  raftarium: Raftarium,
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
): (() => void) | null {
  const state = raftarium.store.getState();
  const { selection, preferences, presenting, liveSource, activeClass } = state;
  const direction = shiftKey ? -1 : 1;
  const lowerKey = key.toLowerCase();
  if (
    shiftKey &&
    (presenting || state.sheet === null) &&
    activeClass !== null &&
    /^Page(Down|Up)$/.test(key)
  )
    return () => activeClass.openItem(activeClass.at + (key === 'PageDown' ? 1 : -1));
  if (state.sheet !== null && /^\S$/.test(key)) {
    // In a sheet, a character is no shortcut, except for Help and a clicker's keys for the black screen.
    if (!(presenting ? '?b.' : '?').includes(lowerKey)) return null;
  } else if (isRunPausedBySheet(state) && key !== 'Escape') {
    if (state.sheet === 'logs') return logAnswerActionFor(raftarium, key);
    // In presenter mode, let the key through, because a clicker's next step closes the sheet.
    if (!presenting) return null;
  }
  const withSelectedNode = (action: (id: string) => void) =>
    selection?.kind === 'node' ? () => action(selection.id) : null;
  const withSelectedMessage = (action: (id: number) => void) =>
    selection?.kind === 'message' && !selection.hasEnded
      ? () => action(selection.exchange.id)
      : null;
  if (shiftKey && /^Arrow(Right|Left)$/.test(key))
    return () =>
      raftarium.seekBy(key === 'ArrowRight' ? SHIFT_ARROW_STEP_MS : -SHIFT_ARROW_STEP_MS);
  const playback = playbackActionForKey(playerOf(raftarium), key, presenting);
  if (playback !== null) return playback;
  if (isShortcutHidden(state, lowerKey, shiftKey)) return null;
  switch (lowerKey) {
    case 'b':
    case '.':
      return () => void loadBlackScreen().then(({ blackOutScreen }) => blackOutScreen(raftarium));
    case 'e':
      return () => raftarium.jumpToLandmark('election', direction);
    case 'c':
      return () => raftarium.jumpToLandmark('commit', direction);
    case 'a':
      return () => raftarium.jumpToLandmark('action', direction);
    case 'q':
      return () => raftarium.updatePreferences({ skipQuiet: !preferences.skipQuiet });
    case 'w':
      return () =>
        void loadCauses().then(({ explainOrStepThroughCauses }) =>
          explainOrStepThroughCauses(raftarium, shiftKey ? 1 : -1),
        );
    case 'v':
      return () => raftarium.showView(mainViewOf(state) === 'cluster' ? 'space-time' : 'cluster');
    case '[':
      return () => zoomTimeWindow(raftarium, 2);
    case ']':
      return () => zoomTimeWindow(raftarium, 1 / 2);
    case '+':
    case '=':
      return () => raftarium.stepSpeed(1);
    case '-':
      return () => raftarium.stepSpeed(-1);
    case 'r':
      return submitClientRequest;
    case 'k':
      return withSelectedNode((node) => raftarium.dispatch({ do: 'kill', node }));
    case 'u':
      return withSelectedNode((node) => raftarium.dispatch({ do: 'restart', node }));
    case 't':
      return withSelectedNode((node) => raftarium.dispatch({ do: 'time-out', node }));
    case 'f':
      return withSelectedNode((node) =>
        raftarium.dispatch({ do: isFrozen(raftarium, node) ? 'thaw' : 'freeze', node }),
      );
    case 'd':
      return withSelectedMessage((exchange) => raftarium.dispatch({ do: 'drop', exchange }));
    case 'l':
      return withSelectedMessage((exchange) =>
        raftarium.dispatch({ do: 'delay', exchange, by: 50 }),
      );
    case 's':
      return withSelectedMessage((exchange) => raftarium.dispatch({ do: 'duplicate', exchange }));
    case 'n':
      if (shiftKey) return () => startRunWithNewSeed(raftarium);
      return withSelectedMessage((exchange) => raftarium.dispatch({ do: 'deliver', exchange }));
    case 'x':
      return selection?.kind === 'link'
        ? () => toggleLinkCut(raftarium, selection.from, selection.to)
        : null;
    case 'h':
      return () => void loadFaults().then((tools) => tools.toggleManualMode(raftarium));
    case 'g':
      return () =>
        void loadPredict().then((predicting) => predicting.togglePredictionMode(raftarium));
    case 'i':
      if (presenting && state.tab === 'inspect') return () => raftarium.hideControls();
      return () => raftarium.selectTab(state.tab === 'inspect' ? 'story' : 'inspect');
    case 'p':
      return () => raftarium.setPresenting(!presenting);
    case 'm':
      return liveSource === null ? () => raftarium.toggleSheet('break-it') : null;
    case '?':
      return () => raftarium.toggleSheet('help');
    case 'escape':
      return () => handleEscapeKey(raftarium);
    default:
      return /^[1-9]$/.test(lowerKey) ? digitAction(raftarium, Number(lowerKey)) : null;
  }
}

/**
 * Returns the action of a clicker key in "Ask about any logs". The keys reveal the answers one by one, and page through
 * long answers. Outside presenter mode, it returns null once all answers are revealed, so that the key scrolls
 * normally.
 */
function logAnswerActionFor(raftarium: Raftarium, key: string): (() => void) | null {
  const { presenting, logSheet } = raftarium.store.getState();
  if (!presenting && logSheet?.hidden.length === 0) return null;
  const step = (direction: 1 | -1) => {
    const state = raftarium.store.getState();
    const isAtEnd = state.activeClass?.slideAt(state) === 'end';
    if (!isAtEnd && findLoadedLogQuestions()?.pageThroughAnswers(direction)) return;
    if (showsLogsOfClass(state)) state.activeClass?.stepToItem(direction);
    else raftarium.stepLogAnswers(direction);
  };
  const player = { step, toggle: () => step(1), toStart() {}, toEnd() {} };
  return playbackActionForKey(player, key, presenting);
}

const playerOf = (raftarium: Raftarium): PlaybackTarget => ({
  toggle: () =>
    isAwaitingQuizAnswer(raftarium.store.getState())
      ? raftarium.pause()
      : raftarium.togglePlayback(),
  step(direction) {
    const state = raftarium.store.getState();
    // Many clickers send the arrow keys, and a step would show the moments that the lecturer has left out.
    if (isInClass(state) && isClassItem(state) && !isOnDetour(state))
      raftarium.stepByStop(direction);
    else raftarium.stepOver(direction);
  },
  stepByStop(direction) {
    const state = raftarium.store.getState();
    // Outside a class, stepping past a scenario's end opens the suggested next scenario. Stepping back from a
    // scenario's start returns to the previous scenario.
    const place = isInClass(state) ? undefined : currentStop(state)?.place;
    if (direction === 1 && place === 'end')
      void loadScenarios().then(({ openSuggestedScenario }) => openSuggestedScenario(raftarium));
    else if (direction === -1 && place === 'start')
      void loadScenarios().then(({ returnToEarlierScenario }) =>
        returnToEarlierScenario(raftarium),
      );
    else raftarium.stepByStop(direction);
  },
  toStart: () => raftarium.seekStart(),
  toEnd: () => raftarium.seekEnd(),
});

function isFrozen({ store }: Raftarium, id: string): boolean {
  return findServer(store.getState().moment.world, id)?.status === 'paused';
}

/** A number key chooses an answer if there is a question, and otherwise selects a node. */
function digitAction(raftarium: Raftarium, digit: number): (() => void) | null {
  const { tool, moment } = raftarium.store.getState();
  const choose = tool?.actionForDigit?.(digit);
  if (choose != null) return choose;
  const id = moment.world.servers[digit - 1]?.id;
  return id === undefined ? null : () => raftarium.select({ kind: 'node', id, by: 'key' });
}

function submitClientRequest(): void {
  document.querySelector<HTMLElement>('.acts .client-form [type="submit"]')?.click();
}
