import { describe, expect, it } from 'vitest';
import { updateStep } from '../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import {
  activeStepAtPlayhead,
  answerLessonQuestion,
} from '../../../src/app/features/course/lesson/lesson-runner.js';
import { createShareLink } from '../../../src/app/urls/use-share-link.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { createRunLink } from '../../../src/app/urls/create-run-link.js';
import { advanceWorldToTime } from '../../../src/core/simulation/advance-world.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { documentForLesson } from '../../../src/teaching/scenarios/scenario-document.js';
import { BrowserTab } from '../../support/browser-tab.js';
import { openRecording, pageWith, SIMULATED_RUNS, worldOf } from '../../support/kinds-of-run.js';

/** Opens a link in another browser. */
async function openLink(link: string | null, isEmbedded = false): Promise<Raftarium> {
  const tab = new BrowserTab();
  tab.isEmbedded = isEmbedded;
  await tab.load(link!.replace(document.baseURI, ''));
  return tab.page;
}

/** Returns the cluster at the playhead, and anything that covers it or warns about it. */
function viewOf(page: Raftarium): unknown {
  const { sheet, problems, loadNotes } = page.store.getState();
  const { events, time, servers, exchanges, edits, settings } = worldOf(page);
  const cluster = { events, time, servers, exchanges, edits, settings };
  return { sheet, problems, loadNotes, cluster };
}

describe.each(Object.entries({ ...SIMULATED_RUNS, 'a recording': openRecording }))(
  'With %s',
  { tags: 'slow' },
  (_, makeRun) => {
    it.each([
      ['a link', false],
      ['an embed', true],
    ])('%s opens at the shared moment', async (_way, isEmbedded) => {
      const page = await pageWith(makeRun);
      const opened = await openLink(await createShareLink(page), isEmbedded);
      expect(viewOf(opened)).toEqual(viewOf(page));
    });

    it('a new leader is elected after the user restarts every server', async () => {
      const page = await pageWith(makeRun);
      page.dispatch({ do: 'heal-all' });
      for (const { id: node } of worldOf(page).servers)
        page.dispatchAll([
          { do: 'kill', node },
          { do: 'restart', node },
        ]);
      const world = worldOf(page);
      expect(findLeader(world)).toBeNull();
      expect(findLeader(advanceWorldToTime(world, world.time + 20_000))).not.toBeNull();
    });

    it('Undo takes back an action', async () => {
      const page = await pageWith(makeRun);
      const before = viewOf(page);
      page.dispatch({ do: 'kill', node: worldOf(page).servers[0]!.id });
      expect(viewOf(page)).not.toEqual(before);
      page.undo();
      expect(viewOf(page)).toEqual(before);
    });
  },
);

// The editor refuses a recording, which a browser test checks.
it.each(Object.entries(SIMULATED_RUNS))(
  'A lesson from %s asks at the chosen moment, and then plays on',
  { tags: 'slow' },
  async (_, makeRun) => {
    const page = await pageWith(makeRun);
    const chosen = viewOf(page);
    const answers = ['Yes', 'No'].map((say, i) => ({ say, right: i === 0, reply: '' }));
    expect(updateStep(page, 0, { ask: 'Is this safe?', answers })).toBeNull();
    const description = page.store.getState().runDescription!;
    const student = await openLink(
      await createRunLink(documentForLesson(description, description.lesson!)),
    );
    expect(viewOf(student)).toEqual(chosen);
    expect(activeStepAtPlayhead(student)?.phase).toBe('awaiting-answer');
    answerLessonQuestion(student, 0);
    expect(activeStepAtPlayhead(student)?.phase).toBe('running');
  },
);

describe('A link with edited rules', () => {
  const edits = { majority: '⌊n / 2⌋' };
  const agenda = [{ at: 10, command: { do: 'time-out', node: 'S1' } }] as const;

  it('opens Break it if it comes from "Ask your class" in an earlier release', async () => {
    const page = await openLink('#run=izbSMdTJK83JoSFRrZSbmJVflFlSqWSl9KinK09BX8HoUU-3Um0sAA');
    expect([page.store.getState().sheet, worldOf(page).edits]).toEqual(['break-it', edits]);
  });

  it.each([
    ['has a script that has not started', agenda, 0, ''],
    ['has played without a script', [], 500, ''],
    ['has a note', [], 0, 'Press Play.'],
  ])('opens the run if it %s', async (_, script, ms, note) => {
    const page = await pageWith((one) =>
      one.showCounterexample({ seed: 1, edits, agenda: script }),
    );
    page.seekBy(ms);
    expect(viewOf(await openLink(await createShareLink(page, note)))).toEqual(viewOf(page));
  });
});
