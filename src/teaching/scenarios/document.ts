import {
  checkVersion,
  VERSION,
  mostNodes,
  readRun,
  toDocument,
  type RunDocument,
} from '../../core/history/run-file.js';
import {
  attempt,
  flag,
  isObject,
  object,
  oneOf,
  orNull,
  some,
  text,
  together,
  usually,
  whole,
  within,
  wrong,
  type Read,
  type Reader,
} from '../../core/history/schema.js';
import type { Expectation } from './expectation.js';
import { expectationsOf, most } from './fields.js';
import { scenarioNames, type ScenarioName } from './names.js';
import type { RecordingName } from './recordings.js';
import { parts, stepsOf, wording, type Step, type Wording } from './steps.js';
import { isLaterClaim, isLaterStep, LATER_NAMES } from './versions.js';

/** A run's title, description and expectations. A null field is taken from the library's scenario of this name. */
export interface Subject {
  readonly name: ScenarioName | null;
  /** The name of a recording that comes with the page. */
  readonly recording?: RecordingName;
  readonly title: Wording | null;
  /** Hint for viewers. */
  readonly watch: Wording | null;
  readonly expect: readonly Expectation[] | null;
  /** Bookmarks, if there are any. */
  readonly marks?: Marks;
  /** The lesson that uses this run. */
  readonly lesson?: Lesson;
  /** The task, if this is a challenge that someone has written. Its goals are the expectations. */
  readonly challenge?: Challenge;
  /** The author's version label, which submitted results contain. */
  readonly version?: string;
}

/** A challenge from a file. */
export interface Challenge {
  readonly goal: Wording;
  readonly hint: Wording | null;
  /** The fewest steps known to solve it. */
  readonly fewest: number | null;
  /** The time in ms at which it opens. */
  readonly from: number;
}

/** Times of a run in ms, each with a letter as in the paper's figures. */
export type Marks = Readonly<Record<string, number>>;

/** One or more runs with steps. */
export interface Lesson {
  /** Identifies progress and results even if the title changes; null if the file has none. */
  readonly name: string | null;
  readonly parts: readonly Part[];
  /** The position of the open run. */
  readonly part: number;
  /** True for a test, which gives no feedback. */
  readonly test: boolean;
}

/** A run of a lesson, before anyone has acted in it. */
export interface Part extends RunDocument {
  readonly from: number;
  readonly steps: readonly Step[];
  readonly expect: readonly Expectation[];
  readonly marks: Marks | undefined;
}

/** A run with its subject, if it has one. */
export interface ScenarioDocument extends RunDocument {
  readonly subject?: Subject;
  /** The sender's note on the opening moment. */
  readonly says?: string;
  /** Earliest opening time in ms. Everything before is played first. */
  readonly from?: number;
}

/** Reads a scenario file (docs/scenarios.md, docs/lessons.md) or a plain run file. Never throws. */
export function readScenario(value: unknown): Read<ScenarioDocument> {
  return attempt((ctx) => {
    checkVersion(value);
    const readers = together(readRun, together(more(mostNodes(value)), about));
    const read = readers(value, '', ctx);
    const { scenario: name, lesson, title, watch, test, next, part, says, ...rest } = read;
    const { challenge: task, version, ...first } = rest;
    const named = version === null ? {} : { version };
    const { run, view, from, steps, expect, marks } = first;
    if (steps.length > 0 || next.length > 0) {
      const all = [toPart(first), ...next];
      within(part, 'part', 0, all.length - 1);
      const about = { name, title, watch, expect: null, ...named };
      return inLesson(about, { name: lesson, parts: all, part, test });
    }
    const isAbout = [name, title, watch, expect, marks ?? null].some((one) => one !== null);
    const challenge = task && { ...task, from };
    if (challenge !== null) {
      if ((expect ?? []).length === 0) wrong('expect', 'goal');
      if (title === null) wrong('title', 'text');
    }
    const also = { ...(marks && { marks }), ...(challenge && { challenge }), ...named };
    const subject = { name, title, watch, expect, ...also };
    return {
      run,
      view,
      ...(from > 0 && { from }),
      ...(says !== null && { says }),
      ...(isAbout && { subject }),
    };
  });
}

