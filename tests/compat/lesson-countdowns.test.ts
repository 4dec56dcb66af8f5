import { describe, expect, it } from 'vitest';
import { omittedCountdowns } from '../../src/app/diagrams/stage/labels/use-stage-labels.js';
import { openLessonStep } from '../../src/app/features/course/lesson/lesson-runner.js';
import { updateRunDescription } from '../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { toRunDocument } from '../../src/app/store/runs/run-document.js';
import { contentOfItem, runItemOf } from '../../src/formats/class-document.js';
import { formatClassFile, parseClassFile } from '../../src/formats/class-file.js';
import { decodeRunLink, encodeRunLink } from '../../src/formats/run-link.js';
import { parseScenario } from '../../src/formats/run-file.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../src/teaching/scenarios/scenario-document.js';
import { documentOf, openWithoutNotes } from './stored-samples.js';

/** Release 888b1a75 shows the time left beside all three servers. */
const TIMERS_LESSON = {
  raftarium: 11,
  seed: 1,
  title: 'Timers',
  from: 100,
  steps: [
    {
      say: 'Read the time that is left beside each server.',
      picture: { marks: ['votes'] },
      ask: 'Whose timer has the fewest milliseconds left?',
      answers: [{ say: 'S1' }, { say: 'S2' }, { say: 'S3', right: true }],
      until: { leader: 'S3' },
    },
  ],
};

const lessonOfVersion = (raftarium: number): ScenarioDocument =>
  documentOf(parseScenario({ ...TIMERS_LESSON, raftarium }));

function serversWithoutNumbers(document: ScenarioDocument): readonly string[] {
  const page = openWithoutNotes(document);
  openLessonStep(page, document.runDescription!, 0);
  return omittedCountdowns(page.store.getState());
}

const savedAgain = (document: ScenarioDocument): ScenarioDocument =>
  documentOf(parseScenario(scenarioToJson(document)));

describe.each([
  [11, 'keeps', []],
  [12, 'hides', ['S1', 'S2', 'S3']],
])('A lesson of version %i whose marks omit countdowns %s the numbers', (version, _, hidden) => {
  it('when it is opened', () => {
    expect(serversWithoutNumbers(lessonOfVersion(version))).toEqual(hidden);
  });

  it('when it is saved again', () => {
    expect(serversWithoutNumbers(savedAgain(lessonOfVersion(version)))).toEqual(hidden);
  });

  it('after an edit', () => {
    const page = openWithoutNotes(lessonOfVersion(version));
    updateRunDescription(page, { title: 'Timeouts' });
    expect(serversWithoutNumbers(savedAgain(toRunDocument(page)))).toEqual(hidden);
  });

  it('in a link', async () => {
    const link = await encodeRunLink(lessonOfVersion(version));
    expect(serversWithoutNumbers(documentOf(await decodeRunLink(link!)))).toEqual(hidden);
  });

  it('in a class file', () => {
    const items = [runItemOf('Timers', lessonOfVersion(version))];
    const read = parseClassFile(formatClassFile({ name: 'Week 4', items }));
    expect(read.ok && serversWithoutNumbers(contentOfItem(read.value.items[0]!).document!)).toEqual(
      hidden,
    );
  });
});
