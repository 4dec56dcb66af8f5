import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { savePresenterMode } from '../../src/app/features/presenting/presenter/presenter-mode-storage.js';
import { keepPresenterWindowForReload } from '../../src/app/features/presenting/presenter/presenter-window-lifecycle.js';
import { saveChallengeScore } from '../../src/app/features/course/scenarios/challenge-scores.js';
import {
  answerLessonQuestion,
  openLessonStep,
} from '../../src/app/features/course/lesson/lesson-runner.js';
import {
  resetLessonProgress,
  saveFreeTextAnswer,
} from '../../src/app/features/course/progress/progress-storage.js';
import { syncRunWithBrowser } from '../../src/app/navigation/run-url-and-storage-sync.js';
import { readPreferences, writePreferences } from '../../src/app/store/state/preferences.js';
import { readSavedBrowserTab } from '../../src/app/store/runs/saved-browser-tab.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { openTraceFiles } from '../../src/app/store/runs/open-traces.js';
import type { RunDescription } from '../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { fakeHistory } from '../support/fake-history.js';
import { MemoryStorage } from '../support/memory-storage.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { formatOwnTrace, simulateWorlds } from '../support/traces.js';
import { FieldNames } from './field-names.js';

/* A release finds in the browser what earlier ones stored there, so keys and fields keep their names. */

const ADDRESS = 'https://raftarium.example/';

const local = new MemoryStorage();
const session = new MemoryStorage();

