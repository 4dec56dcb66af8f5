import { isJsonObject, ownField } from '../../../core/history/json-validators.js';
import { INTRODUCTION_NAME } from '../../../teaching/scenarios/lesson-names.js';
import { parseRunFile } from '../../run-file.js';

/** The panel's tab for each stored name. The tabs that are not listed have become Story. */
const PANEL_TABS: ReadonlyMap<unknown, string> = new Map([
  ['inspect', 'inspect'],
  ['state', 'inspect'],
  ['causes', 'inspect'],
  ['votes', 'votes'],
  ['roles', 'roles'],
  ['rules', 'rules'],
  ['code', 'rules'],
]);

/**
 * Converts the list that a browser tab has stored for a reload to today's list. Older lists are shorter. They have a
 * detour in place of the modes, and a flag for By hand in place of the choices.
 */
export function upgradeBrowserTab([
  playing,
  run,
  url,
  previousRun = null,
  modes = null,
  ownRuns = null,
  leaderAttempt = null,
  choices = null,
  ...later
]: readonly unknown[]): readonly unknown[] {
  // Without `ownRuns`, the user's own run was stored as the previous run.
  const isPreviousOwn = ownRuns === null && isPlainRun(previousRun);
  return [
    playing,
    run,
    isOtherLessonAtIntroduction(run, url) ? '' : url,
    isPreviousOwn ? null : previousRun,
    Array.isArray(modes) ? modes : toModes(modes, choices === true),
    isPreviousOwn ? { covered: null, replaced: previousRun, undone: null } : ownRuns,
    leaderAttempt,
    isJsonObject(choices) ? choices : null,
    ...later,
  ];
}

function isPlainRun(file: unknown): boolean {
  const parsed = typeof file === 'string' ? parseRunFile(file, file.length) : null;
  return parsed?.ok === true && parsed.value.runDescription === undefined;
}

/** The introduction's address once showed lessons of the course. A reload must not take them for its content. */
function isOtherLessonAtIntroduction(run: unknown, url: unknown): boolean {
  const lesson = typeof run === 'string' ? /^ {2}"lesson": "(.*)"/m.exec(run)?.[1] : undefined;
  const nameInUrl = /(?:\/lesson\/|#lesson=)([^/?#]+)/.exec(String(url))?.[1];
  return nameInUrl === INTRODUCTION_NAME && lesson !== undefined && lesson !== nameInUrl;
}

function toModes(detour: unknown, isByHand: boolean): readonly unknown[] {
  const detours = isJsonObject(detour)
    ? [{ ...detour, mode: 'detour', tab: PANEL_TABS.get(ownField(detour, 'tab')) ?? 'story' }]
    : [];
  return isByHand ? [...detours, { mode: 'by-hand' }] : detours;
}
