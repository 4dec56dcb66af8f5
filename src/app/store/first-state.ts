import type { Run } from '../../core/history/run.js';
import type { Preferences } from './preferences.js';
import { DEFAULT_SPEED } from './speeds.js';
import type { State } from './state.js';

export function firstState(run: Run, preferences: Preferences): State {
  const branch = run.branch(0);
  return {
    moment: branch.tip,
    branch,
    branches: run.branches,
    subject: null,
    window: null,
    view: 'cluster',
    playing: false,
    greets: false,
    watched: null,
    follows: false,
    speed: DEFAULT_SPEED,
    selection: null,
    tool: null,
    tab: 'log',
    beneath: 'log',
    sheet: null,
    tall: false,
    above: null,
    presenting: false,
    lecture: null,
    desk: null,
    explained: null,
    lens: null,
    asked: null,
    stoppedUnseen: false,
    problems: [],
    notes: null,
    opening: null,
    offered: null,
    remark: null,
    left: null,
    deleted: null,
    before: null,
    preferences,
  };
}
