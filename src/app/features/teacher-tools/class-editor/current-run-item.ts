import type { Moment } from '../../../../core/history/moment.js';
import {
  contentOfItem,
  findBuiltInItem,
  runItemOf,
  type ClassItem,
} from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { describeSetupChange } from '../../course/comparison/describe-setup-change.js';
import { builtInScenarioOf } from '../../../../teaching/scenarios/built-in-scenario.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import { DEFAULT_PLAYBACK_SPEED } from '../../../store/state/playback-speeds.js';
import type { Raftarium } from '../../../store/store.js';
import { needsDraft } from '../../presenting/class/own-run-stops.js';
import { isEditUndecided, markLessonShared } from '../../course/progress/lesson-edit.js';
import { distinctTitle } from './distinct-title.js';
import { ownTitleOf } from './scratch-item.js';

/** Returns the moment at which the open run starts, and its time in ms. */
function startOfRun(page: Raftarium): { readonly moment: Moment; readonly time: number } {
  const { runDescription, branch } = page.store.getState();
  const { at: time = 0, events } = runDescription?.outline?.stops[0] ?? {};
  const moment =
    events !== undefined || time === 0
      ? page.run().at(branch.id, events ?? 0)
      : page.run().atTime(branch.id, time);
  return { moment, time };
}

/**
 * Returns the open run or comparison as an item, or the reason why a class cannot contain it. A run plays from its
 * start, or from the moment that `chooseStart` returns for that start.
 */
export function itemOfCurrentRun(
  page: Raftarium,
  takenTitles: readonly string[] = [],
  chooseStart = (start: Moment): Moment => start,
): ClassItem | 'notSimulated' | 'runTooLong' | 'editUndecided' {
  const { liveSource, runDescription, branch, preferences, comparison } = page.store.getState();
  if (typeof comparison === 'string') return { comparison };
  if (liveSource !== null || page.run().isRecorded) return 'notSimulated';
  if (comparison !== null) {
    const { run, view } = toRunDocument(page);
    const { label } = describeSetupChange(comparison, branch.tip.world, preferences.language);
    const title = distinctTitle(label, takenTitles);
    return unlessTooLong(runItemOf(title, { run, view, compare: comparison }));
  }
  if (isEditUndecided(page.drafts, runDescription)) return 'editUndecided';
  const scenario = findBuiltInItem(`scenario/${builtInScenarioOf(runDescription)}`);
  if (scenario !== undefined && branch.actions.length === 0) return scenario;
  const { says: _, ...document } = toRunDocument(page);
  const { untitled } = presenterWords[preferences.language].editor;
  const title = ownTitleOf(page) || untitled(takenTitles.length + 1);
  const start = startOfRun(page);
  const { events, time } = (
    needsDraft(runDescription, branch) ? chooseStart(start.moment) : start.moment
  ).world;
  // At a high speed, the headline omits its questions and the class cannot follow the messages.
  const speed = Math.min(page.store.getState().speed, DEFAULT_PLAYBACK_SPEED);
  const item = runItemOf(distinctTitle(title, takenTitles), {
    ...document,
    view: {
      branch: document.view.branch,
      events,
      time: Math.max(time, start.time),
      speed,
      selected: null,
    },
  });
  const checked = unlessTooLong(item);
  if (checked === item) markLessonShared(page.drafts, runDescription);
  return checked;
}

const unlessTooLong = (item: ClassItem): ClassItem | 'runTooLong' =>
  contentOfItem(item).problems === undefined ? item : 'runTooLong';
