import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import { openClassItem } from '../../src/app/features/presenting/class/open-class-item.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { decodeClassLink } from '../../src/formats/class-link.js';
import { encodeRunLink } from '../../src/formats/run-link.js';
import { loadedWords, loadLanguage } from '../../src/i18n/languages.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { returningVisitorPreferences } from './preferences.js';
import type { Move } from './short-runs.js';
import { TestRun } from './test-run.js';

/** Opens an item of a class by its name, such as `scenario/replication`. */
export async function openItemNamed(name: string): Promise<Raftarium> {
  await loadLanguage('en');
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openClassItem(page, (await decodeClassLink(name)).document.items[0]!, 1, () => {});
  return page;
}

export const openAsItem = async (saved: ScenarioDocument): Promise<Raftarium> =>
  openItemNamed(`run/Mine/${await encodeRunLink(saved)}`);

/** Opens a run of three servers that was linked at its end. Each message takes 10 ms. */
export function openMovesAsItem(moves: readonly Move[]): Promise<Raftarium> {
  const run = new TestRun({ seed: 1, nodes: 3, settings: { latency: [10, 10] } });
  for (const move of moves) {
    if (typeof move === 'number') run.pass(move);
    else run.do(move);
  }
  const { run: data, view } = run.document;
  return openAsItem({
    run: data,
    view: { ...view, events: run.world.events, time: run.world.time },
  });
}

/** Visits each stop after the start, and returns the page's state there. */
export const statesAtStops = (page: Raftarium): readonly AppState[] =>
  activeStops(page.store.getState())
    .filter(({ place }) => place !== 'start')
    .map((stop) => {
      page.goToStop(stop);
      return page.store.getState();
    });

export function textAtStop(state: AppState): { readonly title: string; readonly why: string } {
  const { title, why = '' } = stopHeadlineOf(state, loadedWords('en'))!;
  return { title: title.replaceAll(/\s/g, ' '), why: why.replaceAll(/\s/g, ' ') };
}
