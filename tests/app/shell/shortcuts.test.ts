import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { shortcutActionFor } from '../../../src/app/shell/shortcuts.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { roleOf } from '../../../src/core/raft/node.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { factPattern, situationPattern, votePattern, words } from '../../support/words.js';

const openPage = (): Raftarium =>
  createRaftarium({ seed: 1 }, { ...returningVisitorPreferences, stepSize: 'event' });

function press(page: Raftarium, key: string, { shiftKey = false } = {}): void {
  shortcutActionFor(page, { key, shiftKey })?.();
  page.finishStepAnimation();
}

const worldOf = (page: Raftarium) => page.playhead().moment.world;
const headlineOf = (page: Raftarium) => currentHeadline(page.store.getState(), words.page).title;

describe('The keys for the run', () => {
  it('step to the next event with →', () => {
    const page = openPage();
    press(page, 'ArrowRight');
    expect(headlineOf(page)).toMatch(factPattern('starts-election'));
  });

  it('start a run with a random seed with Shift+N', () => {
    const random = vi.spyOn(Math, 'random').mockReturnValue(0.004_711_5);
    onTestFinished(() => random.mockRestore());
    const page = openPage();
    press(page, 'ArrowRight');
    press(page, 'N', { shiftKey: true });
    expect(worldOf(page).seed).toBe(4711);
    expect(headlineOf(page)).toMatch(situationPattern('three-nodes'));
  });

  it('switch between Inspect and the Story with I', () => {
    const page = openPage();
    press(page, 'i');
    expect(page.store.getState().tab).toBe('inspect');
    press(page, 'i');
    expect(page.store.getState().tab).toBe('story');
  });

  it('open Break it with M', () => {
    const page = openPage();
    press(page, 'm');
    expect(page.store.getState().sheet).toBe('break-it');
  });
});

describe('The keys for a server', () => {
  it('time out the selected server with T, crash it with K, and restart it with U', () => {
    const page = openPage();
    const describeS2 = () => {
      const { status, node } = worldOf(page).servers[1]!;
      return { status, role: roleOf(node), term: node.currentTerm };
    };
    press(page, '2');
    press(page, 't');
    expect(describeS2()).toEqual({ status: 'up', role: 'candidate', term: 1 });
    // A capital letter works too.
    press(page, 'K');
    expect(describeS2()).toMatchObject({ status: 'down', term: 1 });
    press(page, 'u');
    expect(describeS2()).toEqual({ status: 'up', role: 'follower', term: 1 });
  });

  it('crash nothing after Escape, or after the number of a missing server', () => {
    const page = openPage();
    for (const key of ['2', 'Escape', '9', 'k']) press(page, key);
    expect(page.store.getState().selection).toBeNull();
    expect(worldOf(page).servers.map(({ status }) => status)).toEqual(['up', 'up', 'up']);
  });
});

/** Selects the first of a candidate's two requests for votes. */
function selectRequest(): Raftarium {
  const page = openPage();
  press(page, 'ArrowRight');
  page.select({ kind: 'message', exchange: worldOf(page).exchanges[0]!, hasEnded: false });
  return page;
}

describe('The keys for a message', () => {
  it('duplicate the selected message with S', () => {
    const page = selectRequest();
    press(page, 's');
    expect(headlineOf(page)).toMatch(factPattern('you-duplicated'));
    expect(worldOf(page).exchanges).toHaveLength(3);
  });

  it('delay the selected message by 50 ms with L', () => {
    const page = selectRequest();
    press(page, 'l');
    expect(headlineOf(page)).toMatch(factPattern('you-delayed', { ms: 50 }));
  });

  it('drop only the selected message with D', () => {
    const page = selectRequest();
    press(page, 'd');
    expect(headlineOf(page)).toMatch(factPattern('you-dropped'));
    expect(worldOf(page).exchanges.map(({ lost }) => lost !== null)).toEqual([true, false]);
  });
});

it('visits the causes backwards with W and forwards with Shift+W', { tags: 'slow' }, async () => {
  const page = openPage();
  async function pressW(shiftKey = false): Promise<void> {
    press(page, 'w', { shiftKey });
    await vi.dynamicImportSettled();
  }
  page.seekBy(500);
  page.seekEvent(
    [...page.playhead().moment.feed].find(({ fact }) => fact.kind === 'became-leader')!.event,
  );
  await pressW();
  expect(page.store.getState().causalChain?.steps).toHaveLength(4);
  await pressW();
  expect(headlineOf(page)).toMatch(votePattern());
  await pressW();
  expect(headlineOf(page)).toMatch(factPattern('starts-election', { term: 1 }));
  await pressW();
  expect(page.playhead().time).toBe(0);
  await pressW(true);
  expect(headlineOf(page)).toMatch(factPattern('starts-election', { term: 1 }));
});
