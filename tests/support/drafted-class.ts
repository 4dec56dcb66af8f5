import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import { openClassItem } from '../../src/app/features/presenting/class/open-class-item.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { isInFlight } from '../../src/core/simulation/exchange.js';
import { listOrderedChoices } from '../../src/teaching/explain/ordered-choices.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { decodeClassLink } from '../../src/formats/class-link.js';
import { encodeRunLink } from '../../src/formats/run-link.js';
import { loadedWords, loadLanguage } from '../../src/i18n/languages.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { returningVisitorPreferences } from './preferences.js';
import { crash, restart, setTimer, timeOut, type Move } from './short-runs.js';
import { formatMessageEnds, TestRun } from './test-run.js';

/** Opens an item of a class by its name, such as `scenario/replication`. */
export async function openItemNamed(name: string): Promise<Raftarium> {
  await loadLanguage('en');
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openClassItem(page, (await decodeClassLink(name)).document.items[0]!, 1, () => {});
  return page;
}

export const openAsItem = async (saved: ScenarioDocument): Promise<Raftarium> =>
  openItemNamed(`run/Mine/${await encodeRunLink(saved)}`);

/** A move, or a function that acts on the run as it is by then. */
export type StagedMove = Move | ((run: TestRun) => void);

/** Delivers or drops the oldest message in flight with the given ends, such as `S1 → S2`. */
export const byHand =
  (ends: string, action: 'deliver' | 'drop' = 'deliver'): StagedMove =>
  (run) => {
    const messages = run.world.exchanges.filter(
      (one) => isInFlight(one) && formatMessageEnds(one) === ends,
    );
    run.do({ do: action, exchange: Math.min(...messages.map(({ id }) => id)) });
  };

export const deliverAll: StagedMove = (run) => {
  for (const { id } of listOrderedChoices(run.world).messages)
    run.do({ do: 'deliver', exchange: id });
};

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

/** Returns the servers and disks for typed logs, such as `1,1,2/1,1/1`. */
export function originOfLogs(typed: string): Partial<Origin> {
  const logs = typed.split('/').map((log) => log.split(',').map(Number));
  const disks = logs.map((terms) => ({
    currentTerm: Math.max(...logs.flat()),
    votedFor: null,
    log: terms.map((term, i) => ({ term, command: `SET y = ${term}${i}` })),
  }));
  return { nodes: logs.length, disks };
}

/** Opens a run that was linked at its end. By default it has three servers, and each message takes 10 ms. */
export function openMovesAsItem(
  moves: readonly StagedMove[],
  origin: Partial<Origin> = {},
  fields: Partial<ScenarioDocument> = {},
): Promise<Raftarium> {
  const run = new TestRun({ seed: 1, nodes: 3, settings: { latency: [10, 10] }, ...origin });
  for (const move of moves) {
    if (typeof move === 'number') run.pass(move);
    else if (typeof move === 'function') move(run);
    else run.do(move);
  }
  return openAsItem({ ...run.document, ...fields });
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
