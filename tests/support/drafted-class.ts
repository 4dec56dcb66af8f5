import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import {
  documentWithStops,
  momentAtPoint,
} from '../../src/app/features/course/scenarios/document-with-stops.js';
import { openClassItem } from '../../src/app/features/presenting/class/open-class-item.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { decodeClassLink } from '../../src/formats/class-link.js';
import { encodeRunLink } from '../../src/formats/run-link.js';
import { loadedWords, loadLanguage } from '../../src/i18n/languages.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import type { StoryStop } from '../../src/teaching/scenarios/story-items.js';
import { returningVisitorPreferences } from './preferences.js';
import { crash, restart, setTimer, timeOut } from './short-runs.js';
import { byHand, playStagedMoves, type StagedMove } from './staged-run.js';

/** Opens an item of a class by its name, such as `scenario/replication`. */
export async function openItemNamed(name: string): Promise<Raftarium> {
  await loadLanguage('en');
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openClassItem(page, (await decodeClassLink(name)).document.items[0]!, 1, () => {});
  return page;
}

export const openAsItem = async (saved: ScenarioDocument): Promise<Raftarium> =>
  openItemNamed(`run/Mine/${await encodeRunLink(saved)}`);

/** S3 votes for S1, restarts, and refuses S2. S2 then refuses the winner's late request, and gives up. */
export const VOTE_SURVIVES_RESTART: readonly StagedMove[] = [
  timeOut('S1'),
  timeOut('S2'),
  byHand('S1 → S3'),
  crash('S3'),
  restart('S3'),
  ...['S2 → S3', 'S3 → S1', 'S1 → S2', 'S1 → S2'].map((ends) => byHand(ends)),
];

/** With five servers, S2 and S3 race to replace S1. */
export const TIMER_RACE: readonly StagedMove[] = [
  timeOut('S1'),
  70,
  crash('S1'),
  ...[50, 52, 100, 150].map((ms, i) => setTimer(`S${i + 2}`, ms)),
  150,
];

/** Opens a run that was linked at its end. */
export function openMovesAsItem(
  moves: readonly StagedMove[],
  origin: Partial<Origin> = {},
  fields: Partial<ScenarioDocument> = {},
): Promise<Raftarium> {
  return openAsItem({ ...playStagedMoves(moves, origin).document, ...fields });
}

/** Opens a copy of an item as earlier releases saved it: actions, wins and commits are results, and the rest events. */
export function openAsSavedEarlier(page: Raftarium): Promise<Raftarium> {
  const stops = activeStops(page.store.getState()).map((stop): StoryStop => {
    const { event } = momentAtPoint(page.run(), page.branch().id, stop).world;
    const isResult =
      event.kind === 'command' ||
      event.facts.some(({ kind }) => kind === 'became-leader' || kind === 'committed');
    return stop.place === 'start' ? stop : { ...stop, explains: isResult ? 'result' : 'event' };
  });
  return openAsItem(documentWithStops(page, 'Mine', stops));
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
