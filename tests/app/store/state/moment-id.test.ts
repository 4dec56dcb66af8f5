import { describe, expect, it } from 'vitest';
import { headlineKindOf } from '../../../../src/app/diagrams/headline/headline-source.js';
import { stopHeadlineOf } from '../../../../src/app/diagrams/headline/stop-headline.js';
import { togglePredictionMode } from '../../../../src/app/features/controls/predict/prediction-mode.js';
import { openScenario } from '../../../../src/app/features/course/scenarios/open-scenario.js';
import { visibleSenderNote } from '../../../../src/app/store/actions/view-actions.js';
import { hasOpenQuestion } from '../../../../src/app/store/modes/is-awaiting-quiz-answer.js';
import { activeStops } from '../../../../src/app/store/playback/scenario-stops.js';
import { isSharedEnd } from '../../../../src/app/store/playback/shared-end.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { isAtMoment, momentIdOf } from '../../../../src/app/store/state/moment-id.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { en } from '../../../../src/i18n/en/words.js';
import { isSameEvent } from '../../../../src/teaching/annotations/same-event.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const openPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

/** Returns the page's state with a moment that has been simulated again, as after the run has forgotten it. */
function afterReplay(page: Raftarium): AppState {
  const state = page.store.getState();
  const moment = page.run().copy().at(state.branch.id, state.moment.world.events);
  expect(moment).not.toBe(state.moment);
  return { ...state, moment };
}

describe('A moment that is simulated again', () => {
  it('has the same ID, unlike the next moment and the same number on another branch', () => {
    const page = openPage();
    page.stepEvent();
    const state = page.store.getState();
    const id = momentIdOf(state);
    expect(isAtMoment(afterReplay(page), id)).toBe(true);
    expect(isAtMoment({ ...state, moment: page.run().peek(0, state.moment) }, id)).toBe(false);
    expect(isAtMoment({ ...state, branch: { id: 1 } }, id)).toBe(false);
  });

  it('keeps the question of Predict, but only on its branch', () => {
    const page = openPage();
    togglePredictionMode(page);
    page.pause();
    for (let step = 0; step < 5; step++) {
      if (!hasOpenQuestion(page.store.getState())) page.stepEvent();
    }
    const state = afterReplay(page);
    expect(hasOpenQuestion(state)).toBe(true);
    expect(headlineKindOf(state)).toBe('question');
    expect(hasOpenQuestion({ ...state, branch: { ...state.branch, id: 1 } })).toBe(false);
  });

  it('keeps the description as its headline', () => {
    const page = openPage();
    page.stepEvent();
    page.setRunDescription({ name: null, title: 'Mine', watch: null, expect: null });
    page.showDescription();
    expect(headlineKindOf(afterReplay(page))).toBe('description');
  });

  it('gives each stop of a scenario the same text', () => {
    const page = openPage();
    openScenario(page, 'wiped-follower');
    const stops = activeStops(page.store.getState()).filter(({ event }) => event !== undefined);
    expect(stops.length).toBeGreaterThan(1);
    for (const stop of stops) {
      page.goToStop(stop);
      expect(stopHeadlineOf(afterReplay(page), en)).toEqual(
        stopHeadlineOf(page.store.getState(), en),
      );
    }
  });
});

const eventOf = (events: number, kind: string) =>
  ({ after: { events }, fact: { kind } }) as Parameters<typeof isSameEvent>[0];

it('Two events are the same if they have the same number and kind of fact', () => {
  const vote = eventOf(3, 'vote-granted');
  expect(isSameEvent(vote, eventOf(3, 'vote-granted'))).toBe(true);
  expect(isSameEvent(vote, eventOf(4, 'vote-granted'))).toBe(false);
  expect(isSameEvent(vote, eventOf(3, 'servers-named'))).toBe(false);
});

it('A note, a description and the end of a link’s run belong to one branch', () => {
  const page = openPage();
  page.stepEvent();
  page.setRunDescription({ name: null, title: 'Mine', watch: null, expect: null });
  page.showDescription();
  page.setSenderNote('Look');
  const here = page.store.getState();
  const sharedEnd = { ...momentIdOf(here), pauses: false };
  const shown = [0, 1].map((id) => {
    const state = { ...here, sharedEnd, branch: { ...here.branch, id } };
    return [visibleSenderNote(state), headlineKindOf(state), isSharedEnd(state, state.moment)];
  });
  expect(shown).toEqual([
    ['Look', 'sender-note', true],
    [null, 'run', false],
  ]);
});