/** A lesson, opened at its current run. */
export function inLesson(about: Subject, lesson: Lesson): ScenarioDocument {
  const { marks: _, ...subject } = about;
  const { run, view, from, marks } = lesson.parts[lesson.part] as Part;
  return { run, view, from, subject: { ...subject, ...(marks && { marks }), lesson } };
}

export const LETTERS: readonly string[] = 'abcdefghi'.split('');

const time = whole(0, most.time);

const marks = some(Object.fromEntries(LETTERS.map((one) => [one, time]))) as Reader<Marks>;

/** The fields of a scenario that depend on its number of nodes. */
const more = (nodes: number) =>
  object({
    from: usually(0, time),
    expect: usually(null, orNull(expectationsOf(nodes))),
    steps: usually([], stepsOf(nodes)),
    marks: usually(undefined, marks),
  });

type More = Omit<Part, 'expect'> & { readonly expect: readonly Expectation[] | null };

const toPart = ({ expect, ...rest }: More): Part => ({ ...rest, expect: expect ?? [] });

/** A later run of a lesson: a scenario without its own name. The first run has the version already. */
const further: Reader<Part> = (value, path, ctx) => {
  if (!isObject(value)) return wrong(path, 'object');
  const run = { raftarium: VERSION, ...value };
  return toPart(together(readRun, more(mostNodes(run)))(run, path, ctx));
};

const challenge = object<Omit<Challenge, 'from'>>({
  goal: wording(most.watch),
  hint: usually(null, orNull(wording(most.watch))),
  fewest: usually(null, orNull(whole(0, most.time))),
});

/** The descriptive fields of a scenario. */
const about = object({
  scenario: usually(null, orNull(oneOf(scenarioNames, 'scenario'))),
  lesson: usually(null, orNull(text(most.title))),
  title: usually(null, orNull(wording(most.title))),
  watch: usually(null, orNull(wording(most.watch))),
  says: usually(null, orNull(text(most.says))),
  version: usually(null, orNull(text(most.version))),
  challenge: usually(null, orNull(challenge)),
  test: usually(false, flag),
  next: usually([], parts(further)),
  part: usually(0, whole(0, most.time)),
});

/** The inverse of `parseScenario`: JSON that people can read and write. */
export function toScenario({ run, view, subject, says }: ScenarioDocument): unknown {
  const { name: scenario = null, lesson, marks, challenge, ...rest } = subject ?? {};
  const all = Object.entries({ scenario, ...rest, says: says ?? null });
  const said = Object.fromEntries(all.filter(([, value]) => value !== null));
  const isNew = subject !== undefined && isLater(subject);
  if (lesson === undefined) {
    return {
      ...toDocument(run, view),
      ...(isNew && { raftarium: VERSION }),
      ...said,
      ...(marks && { marks }),
      ...(challenge && writtenTask(challenge)),
    };
  }
  const { name, parts: runs, part, test } = lesson;
  const version = isNew ? { raftarium: VERSION } : {};
  const [first, ...next] = runs.map((one) => ({ ...written(one), ...version }));
  return {
    ...first,
    ...(name !== null && { lesson: name }),
    ...said,
    ...(test && { test }),
    ...(next.length > 0 && { next }),
    ...(part > 0 && { part }),
  };
}

const writtenTask = ({ goal, hint, fewest, from }: Challenge) => ({
  challenge: { goal, ...(hint !== null && { hint }), ...(fewest !== null && { fewest }) },
  ...(from > 0 && { from }),
});

/** True if a subject has anything that the first release does not know. */
function isLater({ name, expect, lesson, challenge, version }: Subject): boolean {
  if (challenge !== undefined || version !== undefined || LATER_NAMES.has(name)) return true;
  if (lesson !== undefined) return lesson.name !== null || lesson.parts.some(isLaterPart);
  return (expect ?? []).some(isLaterClaim);
}

const isLaterPart = ({ expect, steps }: Part) =>
  expect.some(isLaterClaim) || steps.some(isLaterStep);

function written({ run, view, from, steps, expect, marks }: Part): object {
  return {
    ...toDocument(run, view),
    ...(from > 0 && { from }),
    ...(expect.length > 0 && { expect }),
    ...(steps.length > 0 && { steps }),
    ...(marks && { marks }),
  };
}
