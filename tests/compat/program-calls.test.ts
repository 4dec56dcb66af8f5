import { expect, it } from 'vitest';
import { createConsoleApi } from '../../src/app/store/console-api.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { returningVisitorPreferences } from '../support/preferences.js';

/* Each test compares a program's call with the same action by a person, who gets more. */

function createPage(): Raftarium {
  const page = createRaftarium({ seed: 7 }, returningVisitorPreferences);
  page.animateStepsWhile(() => true);
  page.setSpeed(1);
  return page;
}

function playFor(page: Raftarium, ms: number): void {
  for (let now = 0; now < ms; now += 16) page.tick(16, now);
}

it('publishes a delivery at once for a program, and after its animation for a person', () => {
  const [forProgram, forPerson] = [createPage(), createPage()];
  for (const { dispatch } of [createConsoleApi(forProgram), forPerson]) {
    dispatch({ do: 'time-out', node: 'S1' });
    dispatch({ do: 'deliver', exchange: 1 });
  }
  expect(forProgram.store.getState().moment.world.events).toBe(2);
  expect(forPerson.store.getState().moment.world.events).toBe(1);
});

/** Returns a paused page in which a bug will soon crash a server. */
async function createPageBeforeCrash(): Promise<Raftarium> {
  const page = createPage();
  const { dispatch, advance } = createConsoleApi(page);
  dispatch({ do: 'mistake', mistake: 'no-bounds-check', node: null });
  await advance(600);
  dispatch({ do: 'request', to: 'leader', command: 'SET x = 1' });
  await advance(200);
  dispatch({ do: 'wipe', node: 'S2' });
  dispatch({ do: 'restart', node: 'S2' });
  return page;
}

it.each<[string, (page: Raftarium) => void, boolean]>([
  ['a program plays', (page) => createConsoleApi(page).play(), true],
  ['a person plays', (page) => page.play(), false],
  [
    'a person plays after a program',
    (page) => {
      createConsoleApi(page).play();
      page.pause();
      page.play();
    },
    false,
  ],
])('at a crash by a bug, when %s', { tags: 'slow' }, async (_, play, playsOn) => {
  const page = await createPageBeforeCrash();
  play(page);
  playFor(page, 1000);
  expect(page.playhead().moment.world.servers[1]?.status).toBe('down');
  expect(page.store.getState().playing).toBe(playsOn);
});