beforeEach(() => {
  local.clear();
  session.clear();
  const location = new URL(ADDRESS);
  const tab = Object.assign(new EventTarget(), {
    history: fakeHistory(location),
    location,
    matchMedia: () => ({ matches: false }),
  });
  vi.stubGlobal('window', Object.assign(tab, { parent: tab }));
  vi.stubGlobal(
    'document',
    Object.assign(new EventTarget(), {
      baseURI: ADDRESS,
      querySelector: () => null,
      querySelectorAll: () => [],
    }),
  );
  vi.stubGlobal('navigator', { language: 'en' });
  vi.stubGlobal('localStorage', local);
  vi.stubGlobal('sessionStorage', session);
  // The page saves again a second after each action, which would be after the test.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A lesson with one question. Progress is also cached in memory, so each test uses its own name. */
function lessonNamed(name: string): RunDescription {
  const answers = [
    { say: 'Yes', right: true, reply: 'Yes.' },
    { say: 'No', reply: 'No.' },
  ];
  const steps = [{ ask: 'Is it?', answers, until: { at: 400 } }, { say: 'The end.' }];
  return describedBy({ raftarium: 2, seed: 1, lesson: name, title: name, steps });
}

function describedBy(file: unknown): RunDescription {
  const read = parseScenario(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value.runDescription!;
}

function openPage(): Raftarium {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  syncRunWithBrowser(raftarium);
  return raftarium;
}

/** Leaves the page, and returns what it saved for a reload. */
function leavePage(): readonly unknown[] {
  window.dispatchEvent(new Event('pagehide'));
  expect([...session.keys()]).toContain('raftarium.run');
  return session.parse('raftarium.run') as readonly unknown[];
}

describe('localStorage', () => {
  it('holds the preferences in their released form', () => {
    const released = JSON.parse(
      '{"theme":"dark","language":"zh","text":2,"letterKeys":false,"skipQuiet":false,"everyEvent":true,"newcomer":false}',
    ) as object;
    const defaults = readPreferences();
    // Earlier releases also stored `details`, which is ignored.
    local.setItem('raftarium.preferences', JSON.stringify({ ...released, details: true }));
    const restored = readPreferences();
    local.clear();
    writePreferences(restored, defaults);
    // The switch for stepping through heartbeats has become one of three step sizes.
    const expected = { ...released, everyEvent: undefined, stepSize: 'event' };
    expect(local.parse('raftarium.preferences')).toEqual(expected);
  });

  it('prefers a chosen step size to the released switch', () => {
    local.setItem('raftarium.preferences', '{"everyEvent":true,"stepSize":"round"}');
    expect(readPreferences().stepSize).toBe('round');
  });

  it('holds the best result of each challenge in its released form', () => {
    saveChallengeScore('two-leaders', 3);
    expect([...local]).toEqual([['raftarium.challenges', '{"two-leaders":3}']]);
  });

  it('holds the progress in a lesson with the released fields', () => {
    const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    const file = readFileSync('src/teaching/scenarios/lessons/leases.json', 'utf8');
    const runDescription = describedBy(JSON.parse(file));
    saveFreeTextAnswer(runDescription, 0, 'First try.');
    resetLessonProgress(runDescription);
    openLessonStep(raftarium, runDescription, 0);
    answerLessonQuestion(raftarium, 1);
    saveFreeTextAnswer(runDescription, 1, 'Because.');
    const stored = local.parse('raftarium.lessons') as Record<string, unknown>;
    expect(String(new FieldNames().add('progress', stored['leases']))).toBe(
      'progress.answers: 0\nprogress.wrote: 1\nprogress: answers asked began done finishedAt isSeparate reached restarts step wrote\n',
    );
  });

  it('holds the steps of a teacher’s lesson with the released fields', () => {
    saveFreeTextAnswer(lessonNamed('stored-progress'), 1, 'Because.');
    const [[key, { steps }]] = Object.entries(local.parse('raftarium.lessons') as object) as [
      [string, { steps: unknown[] }],
    ];
    expect([key, steps[0]]).toMatchInlineSnapshot(`
      [
        "stored-progress#y3kys",
        {
          "answers": [
            {
              "id": 0,
              "text": "Yes",
            },
            {
              "id": 1,
              "text": "No",
            },
          ],
          "correctId": 0,
          "id": 0,
          "isIdPermanent": false,
          "picture": "1yghotv",
          "text": "
      Is it?
      ",
        },
      ]
    `);
  });
});

describe('sessionStorage', () => {
  it('marks presenter mode in its released form', () => {
    savePresenterMode(true);
    expect([...session]).toEqual([['raftarium.presenting', 'yes']]);
  });

  it('marks the presenter’s window in its released form', () => {
    const page = { body: { replaceChildren: () => {} }, createElement: () => ({}) };
    keepPresenterWindowForReload({ document: page } as unknown as Window, '');
    expect([...session]).toEqual([['raftarium-desk', 'open']]);
  });

  it('holds a simulated run, the user’s own run and a detour in their released form', () => {
    const raftarium = openPage();
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    openLessonStep(raftarium, lessonNamed('stored-detour'), 0);
    answerLessonQuestion(raftarium, 1);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    const saved = leavePage();
    const runFile: unknown = expect.stringContaining('"raftarium":');
    expect(saved).toEqual([
      expect.any(Boolean),
      runFile,
      ADDRESS,
      null,
      [expect.objectContaining({ mode: 'detour' })],
      { covered: runFile, replaced: null, undone: null },
      null,
      {
        chosenView: null,
        logView: 'logs',
        baseTab: 'story',
        areControlsRequested: false,
        wantsToPlay: true,
      },
      false,
      null,
    ]);
    expect(String(new FieldNames().add('modes', saved[4]))).toBe(
      'modes[].lesson[].said: 0\nmodes[].lesson[]: path said step\nmodes[]: branch events lesson mode tab time\n',
    );
  });

  it('opens the detour and By hand of version 0.1.0 as modes', () => {
    const detour = { branch: 0, events: 9, time: 200, tab: 'votes', lesson: null };
    const old = [false, '{}', ADDRESS, null, detour, null, null, true];
    session.set('raftarium.run', JSON.stringify(old));
    expect(readSavedBrowserTab()).toMatchObject({
      modes: [{ ...detour, mode: 'detour' }, { mode: 'by-hand' }],
      choices: null,
    });
  });

  it('holds a recorded run and its branches with the released fields', async () => {
    const raftarium = openPage();
    const text = formatOwnTrace(simulateWorlds({ seed: 1 }, 500));
    expect(await openTraceFiles(raftarium, [{ name: 'run.jsonl', text }])).toEqual([]);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    await expect(String(new FieldNames().add('files', leavePage()[1]))).toMatchFileSnapshot(
      'snapshots/stored-files.txt',
    );
  });
});

it('history.state keeps the released field `at`', () => {
  openPage();
  expect(JSON.stringify(window.history.state)).toBe('{"at":0}');
});
