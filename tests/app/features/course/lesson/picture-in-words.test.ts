import { createElement, type ReactElement } from 'react';
import { describe, expect, it } from 'vitest';
import { LogPanel } from '../../../../../src/app/diagrams/log/log-panel.js';
import { describeSelectionChange } from '../../../../../src/app/diagrams/stage/selection-announcement.js';
import { SelectableNode } from '../../../../../src/app/diagrams/stage/node-disc.js';
import { StageScreenReaderLists } from '../../../../../src/app/diagrams/stage/screen-reader-lists.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { useServerGroups } from '../../../../../src/app/diagrams/stage/use-server-groups.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { QuestionFacts } from '../../../../../src/app/features/course/lesson/question-facts.js';
import { openLessonByName } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { shortcutActionFor } from '../../../../../src/app/shell/shortcuts.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { enAnnouncements } from '../../../../../src/i18n/en/screen-reader-announcements.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { loadLanguage } from '../../../../../src/i18n/languages.js';
import type { LessonName } from '../../../../../src/teaching/scenarios/lesson-names.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';
import { renderWithRoom } from '../../../../support/render-with-room.js';

async function openLesson(name: LessonName = '30-minutes'): Promise<Raftarium> {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  await loadLanguage('en');
  await openLessonByName(page, name);
  return page;
}

/** Steps are numbered from 1. */
function openStep(page: Raftarium, number: number): void {
  openLessonStep(page, page.store.getState().runDescription!, number - 1);
  page.pause();
}

/** Stops after each event of some steps, and yields the number of the step. */
function* walk(page: Raftarium, first: number, last: number): Generator<number> {
  for (let number = first; number <= last; number++) {
    openStep(page, number);
    const { range, progress, phase } = activeLessonStep(page.store.getState())!;
    yield number;
    if (phase === 'awaiting-answer') answerLessonQuestion(page, null);
    for (let event = range.begins + 1; event <= range.ends; event++) {
      seekOnBranch(page, progress.path, event);
      page.pause();
      yield number;
    }
  }
}

const textOf = (page: Raftarium, part: ReactElement): string =>
  renderInPage(page, part).replace(/(<[^>]*>)+/g, '\n');

function listsOf(page: Raftarium): string {
  function Lists(): ReactElement {
    const { groups } = useServerGroups(page.store.getState().moment.world, []);
    return createElement(StageScreenReaderLists, { groups });
  }
  return textOf(page, createElement(Lists));
}

/** Returns each disc's accessible name, and the text that is drawn below its ID. */
function discsOf(page: Raftarium): readonly { name: string; drawn: string }[] {
  const { servers } = page.store.getState().moment.world;
  const geometry = layOutStage(
    servers.map(({ id }) => id),
    { width: 800, height: 700 },
    16,
  );
  return servers.map((server, i) => {
    const props = { server, geometry, spot: geometry.spots[i]!, selected: false, words: en };
    const html = renderInPage(page, createElement(SelectableNode, { ...props, onSelect() {} }));
    return {
      name: /aria-label="([^"]*)"/.exec(html)![1]!,
      drawn: /class="term"[^>]*>([^<]*)/.exec(html)?.[1] ?? '',
    };
  });
}

/** Everything that a screen reader can find in the cluster, or is told about it. */
function spokenTextOf(page: Raftarium): string {
  const state = page.store.getState();
  const selections = state.moment.world.servers.map(({ id }) =>
    describeSelectionChange({ ...state, selection: { kind: 'node', id } }, state, {
      ...en,
      aloud: enAnnouncements,
    }),
  );
  const names = discsOf(page).map(({ name }) => name);
  return [
    listsOf(page),
    textOf(page, createElement(QuestionFacts)),
    ...names,
    ...selections,
  ].join();
}

