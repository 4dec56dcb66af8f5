import { describe, expect, it } from 'vitest';
import { findLessonFileNotes } from '../../../../../src/app/features/course/lesson/open-lesson.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { resultChecksum } from '../../../../../src/formats/lesson-result.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../../../../src/teaching/scenarios/scenario-document.js';
import { documentOf } from '../../../../compat/stored-samples.js';

type Choice = readonly (boolean | undefined)[];

const _ = undefined;
const answers = [
  { id: 0, say: 'Yes', right: true, reply: '' },
  { id: 1, say: 'No', right: false, reply: '' },
];

const read = (file: object): ScenarioDocument =>
  documentOf(parseScenario(JSON.parse(JSON.stringify({ seed: 1, title: 'Mine', ...file }))));
const lessonWith = (raftarium: number, choice: Choice): ScenarioDocument =>
  read({ raftarium, steps: choice.map((scored) => ({ ask: 'Is it?', answers, scored })) });
const resultOf = ({ runDescription }: ScenarioDocument) =>
  buildLessonResult(runDescription!, String);
const countedIn = (document: ScenarioDocument): readonly number[] =>
  resultOf(document).choices.map(({ id }) => id);

it.each<[number, Choice, number[]]>([
  [15, [_, _, _], [0, 1, 2]],
  [15, [false, _, _], [1, 2]],
  [15, [false, true, _], [1, 2]],
  [15, [true, _, _], [0, 1, 2]],
  [15, [false, true, true], [1, 2]],
  [15, [false, false, false], []],
  [14, [false, _, _], [1, 2]],
  [14, [_, true, false], [1]],
])(
  'In version %i, scored = %j counts the questions %j, also when it is saved',
  (version, choice, counted) => {
    const lesson = lessonWith(version, choice);
    const saved = scenarioToJson(lesson) as object;
    expect([countedIn(lesson), countedIn(read(saved))]).toEqual([counted, counted]);
  },
);

it('In version 14, a written question with scored = true leaves the other questions scored', () => {
  const steps = [
    { ask: 'Is it?', answers },
    { ask: 'Why?', points: ['So.'], scored: true },
  ];
  expect(countedIn(read({ raftarium: 14, steps }))).toEqual([0]);
});

it('The result of a lesson without questions states no participation', () => {
  expect(resultOf(read({ raftarium: 14, steps: [{ bet: true }] }))).not.toHaveProperty(
    'participation',
  );
});

/** What release c7e6b734 computed. */
const releasedVersion = (choice: Choice): string =>
  resultChecksum(
    JSON.stringify(
      choice.map((scored, id) => ({
        id,
        step: id,
        ask: 'Is it?',
        figure: [],
        answers,
        scored: scored === true ? true : undefined,
      })),
    ),
  ).slice(0, 4);

describe('The version in a result', () => {
  it.each<[Choice, boolean]>([
    [[_, _], true],
    [[true, true], true],
    [[_, true, false], true],
    [[false, _], false],
    [[false, false], false],
  ])('stays as it was released only if the same questions count: %j', (choice, isKept) => {
    expect(resultOf(lessonWith(14, choice)).version === releasedVersion(choice)).toBe(isKept);
  });

  it('changes when one more question counts', () => {
    const [before, after] = [false, _].map((last) => resultOf(lessonWith(15, [true, last])));
    expect(before!.version).not.toBe(after!.version);
  });
});

it.each<[object, object, string[]]>([
  [{ ask: 'Why?', points: ['So.'], scored: true }, {}, ['nothing-to-score']],
  [{ bet: true, scored: false }, {}, ['nothing-to-score']],
  [{ ask: 'Is it?', answers, scored: false }, {}, []],
  [{ bet: true, nextLabel: 'On' }, {}, ['no-next-step']],
  [{ bet: true, nextLabel: 'On' }, { ending: {} }, []],
])('A file with the last step %j and %j opens, with the warnings %j', (step, more, faults) => {
  const steps = [{ ask: 'Is it?', answers, nextLabel: 'On' }, step];
  expect(findLessonFileNotes(read({ raftarium: 14, steps, ...more }).runDescription!)).toEqual(
    faults.map((fault) => ({ fault, run: null, step: 2 })),
  );
});

it('A label for the next step has no effect only in the last run, which the warning names', () => {
  const steps = [{ bet: true, nextLabel: 'On' }];
  const { runDescription } = read({ raftarium: 14, steps, next: [{ seed: 2, steps }] });
  expect(findLessonFileNotes(runDescription!)).toEqual([
    { fault: 'no-next-step', run: 2, step: 1 },
  ]);
});
