import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { Run } from '../../../src/core/history/run.js';
import type { Lesson, LessonPart } from '../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import {
  PAGE_PARTS_IN_COURSE_ORDER,
  hiddenPagePartsAt,
  type PagePart,
} from '../../../src/teaching/scenarios/hidden-page-parts.js';
import {
  validateLessonStep,
  type LessonProblemKind,
} from '../../../src/teaching/scenarios/validate-lesson.js';
import { CORE_LESSON_NAMES, LESSON_NAMES } from '../../../src/teaching/scenarios/lesson-names.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';
import type { LessonAnswer, LessonStep } from '../../../src/teaching/scenarios/lesson-steps.js';
import { computeStepRanges } from '../../../src/teaching/scenarios/lesson-step-ranges.js';
import { roleOrStatusOf } from '../../../src/core/server/raft-server.js';
import { runLinkCodec } from '../../../src/formats/run-link-codec.js';

const FOLDER = 'src/teaching/scenarios/lessons';

function lessonIn(json: unknown): Lesson {
  const read = parseScenario(json);
  if (!read.ok || read.ignored) throw new Error(JSON.stringify(read));
  return read.value.runDescription!.lesson!;
}

const fileOf = (name: string): unknown =>
  JSON.parse(readFileSync(`${FOLDER}/${name}.json`, 'utf8'));

/** The problems of each step of a run. */
const problemsIn = (part: LessonPart) =>
  computeStepRanges(part).map((range, i) => validateLessonStep(part.steps[i]!, range));

/** Everything a step can mention after a number of events: running nodes, the leader, and the logs. */
function serversAt(run: Run, events: number) {
  let moment = run.at(0, 0);
  while (moment.world.events < events) moment = run.next(0, moment);
  return moment.world.servers.map((server) => ({
    id: server.id,
    standing: roleOrStatusOf(server),
    term: server.node.currentTerm,
    log: [...server.node.log],
  }));
}

const page = readFileSync('docs/reference/lessons.md', 'utf8');
const example = JSON.parse(/```json\n([\s\S]*?)```/.exec(page)?.[1] ?? '') as {
  steps: LessonStep[];
};

describe('The course', () => {
  it('has no untranslated text in any step', () => {
    const untranslated = /"(say|ask|do|seen|reply|chapter|nextLabel)":"[^"]+"/g;
    const steps = LESSON_NAMES.flatMap((name) =>
      lessonIn(fileOf(name)).parts.flatMap((part) => part.steps),
    );
    expect(JSON.stringify(steps).match(untranslated)).toBeNull();
  });

  it('lists every lesson file', () => {
    expect(LESSON_NAMES.map((name) => `${name}.json`).toSorted()).toEqual(
      readdirSync(FOLDER).toSorted(),
    );
  });

  it.each(LESSON_NAMES)(
    '%s has valid steps, replays as saved and meets its expectations',
    { tags: 'slow' },
    (name) => {
      const { parts } = lessonIn(fileOf(name));
      for (const part of parts) {
        expect(problemsIn(part)).toEqual(part.steps.map(() => []));
        expect(
          part.steps.flatMap(({ answers = [] }) => answers).filter(({ reply }) => reply === ''),
        ).toEqual([]);
        const { statuses, difference } = playScenario(part, part.expect);
        expect(difference).toBeNull();
        expect(statuses.map(({ is }) => is)).toEqual(part.expect.map(() => 'met'));
      }
    },
  );

  it.each(LESSON_NAMES)(
    '%s keeps roles, terms and logs unchanged while a step waits for the learner',
    { tags: 'slow' },
    (name) => {
      for (const part of lessonIn(fileOf(name)).parts) {
        const run = SavedRunReplayer.of(part.run).run;
        const ranges = computeStepRanges(part).filter(({ acts }) => acts !== null);
        for (const { begins, acts } of ranges) {
          expect(serversAt(run, acts! - 1)).toEqual(serversAt(run, begins));
        }
      }
    },
  );

  it.each(LESSON_NAMES)('%s does not give away a correct answer by its form', (name) => {
    const questions = lessonIn(fileOf(name)).parts.flatMap(({ steps }) =>
      steps.flatMap(({ ask, answers }) => (answers === undefined ? [] : [{ ask, answers }])),
    );
    for (const language of ['en', 'zh'] as const) {
      // True if an answer contains a reason.
      const givesReason = ({ say }: LessonAnswer) =>
        /[,，:：]/.test((say as Record<'en' | 'zh', string>)[language]);
      const standOut = questions.filter(({ answers }) => {
        const right = answers.find((one) => one.right)!;
        return answers.every((one) => one === right || givesReason(one) !== givesReason(right));
      });
      expect(standOut.map(({ ask }) => ask)).toEqual([]);
    }
  });

  it('reveals the parts of the page in order, and never hides one again', () => {
    const shown = CORE_LESSON_NAMES.flatMap((name) => {
      const lesson = lessonIn(fileOf(name));
      const steps = lesson.parts.flatMap((part) => part.steps);
      return steps.map(
        (_, step) => PAGE_PARTS_IN_COURSE_ORDER.length - 1 - hiddenPagePartsAt(lesson, step).length,
      );
    });
    expect(shown).toEqual(shown.toSorted((a, b) => a - b));
    // No step of the course is about a tab of the panel, which is the last part.
    expect([...new Set(shown)]).toEqual(PAGE_PARTS_IN_COURSE_ORDER.slice(0, -1).map((_, i) => i));
  });

  /** Words that must not appear before their part of the page is visible. */
  const WORDS: Partial<Record<PagePart, RegExp>> = {
    elections:
      /\b(lead(er|s|ing)?|candidates?|vot(e|es|ed|ing)|elect\w*|timers?|heartbeats?|follow(er|s)?)\b|领导|候选|投票|选举|计时器|心跳|跟随/i,
    terms: /\bterms?\b|任期/i,
    log: /\b(clients?|logs?|entry|entries|ind(ex|ices))\b|客户端|日志|条目|索引/i,
    commit: /\bcommit\w*|提交/i,
    next: /“next”|next 标出/,
    details: /\btabs?\b|标签页/,
  };

  it('uses no technical word before the step that introduces its part of the page', () => {
    const texts = CORE_LESSON_NAMES.flatMap((name) => {
      const lesson = lessonIn(fileOf(name));
      const steps = lesson.parts.flatMap((part) => part.steps);
      return steps.map(({ say, ask, answers, points, do: action, seen }, step) => ({
        text: JSON.stringify([say, ask, answers, points, action, seen]),
        later: hiddenPagePartsAt(lesson, step),
      }));
    });
    const early = texts.flatMap(({ text, later }) =>
      later.flatMap((part) => {
        const word = WORDS[part]?.exec(text)?.[0];
        return word === undefined ? [] : [`${word}: ${text}`];
      }),
    );
    expect(early).toEqual([]);
  });

  it.each(LESSON_NAMES)('%s has every text in English and Chinese', (name) => {
    const texts: string[] = [];
    JSON.stringify(fileOf(name), (key, value: unknown) => {
      const isText = [
        'title',
        'watch',
        'say',
        'ask',
        'do',
        'seen',
        'reply',
        'chapter',
        'nextLabel',
        'note',
      ].includes(key);
      if (isText && typeof value === 'object' && value !== null)
        texts.push(Object.keys(value).join());
      return value;
    });
    expect(new Set(texts)).toEqual(new Set(['en,zh']));
  });
});

