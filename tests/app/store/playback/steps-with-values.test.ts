import { beforeAll, describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { documentWithStops } from '../../../../src/app/features/course/scenarios/document-with-stops.js';
import { activeStops } from '../../../../src/app/store/playback/scenario-stops.js';
import { toRunDocument } from '../../../../src/app/store/runs/run-document.js';
import type { LogViewName } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { en } from '../../../../src/i18n/en/words.js';
import { loadLanguage } from '../../../../src/i18n/languages.js';
import { openAsItem, statesAtStops, textAtStop } from '../../../support/drafted-class.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

beforeAll(() => loadLanguage('en'));

/** The second write reaches followers in the round in which the leader commits. */
function sendTwoWrites(view: LogViewName, seed: number): Raftarium {
  const page = createRaftarium(
    { seed, nodes: 5 },
    { ...returningVisitorPreferences, stepSize: 'round' },
  );
  page.showLogView(view);
  page.seekBy(800);
  page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 1' });
  page.seekBy(25);
  page.dispatch({ do: 'request', to: 'leader', command: 'SET y = 2' });
  return page;
}

const worldOf = (page: Raftarium) => page.playhead().moment.world;

/** Steps until every server has applied both writes. */
function listSteps(page: Raftarium) {
  const steps = [];
  while (worldOf(page).servers.some(({ node }) => node.lastApplied < 2)) {
    const before = worldOf(page);
    page.stepOver(1);
    const { servers, events, time } = worldOf(page);
    const applying = servers.filter(
      ({ node }, i) => node.lastApplied > before.servers[i]!.node.lastApplied,
    );
    const roles = new Set(applying.map(({ node }) => node.leadership === null));
    steps.push({ at: time, events, isMixed: roles.size > 1 });
  }
  return steps;
}

describe('With Values open', () => {
  const seed = 5;

  it('followers apply in a step of their own, and every other step still ends where it did', () => {
    const usual = listSteps(sendTwoWrites('logs', seed));
    const withValues = listSteps(sendTwoWrites('values', seed));
    expect(usual.some(({ isMixed }) => isMixed)).toBe(true);
    expect(withValues.some(({ isMixed }) => isMixed)).toBe(false);
    expect(withValues.map(({ events }) => events)).toEqual(
      expect.arrayContaining(usual.map(({ events }) => events)),
    );
  });

  it('stepping back visits the same steps', () => {
    const page = sendTwoWrites('values', seed);
    const steps = listSteps(page).map(({ events }) => events);
    // A seek forgets where each step came from.
    page.seekStep(steps.at(-1)!);
    for (const events of steps.slice(1, -1).toReversed()) {
      page.stepOver(-1);
      expect(worldOf(page).events).toBe(events);
    }
  });

  it('a link to the end of a round opens with that whole round', () => {
    const page = sendTwoWrites('logs', seed);
    for (let press = 0; press < 4; press++) {
      page.stepOver(1);
      const { spanLength } = page.playhead();
      page.showLogView('values');
      page.explainAsStep();
      expect(page.playhead().spanLength).toBe(spanLength);
      page.showLogView('logs');
    }
  });

  it('saved stops keep their rounds and their text', { tags: 'slow' }, async () => {
    const own = sendTwoWrites('logs', seed);
    const steps = listSteps(own);
    const drafted = activeStops((await openAsItem(toRunDocument(own))).store.getState());
    const stops = steps.map(
      ({ at, events }) => ({ ...drafted[1]!, at, events, explains: 'step' }) as const,
    );
    const saved = documentWithStops(own, 'Mine', [drafted[0]!, ...stops]);
    async function readStops(view: LogViewName) {
      const page = await openAsItem(saved);
      page.showLogView(view);
      return statesAtStops(page).map((state) => ({
        view: state.logView,
        shown: [textAtStop(state), currentHeadline(state, en), state.span?.events.length],
      }));
    }
    const [usual, withValues] = [await readStops('logs'), await readStops('values')];
    expect(usual.length).toBeGreaterThanOrEqual(steps.length);
    expect(withValues).toEqual(usual.map(({ shown }) => ({ view: 'values', shown })));
  });
});
