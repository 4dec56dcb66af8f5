import { createStore } from 'zustand/vanilla';
import type { EditPerformanceComparison } from '../../../../teaching/model-check/measure-edit-performance.js';
import {
  verdictOf,
  type ModelCheckQuery,
  type ModelCheckResult,
} from '../../../../teaching/model-check/find-counterexample.js';
import type { Raftarium } from '../../../store/store.js';
import { yieldToBrowser, startTimeSlice } from '../../../store/util/time-slicing.js';
import { planCounterexample } from '../../panels/violations/counterexample-plan.js';
import { runSearchJob, type SearchProgressUpdate } from './counterexample-search-job.js';

/** The query of a search, and its results so far. */
export interface CounterexampleSearchState extends ModelCheckResult {
  readonly question: ModelCheckQuery;
  readonly costs: EditPerformanceComparison | null;
  readonly state: 'searching' | 'stopped' | 'done';
}

const rulesKeyOf = ({ edits, capabilities }: ModelCheckQuery): string =>
  JSON.stringify([edits, capabilities]);

/**
 * Returns true if an existing search also answers `question`. The search must use the same rules. It must also include
 * all the requested cluster sizes, unless it has found a violation of safety.
 */
export const canReuseSearchFor = (
  search: CounterexampleSearchState,
  question: ModelCheckQuery,
): boolean =>
  rulesKeyOf(search.question) === rulesKeyOf(question) &&
  (verdictOf(search) === 'unsafe' ||
    question.nodes.every((size) => search.question.nodes.includes(size)));

const controllers = new WeakMap<Raftarium, SearchController>();

/**
 * Returns the page's only search controller. It outlives the sheet, so the last result is still there when the sheet
 * reopens.
 */
export function searchControllerFor(raftarium: Raftarium): SearchController {
  const controller = controllers.get(raftarium) ?? new SearchController(raftarium);
  controllers.set(raftarium, controller);
  return controller;
}

class SearchController {
  readonly store = createStore<CounterexampleSearchState | null>(() => null);
  readonly #raftarium: Raftarium;
  #cancel: () => void = () => {};

  constructor(raftarium: Raftarium) {
    this.#raftarium = raftarium;
  }

  start(question: ModelCheckQuery): void {
    this.#cancel();
    const searched = { nodes: question.nodes, steps: 0, randomRuns: 0 };
    this.store.setState({
      question,
      searched,
      broken: null,
      stall: null,
      costs: null,
      state: 'searching',
    });
    this.#cancel = searchInWorker(question, (update, isDone) =>
      this.store.setState({ ...update, state: isDone ? 'done' : 'searching' }),
    );
  }

  stop(): void {
    this.#cancel();
    if (this.store.getState()?.state === 'searching') this.store.setState({ state: 'stopped' });
  }

  openCounterexample(): void {
    const search = this.store.getState();
    const found = search?.broken ?? search?.stall;
    if (found == null) return;
    const stall = search?.broken ? null : search?.stall;
    const plan = planCounterexample(
      found.origin,
      stall ? { kind: 'stall', event: stall.event } : { kind: 'violation' },
    );
    this.#raftarium.showCounterexample(found.origin, plan);
  }

  /** Opens the counterexample, paused at one of its events. */
  showEvent(event: number): void {
    const raftarium = this.#raftarium;
    this.openCounterexample();
    raftarium.pause();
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

/** Runs the search on the main thread, yielding to the browser every few ms. */
async function searchInPage(
  question: ModelCheckQuery,
  onUpdate: UpdateListener,
  signal: AbortSignal,
): Promise<void> {
  const work = runSearchJob(question);
  let isSliceOver = startTimeSlice(1);
  while (!signal.aborted) {
    const { done, value } = work.next();
    if (value !== undefined) onUpdate(value, done === true);
    if (done === true) return;
    if (!isSliceOver()) continue;
    await yieldToBrowser();
    isSliceOver = startTimeSlice(1);
  }
}