describe('The lesson on Figure 8', () => {
  const steps = lessonIn(fileOf('own-term')).parts.flatMap((part) => {
    const { run } = SavedRunReplayer.of(part.run);
    return computeStepRanges(part).map(({ begins, ends }, i) => {
      let moment = run.at(0, 0);
      const commands: string[] = [];
      while (moment.world.events < ends) {
        moment = run.next(0, moment);
        const { event, events } = moment.world;
        if (events > begins && event.kind === 'command') commands.push(event.command.do);
      }
      const { say, seen } = part.steps[i]!;
      return { text: JSON.stringify([say, seen]), commands };
    });
  });

  it('says when links are cut, and when they are repaired', () => {
    const doing = (command: string) =>
      steps.filter(({ commands }) => commands.includes(command)).map(({ text }) => text);
    expect(doing('partition').filter((text) => !/cut off|links change/.test(text))).toEqual([]);
    expect(steps.map(({ text }) => text).filter((text) => text.includes('repaired'))).toEqual(
      doing('heal-all'),
    );
  });
});

describe('A lesson', () => {
  it('from the documentation is valid, and its step ends at the documented time', () => {
    const { parts } = lessonIn(example);
    expect(problemsIn(parts[0]!)).toEqual([[]]);
    // S3 is killed at 460 ms, and S2 wins the next election at 649.
    expect(computeStepRanges(parts[0]!)).toMatchObject([{ acts: 20, at: 649, lacks: null }]);
  });

  it('is restored unchanged from a file and from a link', { tags: 'slow' }, () => {
    for (const name of LESSON_NAMES) {
      const file = fileOf(name) as { readonly next?: readonly unknown[] };
      const last = file.next?.length ?? 0;
      const read = parseScenario({ ...file, part: last });
      if (!read.ok) throw new Error(name);
      expect(read.value.runDescription?.lesson?.part).toBe(last);
      const written = scenarioToJson(read.value);
      expect(parseScenario(JSON.parse(JSON.stringify(written)))).toEqual(read);
      expect(parseScenario(runLinkCodec.unpack(runLinkCodec.pack(written)))).toEqual(read);
    }
  });

  const [step] = example.steps as [LessonStep];
  const [wrong, right] = step.answers!;
  const broken: readonly (readonly [
    LessonProblemKind,
    Partial<Record<keyof LessonStep, unknown>>,
  ])[] = [
    ['nothing-to-do', { until: { leader: 'S2' }, do: 'Do it' }],
    ['never-there', { until: { leader: 'S3', term: 9 } }],
    ['half-a-question', { ask: undefined }],
    ['half-a-question', { answers: undefined }],
    ['not-one-right', { answers: [wrong, wrong] }],
    ['not-one-right', { answers: [right, right] }],
    ['only-says', { ask: undefined, answers: undefined, do: undefined, until: undefined }],
    ['not-in-all-languages', { seen: { en: 'S2 leads.' } }],
  ];

  it.each(broken)('is reported when it has the problem %s', (fault, changes) => {
    const agenda = fault === 'nothing-to-do' ? [] : undefined;
    const changed = { ...example, ...(agenda && { agenda }), steps: [{ ...step, ...changes }] };
    const { parts } = lessonIn(JSON.parse(JSON.stringify(changed)));
    expect(problemsIn(parts[0]!)[0]).toContain(fault);
  });

  it('may have a plain string among its translated texts, as the editor adds one', () => {
    const answers = [wrong, right, { say: 'They restart it' }];
    const { parts } = lessonIn({ ...example, steps: [{ ...step, answers }] });
    expect(problemsIn(parts[0]!)).toEqual([[]]);
  });
});
