import type { Run } from '../../../core/history/run.js';
import type { Preferences } from './preferences.js';
import { DEFAULT_PLAYBACK_SPEED } from './playback-speeds.js';
import type { AppState } from './app-state.js';
import { createRunState } from './run-state.js';

export function createInitialState(run: Run, preferences: Preferences): AppState {
  const branch = run.branch(0);
  return {
    ...createRunState(),
    moment: branch.tip,
    span: null,
    recap: null,
    isAtRest: false,
    highlight: null,
    isAnimatingHighlight: false,
    isAnimatingStep: false,
    isHighlightSkipped: false,
    isFastForwarding: false,
    struckOutEntries: [],
    branch,
    branches: run.branches,
    chosenView: null,
    logView: 'logs',
    cellsShowCommands: true,
    tooLargeForReplication: null,
    playing: false,
    wantsToPlay: false,
    showsGreeting: false,
    offersFirstLesson: false,
    lastStop: null,
    isAtStop: false,
    comparison: null,
    logSheet: null,
    exerciseCode: '',
    openQuestion: null,
    liveSource: null,
    followsLive: false,
    speed: DEFAULT_PLAYBACK_SPEED,
    tab: 'story',
    baseTab: 'story',
    sheet: null,
    isPanelExpanded: false,
    embedding: 'none',
    embeddedContent: null,
    presenting: false,
    beforePresenting: null,
    activeClass: null,
    presenterWindow: null,
    pausedWhileHidden: false,
    openMenus: [],
    problems: [],
    loadProgress: null,
    attachOffer: '',
    previousRun: null,
    preferences,
  };
}
