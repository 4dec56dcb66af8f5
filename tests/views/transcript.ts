/*
 * Records what the page says and emphasises while stepping, playing, reading the Story and presenting a draft.
 * `npm run compare-views -- --transcript` runs it with two arguments: the file to write, and a pattern for names.
 */
import { writeFileSync } from 'node:fs';
import { deliverMessages } from '../../src/app/features/controls/faults/deliver-messages.js';
import {
  answerLessonQuestion,
  openLessonStep,
  performLessonAction,
} from '../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import { toRunDocument } from '../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { listNextEventChoices } from '../../src/core/simulation/next-event-choices.js';
import { enStory } from '../../src/i18n/en/story.js';
import { loadAllLanguages, loadedWords } from '../../src/i18n/languages.js';
import { zhStory } from '../../src/i18n/zh/story.js';
import { LESSON_NAMES, type LessonName } from '../../src/teaching/scenarios/lesson-names.js';
import { SCENARIO_NAMES, type ScenarioName } from '../../src/teaching/scenarios/scenario-names.js';
import { openAsItem } from '../support/drafted-class.js';
import { scenarioAt } from '../support/opened-scenario.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { formatStoryRow, listStoryRows } from '../support/story-rows.js';
import { createRandom, randomCapabilities, randomCommand } from '../truth/runs.js';
import { createScreenRecorder } from './transcript-screen.js';

const MAX_EVENTS = 200;
const MAX_FRAMES = 1000;
const FRAME_MS = 500;
const RANDOM_RUNS = 10;
const STORY_WORDS = { en: enStory, zh: zhStory };

const eventOf = (page: Raftarium): number => page.playhead().moment.world.events;

/** Returns a function that gives a line for each part of the screen, with the activity and the place in the run. */
function createScreenLines(page: Raftarium, activity: string): () => string[] {
  const readScreen = createScreenRecorder(page);
  return () =>
    Object.entries(readScreen()).map(
      ([part, text]) => `${activity}\t${eventOf(page)}\t${part}\t${text}`,
    );
}

function* storyLines(page: Raftarium): Generator<string> {
  for (const row of listStoryRows(page.playhead().moment))
    for (const language of ['en', 'zh'] as const) {
      const [story, { facts }] = [STORY_WORDS[language], loadedWords(language)];
      const { text, detail = '' } = formatStoryRow(row, story, facts);
      yield `story\t${row.event}\trow-${language}\t${text} | ${detail}`;
    }
}

function* steppingLines(page: Raftarium, end: number): Generator<string> {
  const screenLines = createScreenLines(page, 'step');
  page.seekEvent(0);
  yield* screenLines();
  for (let step = 0; step < MAX_EVENTS && eventOf(page) < end; step++) {
    page.stepOver(1);
    yield* screenLines();
  }
}

/** Plays while `goesOn` is true, and gives the lines that differ from those of the previous frame. */
function* playingLines(
  page: Raftarium,
  activity: string,
  goesOn: () => boolean,
): Generator<string> {
  const screenLines = createScreenLines(page, activity);
  let previous = new Set<string>();
  for (let frame = 1; frame < MAX_FRAMES && goesOn(); frame++) {
    const before = page.store.getState();
    if (!before.playing) page.play();
    page.tick(FRAME_MS, frame * FRAME_MS);
    if (page.store.getState() === before) continue;
    const lines = screenLines();
    for (const line of lines) if (!previous.has(line)) yield line;
    previous = new Set(lines);
  }
}

function* stopLines(page: Raftarium, activity: string): Generator<string> {
  const screenLines = createScreenLines(page, activity);
  for (const stop of activeStops(page.store.getState())) {
    page.goToStop(stop);
    yield* screenLines();
  }
}

/** Records a run up to its playhead. */
async function recordRun(page: Raftarium): Promise<string[]> {
  const end = eventOf(page);
  const { run, view } = toRunDocument(page);
  const lines = [...storyLines(page), ...steppingLines(page, end)];
  page.seekEvent(0);
  lines.push(...playingLines(page, 'play', () => eventOf(page) < end), ...stopLines(page, 'stop'));
  // Some random commands are valid in a store, but not in a link.
  const item = await openAsItem({ run, view }).catch(() => null);
  return item === null ? lines : [...lines, ...stopLines(item, 'draft')];
}

function recordScenario(name: ScenarioName): Promise<string[]> {
  const page = scenarioAt(name);
  const endsAt = page.store.getState().runDescription?.outline?.stops.at(-1)?.at ?? 600;
  while (page.playhead().time < endsAt && eventOf(page) < MAX_EVENTS) page.stepEvent();
  return recordRun(page);
}

async function recordLesson(name: LessonName): Promise<string[]> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openLessonByName(page, name);
  const description = page.store.getState().runDescription!;
  const lines: string[] = [];
  for (let step = 0; step < countLessonSteps(description.lesson!); step++) {
    openLessonStep(page, description, step);
    lines.push(...createScreenLines(page, `${step + 1} opens`)());
    answerLessonQuestion(page, null);
    performLessonAction(page);
    lines.push(...playingLines(page, `${step + 1} plays`, () => page.store.getState().playing));
  }
  return lines;
}

/** Even seeds deliver messages by hand, one at a time or all at once. */
async function recordRandomRun(seed: number): Promise<string[]> {
  const random = createRandom(seed);
  const capabilities = seed % 3 === 0 ? randomCapabilities(random) : [];
  const origin = { seed, nodes: random.pick([3, 3, 5]), capabilities };
  const page = createRaftarium(origin, returningVisitorPreferences);
  const screenLines = createScreenLines(page, 'act');
  const lines: string[] = [];
  while (eventOf(page) < 120) {
    const { world } = page.playhead().moment;
    const { messages } = listNextEventChoices(world);
    if (random.chance(0.1)) page.dispatch(randomCommand(world, random));
    else if (seed % 2 === 1 || messages.length === 0) page.stepEvent();
    else deliverMessages(page, random.chance(0.2) ? messages : [random.pick(messages)]);
    lines.push(...screenLines());
  }
  return [...lines, ...(await recordRun(page))];
}

const recorders = [
  ...SCENARIO_NAMES.map((name) => [`scenario-${name}`, () => recordScenario(name)] as const),
  ...LESSON_NAMES.map((name) => [`lesson-${name}`, () => recordLesson(name)] as const),
  ...Array.from({ length: RANDOM_RUNS }, (_, i) => i + 1).map(
    (seed) => [`seed-${seed}`, () => recordRandomRun(seed)] as const,
  ),
];

// Playback gives up a frame after some real time, which would make the transcript depend on the machine.
performance.now = () => 0;
await loadAllLanguages();
const [file = '', pattern = '.'] = process.argv.slice(2);
let transcript = '';
for (const [name, recordOne] of recorders)
  if (new RegExp(pattern, 'i').test(name))
    for (const line of await recordOne()) transcript += `${name}\t${line.replaceAll('\n', ' ')}\n`;
writeFileSync(file, transcript);