describe('A screen reader in Raft in 30 minutes', () => {
  it.each([
    [1, 3, /lead|follow|candidate|term|vote|elect|heartbeat|majority|entr|log/i],
    [4, 9, /candidate|term|vote|elect|heartbeat|entr|log/i],
    [10, 11, /term|entr|log/i],
    [12, 17, /entr|log/i],
  ])('hears no unexplained word in steps %i to %i', async (first, last, unexplained) => {
    const page = await openLesson();
    for (const step of walk(page, first, last))
      expect(spokenTextOf(page), `step ${step}`).not.toMatch(unexplained);
  });

  it('hears the value and the term that each disc shows', async () => {
    const page = await openLesson();
    const seen = new Set<string>();
    for (const step of walk(page, 1, 17)) {
      const lists = listsOf(page);
      for (const { name, drawn } of discsOf(page)) {
        seen.add(drawn);
        const expected = drawn
          .replace(/^t(\d+) /, 'term $1, ')
          .replace('?', ' with a question mark');
        expect(name, `step ${step}`).toContain(expected);
        expect(lists, `step ${step}`).toContain(name);
      }
    }
    expect([...seen]).toEqual(expect.arrayContaining(['x=1', 'x=3?', 't2 x=3']));
  });

  it('hears who wears the crown, before the other roles are drawn', async () => {
    const page = await openLesson();
    openStep(page, 5);
    expect(discsOf(page).map(({ name }) => name)).toEqual([
      'S1, Leader, x=1',
      'S2, x=1',
      'S3, x=1',
    ]);
  });

  it('hears a message by its label', async () => {
    const page = await openLesson();
    openStep(page, 12);
    expect(listsOf(page)).toContain('\nS2 to S3: vote for me?\n');
  });

  it('hears the timers with the question of who asks first', async () => {
    const page = await openLesson();
    openStep(page, 11);
    const facts = textOf(page, createElement(QuestionFacts));
    const timeLeft = (id: string): number =>
      Number(new RegExp(`${id}, Follower, x=3, election in (\\d+) ms`).exec(facts)?.[1]);
    expect(timeLeft('S2')).toBeLessThan(timeLeft('S3'));
  });

  it('hears that an entry is committed only once the lesson has explained that', async () => {
    const page = await openLesson();
    const cellsAt = (step: number) => {
      openStep(page, step);
      return renderWithRoom(page, createElement(LogPanel))
        .match(/index \d+: [^"]*/g)!
        .join();
    };
    expect(cellsAt(19)).not.toContain('committed');
    expect(cellsAt(21)).toContain('committed');
  });

  it('hears no logs with a question whose picture is the cluster alone', async () => {
    const page = await openLesson();
    openStep(page, 28);
    const facts = textOf(page, createElement(QuestionFacts));
    expect(facts).toContain('S2, Leader');
    expect(facts).not.toContain('entries');
  });

  it('hears the logs and the sides with a question, but not which side is a majority', async () => {
    const page = await openLesson();
    openStep(page, 23);
    const facts = textOf(page, createElement(QuestionFacts));
    expect(facts).toMatch(/S3, Leader, term \d: \d entries; .*Side with S1, S2/);
    expect(spokenTextOf(page)).not.toContain('majority');
  });
});

const workingKeys = (page: Raftarium, keys: string): string =>
  keys
    .split('')
    .filter((key) => shortcutActionFor(page, { key, shiftKey: key === 'N' }) !== null)
    .join('');

describe('The keys in a lesson', () => {
  it('open no hidden tool, and still crash a server or open Help', async () => {
    const page = await openLesson();
    openStep(page, 3);
    page.select({ kind: 'node', id: 'S1' });
    expect(workingKeys(page, 'hgmrtfNecaq[]ivwku?p')).toBe('ku?p');
  });

  it('open the tools that are explained, and all of them during an experiment', async () => {
    const page = await openLesson('five-logs');
    expect(workingKeys(page, 'heivw')).toBe('he');
    page.setExperimentOpen(true);
    expect(workingKeys(page, 'heivw')).toBe('heivw');
  });
});
