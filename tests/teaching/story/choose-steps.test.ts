import { expect, it } from 'vitest';
import { summarizeStep } from '../../../src/app/store/playback/step-targets.js';
import { summaryKindOf } from '../../../src/app/store/playback/summary-steps.js';
import { historyOfBranch } from '../../../src/app/store/state/playhead.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { chooseSteps, type LectureStep } from '../../../src/teaching/story/choose-steps.js';
import {
  crashLeader,
  cutLeaderLink,
  giveLecture,
  isolateFollower,
  repairAll,
  titleIn,
  writeOf,
  type Demonstration,
} from '../../support/live-lecture.js';
import { crash } from '../../support/short-runs.js';
import type { Origin } from '../../../src/core/simulation/world.js';

/** Returns the titles of the chosen steps from the first action on. */
function chooseTitles(page: Raftarium): readonly string[] {
  const past = historyOfBranch(page.run(), page.branch().id);
  const { events } = page.branch().tip.world;
  const steps: (LectureStep & { readonly title: string })[] = [];
  page.updatePreferences({ skipQuiet: false });
  for (page.seekStart(); page.playhead().moment.world.events < events;) {
    page.stepOver(1);
    const [{ moment }, span] = [page.playhead(), summarizeStep(page.playhead(), past)];
    const summary = summaryKindOf(span.events.at(-1), past);
    steps.push({ moment, span, summary, isRequired: false, title: titleIn(page.store.getState()) });
  }
  const first = page.branch().actions[0]!.after;
  return chooseSteps(steps)
    .filter(({ moment }) => moment.world.events > first)
    .map(({ title }) => title);
}

const crashFollower: Demonstration = ({ others }) => crash(others[0]!);

it.each<[string, Origin, Demonstration[], string[]]>([
  [
    'a second election by its conclusion',
    { seed: 1, nodes: 3 },
    [crashLeader],
    ['You crashed S3. Who takes over?', 'S1 took over in term 2.'],
  ],
  [
    'a second write by its commit',
    { seed: 1, nodes: 3 },
    [writeOf('SET x = 1'), writeOf('SET y = 2')],
    [
      'S3 stores x = 1 at index 1. Can S3 commit it?',
      'S1 and S2 store entry 1 from S3.',
      'S3 commits entry 1.',
      'S1 and S2 learn that entry 1 is committed.',
      'S3 commits entry 2.',
    ],
  ],
  [
    'two crashes at once on one page',
    { seed: 1, nodes: 5 },
    [({ others }) => others.slice(0, 2).map(crash)],
    ['You crashed S2.'],
  ],
  [
    'a split vote, and the timeout that ends it',
    { seed: 26, nodes: 5 },
    [crashLeader],
    [
      'You crashed S4. Who takes over?',
      'S3 starts an election in term 2.',
      'In term 2, S1 votes for S3, while S5 votes for S2.',
      expect.stringMatching(/^Split vote in term 2/),
      'S5 starts an election in term 3.',
      'S5 took over in term 3.',
    ],
  ],
])('shows %s', (_, origin, demonstrations, titles) => {
  expect(chooseTitles(giveLecture(origin, ...demonstrations).page)).toEqual(titles);
});

it.each<[string, Demonstration[], RegExp]>([
  [
    'the question of a write that needs every server',
    [writeOf('SET x = 1'), crashFollower, writeOf('SET y = 2')],
    /\nS3 stores y = 2.*\nS3 commits entry 2.$/,
  ],
  [
    'a repair by its conclusion',
    [crashFollower, writeOf('SET x = 1'), repairAll],
    /\nYou restarted S1.*\nS1 has caught up with S3.$/,
  ],
])('ends with %s', (_, demonstrations, pattern) => {
  const { page } = giveLecture({ seed: 1, nodes: 3 }, ...demonstrations);
  expect(chooseTitles(page).join('\n')).toMatch(pattern);
});

function pageAfterMoreTurns(demonstration: Demonstration): Raftarium {
  const { page } = giveLecture({ seed: 1, nodes: 3 }, demonstration);
  page.seekBy(900);
  return page;
}

it('skips the turns after the step that names a cycle', () => {
  const titles = chooseTitles(pageAfterMoreTurns(cutLeaderLink));
  expect(titles.filter((title) => title.includes('leads term'))).toHaveLength(2);
  expect(titles.at(-1)).toBe('S1 and S3 keep deposing each other.');
});

it('shows a write amid a cycle, and resumes at the next repair', () => {
  const page = pageAfterMoreTurns(isolateFollower);
  page.sendClientRequest('SET x = 1');
  page.seekBy(500);
  page.dispatch({ do: 'heal-all' });
  page.seekBy(100);
  expect(chooseTitles(page).join('\n')).toMatch(
    /\nS1 cannot win while.*\nS3 stores x = 1.*\nS3 commits entry 1.\nYou healed.*\n.*\n.*steps down/,
  );
});
