import { expect, it } from 'vitest';
import { createConsoleApi } from '../../../../src/app/store/console-api.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const createPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

it('Playback stands still while a tap waits, and continues afterwards', () => {
  const page = createPage();
  page.play();
  page.tick(16, 16);
  const { time } = page.playhead();
  const act = page.waitingTap.start(() => {});
  page.tick(100, 116);
  expect(page.playhead().time).toBe(time);
  act();
  page.tick(100, 216);
  expect(page.playhead().time).toBeGreaterThan(time);
});

it('Each tap acts once, in order, and waits for its own frame', () => {
  const { waitingTap } = createPage();
  const acts: string[] = [];
  const first = waitingTap.start(() => acts.push('first'));
  const second = waitingTap.start(() => acts.push('second'));
  first();
  expect(acts).toEqual(['first']);
  second();
  second();
  expect(acts).toEqual(['first', 'second']);
});

it('A program acts after an earlier tap', () => {
  const page = createPage();
  page.waitingTap.start(() => page.dispatch({ do: 'kill', node: 'S1' }));
  createConsoleApi(page).dispatch({ do: 'restart', node: 'S1' });
  expect(page.branch().actions.map(({ timed }) => timed.command.do)).toEqual(['kill', 'restart']);
});
