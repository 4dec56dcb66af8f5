import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Costs } from '../../../teaching/model-check/cost.js';
import type { Question, Survival } from '../../../teaching/model-check/find-counterexample.js';
import type { Origin } from '../../../core/simulation/world.js';
import type { Place } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { breathe, slice } from '../../store/time-slicing.js';
import { surveyOf, type News } from './search-job.js';

/** The query of a search, and its results so far. */
export interface Survey extends Survival {
  readonly question: Question;
  readonly costs: Costs | null;
  readonly state: 'searching' | 'stopped' | 'done';
}

/** Equal for a run and a query that have the same search result. */
export const keyOf = ({ edits, capabilities }: Omit<Question, 'nodes'>): string =>
  JSON.stringify([edits, capabilities]);

const surveys = new WeakMap<Raftarium, Surveyor>();

/** Each page has one controller, so a search continues while its panel is closed. */
export function surveyorOf(raftarium: Raftarium): Surveyor {
  const known = surveys.get(raftarium) ?? new Surveyor(raftarium);
  surveys.set(raftarium, known);
  return known;
}

class Surveyor {
  readonly store: StoreApi<Survey | null> = createStore<Survey | null>(() => null);
  readonly #raftarium: Raftarium;
  #end: () => void = () => {};
  /** The origin of the last counterexample that was opened. */
  #opened: Origin | null = null;
  /** The user's run, which the counterexample replaced, and the previous run that the page offered there. */
  #own: { readonly place: Place; readonly before: Place | null } | null = null;

  constructor(raftarium: Raftarium) {
    this.#raftarium = raftarium;
  }

  ask(question: Question): void {
    this.#end();
    const raftarium = this.#raftarium;
    const asked = raftarium.playhead().moment.world.edits;
    const searched = { nodes: question.nodes, steps: 0, randomRuns: 0 };
    this.store.setState({ question, searched, broken: null, costs: null, state: 'searching' });
    this.#end = inWorker(question, (news, isOver) => {
      this.store.setState({ ...news, state: isOver ? 'done' : 'searching' });
      // A user who has moved on to another run or edit is left there.
      const isWaiting = this.#isUntouched() || raftarium.playhead().moment.world.edits === asked;
      if (news.broken != null && isWaiting) this.goTo(news.broken.steps.length - 1);
    });
  }

  stop(): void {
    this.#end();
    this.store.setState({ state: 'stopped' });
  }

  /** Discards the result and leaves its counterexample, because a line is being changed. */
  forget(): void {
    const survey = this.store.getState();
    if (survey === null) return;
    this.#end();
    this.store.setState(null, true);
    const raftarium = this.#raftarium;
    const isAsked = keyOf(raftarium.playhead().moment.world) === keyOf(survey.question);
    if (isAsked && raftarium.run().origin === this.#opened) this.#leave();
  }

  /** The counterexample only becomes the "previous run" if the user has acted in it. */
  #leave(): void {
    if (this.#own === null) return;
    const raftarium = this.#raftarium;
    const { place, before } = this.#own;
    const { tab } = raftarium.store.getState();
    const isUntouched = this.#isUntouched();
    raftarium.returnTo(place);
    if (isUntouched) raftarium.store.setState({ before });
    raftarium.turnTo(tab);
  }

  isShown(): boolean {
    return this.#isUntouched() && this.#opened === this.store.getState()?.broken?.origin;
  }

  #isUntouched(): boolean {
    const { origin, branches } = this.#raftarium.run();
    return origin === this.#opened && branches.every(({ actions }) => actions.length === 0);
  }

  /** Opens the counterexample if necessary, and seeks to the event of a step. */
  goTo(step: number): void {
    const broken = this.store.getState()?.broken;
    const event = broken?.steps[step]?.event;
    if (broken == null || event === undefined) return;
    const raftarium = this.#raftarium;
    if (!this.isShown()) {
      if (this.#isUntouched()) this.#leave();
      const { tab, before } = raftarium.store.getState();
      this.#own = { place: raftarium.place(), before };
      this.#opened = broken.origin;
      raftarium.begin(broken.origin);
      raftarium.turnTo(tab);
    }
    const { id, tip } = raftarium.branch();
    let last = tip;
    for (let i = tip.world.events; i < event; i++) last = raftarium.run().next(id, last);
    raftarium.seek(event);
  }
}

type Told = (news: News, isOver: boolean) => void;

/**
 * Searches in a worker, so that rendering is not blocked. A page opened from a file has no workers, so it searches in
 * time slices. Returns a function that cancels the search.
 */
function inWorker(question: Question, told: Told): () => void {
  const ending = new AbortController();
  const { signal } = ending;
  try {
    const worker = new Worker(new URL('./search-worker.js', import.meta.url), { type: 'module' });
    signal.addEventListener('abort', () => worker.terminate());
    worker.addEventListener('error', () => void inPage(question, told, signal), { once: true });
    worker.addEventListener('message', ({ data }: MessageEvent<readonly [News, boolean]>) => {
      told(...data);
      if (data[1]) worker.terminate();
    });
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    worker.postMessage(question);
  } catch {
    void inPage(question, told, signal);
  }
  return () => ending.abort();
}

/** Yields to the browser every few ms. */
async function inPage(question: Question, told: Told, signal: AbortSignal): Promise<void> {
  const work = surveyOf(question);
  for (let isOver = slice(1); !signal.aborted;) {
    const { done, value } = work.next();
    if (value !== undefined) told(value, done === true);
    if (done === true) return;
    if (!isOver()) continue;
    // oxlint-disable-next-line no-await-in-loop
    await breathe();
    isOver = slice(1);
  }
}
