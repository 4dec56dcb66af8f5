import { createStore, type StoreApi } from 'zustand/vanilla';
import type { EditCostComparison } from '../../../teaching/model-check/edit-cost.js';
import type {
  ModelCheckQuery,
  ModelCheckResult,
} from '../../../teaching/model-check/find-counterexample.js';
import type { Origin } from '../../../core/simulation/world.js';
import type { RunPosition } from '../../store/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { yieldToBrowser, startTimeSlice } from '../../store/time-slicing.js';
import { runSearchJob, type SearchProgressUpdate } from './search-job.js';

/** The query of a search, and its results so far. */
export interface CounterexampleSearchState extends ModelCheckResult {
  readonly question: ModelCheckQuery;
  readonly costs: EditCostComparison | null;
  readonly state: 'searching' | 'stopped' | 'done';
}

/** Equal for a run and a query that have the same search result. */
export const searchKeyOf = ({ edits, capabilities }: Omit<ModelCheckQuery, 'nodes'>): string =>
  JSON.stringify([edits, capabilities]);

const controllers = new WeakMap<Raftarium, SearchController>();

/** Each page has one controller, so a search continues while its panel is closed. */
export function searchControllerFor(raftarium: Raftarium): SearchController {
  const controller = controllers.get(raftarium) ?? new SearchController(raftarium);
  controllers.set(raftarium, controller);
  return controller;
}

class SearchController {
  readonly store: StoreApi<CounterexampleSearchState | null> =
    createStore<CounterexampleSearchState | null>(() => null);
  readonly #raftarium: Raftarium;
  #cancel: () => void = () => {};
  /** The origin of the last counterexample that was opened. */
  #openedOrigin: Origin | null = null;
  /** The user's run, which the counterexample replaced, and the previous run that the page offered there. */
  #userRun: { readonly place: RunPosition; readonly before: RunPosition | null } | null = null;

  constructor(raftarium: Raftarium) {
    this.#raftarium = raftarium;
  }

  start(question: ModelCheckQuery): void {
    this.#cancel();
    const raftarium = this.#raftarium;
    const editsAtStart = raftarium.playhead().moment.world.edits;
    const searched = { nodes: question.nodes, steps: 0, randomRuns: 0 };
    this.store.setState({ question, searched, broken: null, costs: null, state: 'searching' });
    this.#cancel = searchInWorker(question, (update, isDone) => {
      this.store.setState({ ...update, state: isDone ? 'done' : 'searching' });
      // A user who has moved on to another run or edit is left there.
      const isWaiting =
        this.#isOnUnchangedCounterexample() ||
        raftarium.playhead().moment.world.edits === editsAtStart;
      if (update.broken != null && isWaiting) this.showStep(update.broken.steps.length - 1);
    });
  }

  stop(): void {
    this.#cancel();
    this.store.setState({ state: 'stopped' });
  }

  /** Discards the result and leaves its counterexample, because a line is being changed. */
  reset(): void {
    const search = this.store.getState();
    if (search === null) return;
    this.#cancel();
    this.store.setState(null, true);
    const raftarium = this.#raftarium;
    const hasSameEdits =
      searchKeyOf(raftarium.playhead().moment.world) === searchKeyOf(search.question);
    if (hasSameEdits && raftarium.run().origin === this.#openedOrigin) this.#returnToUserRun();
  }

  /** The counterexample only becomes the "previous run" if the user has acted in it. */
  #returnToUserRun(): void {
    if (this.#userRun === null) return;
    const raftarium = this.#raftarium;
    const { place, before: previousRun } = this.#userRun;
    const { tab } = raftarium.store.getState();
    const isUntouched = this.#isOnUnchangedCounterexample();
    raftarium.restorePosition(place);
    if (isUntouched) raftarium.store.setState({ previousRun });
    raftarium.selectTab(tab);
  }

  isCounterexampleShown(): boolean {
    return (
      this.#isOnUnchangedCounterexample() &&
      this.#openedOrigin === this.store.getState()?.broken?.origin
    );
  }

  #isOnUnchangedCounterexample(): boolean {
    const { origin, branches } = this.#raftarium.run();
    return origin === this.#openedOrigin && branches.every(({ actions }) => actions.length === 0);
  }

  /** Opens the counterexample if necessary, and seeks to the event of a step. */
  showStep(step: number): void {
    const broken = this.store.getState()?.broken;
    const event = broken?.steps[step]?.event;
    if (broken == null || event === undefined) return;
    const raftarium = this.#raftarium;
    if (!this.isCounterexampleShown()) {
      if (this.#isOnUnchangedCounterexample()) this.#returnToUserRun();
      const { tab, previousRun } = raftarium.store.getState();
      this.#userRun = { place: raftarium.simulatedPosition(), before: previousRun };
      this.#openedOrigin = broken.origin;
      raftarium.startNewRun(broken.origin);
      raftarium.selectTab(tab);
    }
    const { id, tip } = raftarium.branch();
    let last = tip;
    for (let i = tip.world.events; i < event; i++) last = raftarium.run().next(id, last);
    raftarium.seekEvent(event);
  }
}

type UpdateListener = (update: SearchProgressUpdate, isDone: boolean) => void;

/**
 * Searches in a worker, so that rendering is not blocked. A page opened from a file has no workers, so it searches in
 * time slices. Returns a function that cancels the search.
 */
function searchInWorker(question: ModelCheckQuery, onUpdate: UpdateListener): () => void {
  const abortController = new AbortController();
  const { signal } = abortController;
  try {
    const worker = new Worker(new URL('./search-worker.js', import.meta.url), { type: 'module' });
    signal.addEventListener('abort', () => worker.terminate());
    worker.addEventListener('error', () => void searchInPage(question, onUpdate, signal), {
      once: true,
    });
    worker.addEventListener(
      'message',
      ({ data }: MessageEvent<readonly [SearchProgressUpdate, boolean]>) => {
        onUpdate(...data);
        if (data[1]) worker.terminate();
      },
    );
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    worker.postMessage(question);
  } catch {
    void searchInPage(question, onUpdate, signal);
  }
  return () => abortController.abort();
}

/** Yields to the browser every few ms. */
async function searchInPage(
  question: ModelCheckQuery,
  onUpdate: UpdateListener,
  signal: AbortSignal,
): Promise<void> {
  const work = runSearchJob(question);
  for (let isSliceOver = startTimeSlice(1); !signal.aborted;) {
    const { done, value } = work.next();
    if (value !== undefined) onUpdate(value, done === true);
    if (done === true) return;
    if (!isSliceOver()) continue;
    // oxlint-disable-next-line no-await-in-loop
    await yieldToBrowser();
    isSliceOver = startTimeSlice(1);
  }
}
