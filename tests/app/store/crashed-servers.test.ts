import { expect, it } from 'vitest';
import { formatFactTitle } from '../../../src/i18n/format-headlines.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { actionPattern, factPattern, words } from '../../support/words.js';

/** A paused run in which S1 leads term 1. */
function openWithLeader(preset: Origin['preset'] = 'figure-2'): Raftarium {
  const preferences = { ...returningVisitorPreferences, stepSize: 'event' } as const;
  const raftarium = createRaftarium({ seed: 1, preset }, preferences);
  raftarium.dispatch({ do: 'time-out', node: 'S1' });
  raftarium.seekBy(100);
  return raftarium;
}

it('explains why a request times out when a majority is down', { tags: 'slow' }, () => {
  const raftarium = openWithLeader();
  const title = () => currentHeadline(raftarium.store.getState(), words.page).title;
  for (const node of ['S2', 'S3']) raftarium.dispatch({ do: 'kill', node });
  raftarium.sendClientRequest('SET x = 5');
  raftarium.play();
  const tooFew = actionPattern('too-few-run');
  for (let now = 0; !tooFew.test(title()) && now < 20_000; now += 50) raftarium.tick(50, now);
  expect(title()).toMatch(tooFew);

  const givesUp = factPattern('client-gives-up');
  for (let steps = 0; !givesUp.test(title()) && steps < 400; steps++) raftarium.stepOver(1);
  expect(title()).toMatch(givesUp);
  const story = raftarium.store
    .getState()
    .moment.feed.slice(0)
    .map(({ fact }) => formatFactTitle(words.page.facts, fact));
  expect(story).toContainEqual(expect.stringMatching(factPattern('cannot-be-delivered')));
});

it('empties a memory-only server’s log and term as soon as it crashes', () => {
  const raftarium = openWithLeader('memory-only');
  const follower = () => {
    const { log, currentTerm } = raftarium.store.getState().moment.world.servers[1]!.node;
    return { entries: log.length, currentTerm };
  };
  raftarium.sendClientRequest('SET x = 5');
  raftarium.seekBy(100);
  expect(follower()).toEqual({ entries: 1, currentTerm: 1 });
  for (const action of ['kill', 'restart'] as const) {
    raftarium.dispatch({ do: action, node: 'S2' });
    expect(follower()).toEqual({ entries: 0, currentTerm: 0 });
  }
});
