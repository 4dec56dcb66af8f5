/* Compares the counts on the voter sets in the cluster diagram with the other counts that are on the page with them. */
import { expect, it } from 'vitest';
import { visibleMembershipChange } from '../../src/app/features/controls/members/hooks.js';
import { describeVoterSetCount } from '../../src/app/features/controls/members/voter-set-groups.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import { visibleVerdicts } from '../../src/app/store/playback/visible-verdicts.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { en } from '../../src/i18n/en/words.js';
import { formatVerdict } from '../../src/i18n/format-verdict.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { scenarioAt } from '../support/opened-scenario.js';
import { words } from '../support/words.js';
import { configurationIn, hasSameIds } from './paper-rules.js';
import { scenesOf } from './scene.js';

const labelsOf = (state: AppState) =>
  (visibleMembershipChange(state) ?? []).map((set) => {
    const [text, ending] = describeVoterSetCount(set, null, state, true, words.members);
    return { set, text, ending };
  });

const verdictTextsOf = (state: AppState): readonly string[] =>
  visibleVerdicts(state).map(({ phrase }) => formatVerdict(en.verdicts, phrase));

function twoMajoritiesAtStop(number: number): Raftarium {
  const page = scenarioAt('two-majorities');
  page.goToStop(activeStops(page.store.getState())[number]!);
  return page;
}

it('gives the count of a highlighted commit, although a third server has replied since', () => {
  const state = twoMajoritiesAtStop(4).store.getState();
  expect(state.moment.world.servers[0]!.node.leadership?.matchIndex).toEqual({ S4: 4, S5: 4 });
  expect(verdictTextsOf(state)).toEqual(['commits: 2 of 3 confirmed']);
  expect(labelsOf(state).map(({ text }) => text)).toEqual(['not used', '2 of 3 confirmed']);
});

it('gives the leader’s current count when no commit is highlighted', () => {
  const state = { ...twoMajoritiesAtStop(4).store.getState(), highlight: null };
  expect(labelsOf(state).map(({ text }) => text)).toEqual(['not used', '3 of 3 confirmed']);
});

it('names the leader of a count when another leader’s commit is highlighted', () => {
  const page = scenarioAt('two-changes');
  for (const stop of activeStops(page.store.getState()))
    if (page.playhead().moment.world.events < 35) page.goToStop(stop);
  const state = page.store.getState();
  expect(visibleVerdicts(state)).toMatchObject([{ node: 'S2', phrase: { text: 'committed' } }]);
  expect(labelsOf(state)[1]).toMatchObject({ text: '1 of 3 confirmed', ending: 'S1 needs 2' });
});

/** Yields the page's state at each stop of its scenario, and after each step of both sizes. */
function* pausedStatesOf(page: Raftarium): Generator<AppState> {
  const stops = activeStops(page.store.getState());
  for (const stop of stops) {
    page.goToStop(stop);
    yield page.store.getState();
  }
  for (const stepSize of ['message', 'round'] as const) {
    page.updatePreferences({ stepSize });
    page.goToStop(stops[0]!);
    for (let step = 0; step < 400 && page.playhead().time < stops.at(-1)!.at; step++) {
      page.stepOver(1);
      yield page.store.getState();
    }
  }
}

it('counts the servers that had confirmed a commit, in every scenario', { tags: 'slow' }, () => {
  const names = SCENARIO_NAMES.filter((name) =>
    loadScenario(name).run.origin.agenda?.some(({ command }) => command.do === 'reconfigure'),
  );
  const wrong: string[] = [];
  let checked = 0;
  for (const name of names) {
    const page = scenarioAt(name);
    if (activeStops(page.store.getState()).length === 0) continue;
    for (const state of pausedStatesOf(page)) {
      const labels = labelsOf(state).filter(({ text }) => text.endsWith('confirmed'));
      for (const { event } of visibleVerdicts(state)) {
        if (event.fact.kind !== 'committed') continue;
        const { node, to } = event.fact;
        const [scene] = scenesOf([event.before, event.after]);
        const holders = scene!.holders(node, to);
        const { voters } = configurationIn(scene!.was(node));
        for (const { set, text, ending } of labels) {
          const count = set.filter((id) => holders.includes(id)).length;
          // A set that the commit did not use can only have the count of another leader, which it must name.
          const isRight = voters.some((one) => hasSameIds(one, set))
            ? text === `${count} of ${set.length} confirmed`
            : /S\d/.test(ending) && !ending.includes(node);
          if (!isRight)
            wrong.push(`${name}, event ${state.moment.world.events}: ${text}, ${ending}`);
          checked++;
        }
      }
    }
  }
  expect(wrong).toEqual([]);
  expect(checked).toBeGreaterThan(20);
});
