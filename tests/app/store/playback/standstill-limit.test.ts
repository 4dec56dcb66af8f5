import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { en } from '../../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, restart, timeOut, write } from '../../../support/short-runs.js';

const FRAME_MS = 50;

/** Returns a playing run that S1 leads. If `isWordy`, every event brings a title that takes far too long to read. */
function playingPage(isWordy: boolean): Raftarium {
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium({ seed: 1, nodes: 3, settings }, returningVisitorPreferences);
  page.dispatch(timeOut('S1'));
  page.seekBy(50);
  if (isWordy)
    page.waitForHeadlines(({ moment }) => ({ title: `${moment.world.events}`.padEnd(200, '.') }));
  page.play();
  return page;
}

/** Plays for ten seconds, with a command every half second, and lists the standstills in real ms. */
function standstillsOf(page: Raftarium, commands: readonly SimulationCommand[]): readonly number[] {
  const standstills = [0];
  for (let now = 0; now < 10_000; now += FRAME_MS) {
    const command = commands[now / 500];
    if (command !== undefined) page.dispatch(command);
    const { time } = page.playhead();
    page.tick(FRAME_MS, now);
    standstills.push(page.playhead().time === time ? standstills.pop()! + FRAME_MS : 0);
  }
  return standstills.filter((ms) => ms > 0);
}

describe('The clock of a playing run stands still for almost 3 seconds, but no longer,', () => {
  it.each<[string, boolean, readonly SimulationCommand[]]>([
    ['for an action’s title that takes longer to read', true, [write(1)]],
    [
      'if the user acts again before each highlight has ended',
      false,
      [write(1), write(2), write(3), crash('S1'), restart('S1'), timeOut('S2'), crash('S3')],
    ],
  ])('%s', (_, isWordy, commands) => {
    const longest = Math.max(...standstillsOf(playingPage(isWordy), commands));
    expect(longest).toBeGreaterThan(2500);
    expect(longest).toBeLessThanOrEqual(3000);
  });
});

it('An intermediate title holds the clock for at most 2 seconds', () => {
  const page = playingPage(true);
  page.seekBy(75);
  page.play();
  // Only heartbeats and their replies arrive.
  expect(Math.max(...standstillsOf(page, []))).toBe(2000);
});

it('A conclusion keeps its title for a second, even if the next event follows at once', () => {
  const page = playingPage(false);
  page.waitForHeadlines((state) => currentHeadline(state, en));
  page.dispatch(write(1));
  // The write is committed at 70 ms, when the vote request that deposes its leader arrives too.
  page.seekBy(10);
  page.dispatch(timeOut('S2'));
  page.play();
  let shownMs = 0;
  for (let now = 0; now < 10_000; now += FRAME_MS) {
    page.tick(FRAME_MS, now);
    if (currentHeadline(page.store.getState(), en).title === 'S1 has committed x = 1.')
      shownMs += FRAME_MS;
  }
  expect(shownMs).toBeGreaterThanOrEqual(1000);
});

it('The highlight of a single write keeps its full length', () => {
  expect(standstillsOf(playingPage(false), [write(1)])[0]).toBe(1600);
});
