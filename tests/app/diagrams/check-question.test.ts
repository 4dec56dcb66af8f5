import { createElement } from 'react';
import { beforeAll, expect, it } from 'vitest';
import type { LogGeometry } from '../../../src/app/diagrams/log/annotation-geometry.js';
import { CheckQuestion, visibleLogCheck } from '../../../src/app/diagrams/log/check-question.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { loadLanguage } from '../../../src/i18n/languages.js';
import type { DeletionAnnotation } from '../../../src/teaching/annotations/annotation-types.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { renderInPage } from '../../support/render-in-page.js';
import { textOfClass } from '../../support/rendered-replication.js';
import { playWithLeader, write } from '../../support/short-runs.js';
import { stateInLesson } from '../lesson-state.js';

beforeAll(() => loadLanguage('en'));

/** Renders the question about entry 2. Each entry is 40 px wide, and the first begins at 100 px. */
function renderQuestion(passes: boolean | null): string {
  const geometry = {
    columns: { x: (index: number) => 40 * index },
    spans: { cells: { left: 100, width: 300 }, row: { left: 0, width: 640 } },
  } as LogGeometry;
  const check = { leader: 'S1', follower: 'S2', index: 2, term: 1, passes, refused: [] };
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  return renderInPage(page, createElement(CheckQuestion, { check, geometry, gap: 0 }));
}

it.each([
  [null, ''],
  [true, 'match'],
  [false, 'no'],
])('A check that passes (%s) has the result "%s"', (passes, result) => {
  expect(textOfClass(renderQuestion(passes), 'check-result')).toBe(result);
});

it('The question points at the middle of the checked entry', () => {
  expect(renderQuestion(null)).toContain('<i style="left:160px">');
});

it('The question is shifted by its place in the whole row, so that it stays inside', () => {
  expect(renderQuestion(null)).toContain('translate:-25%');
});

it('The question gives way to deleted entries', () => {
  const moment = playWithLeader([write(1), 25, write(2)]);
  const state = stateInLesson([{ picture: { marks: ['check'] } }], { moment });
  const struckOutEntries = [{ kind: 'strike', node: 'S2', index: 2 } as DeletionAnnotation];
  expect(visibleLogCheck(state)).toMatchObject({ index: 1 });
  expect(visibleLogCheck({ ...state, struckOutEntries })).toBeNull();
});
