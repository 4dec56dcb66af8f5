import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { currentStop } from '../../src/app/store/playback/scenario-stops.js';
import { readingTimeMs } from '../../src/app/store/playback/stop-reading-time.js';
import type { Raftarium } from '../../src/app/store/store.js';
import { visibleVerdicts } from '../../src/app/store/playback/visible-verdicts.js';
import type { Words } from '../../src/i18n/en/words.js';
import { formatVerdict } from '../../src/i18n/format-verdict.js';

const FRAME_MS = 50;

/** A text, and the real time in ms during which it was on the page. */
export interface ShownText {
  readonly place: 'title' | 'why' | 'verdict';
  readonly text: string;
  readonly from: number;
  to: number;
}

/** Watches a playing run on a simulated clock, and reads its headlines and verdicts one after the other. */
export class Reader {
  readonly texts: ShownText[] = [];
  now = 0;
  readonly #raftarium: Raftarium;
  readonly #words: Words;
  #seen: AppState | null = null;

  constructor(raftarium: Raftarium, words: Words) {
    this.#raftarium = raftarium;
    this.#words = words;
    raftarium.waitForHeadlines((state) => currentHeadline(state, words));
  }

  /** Returns the real ms that have passed. */
  watch(maxMs: number, isDone: (state: AppState) => boolean = () => false): number {
    const start = this.now;
    do {
      this.#look();
      this.#raftarium.tick(FRAME_MS, (this.now += FRAME_MS));
    } while (this.now - start < maxMs && !isDone(this.#raftarium.store.getState()));
    this.#look();
    return this.now - start;
  }

  get titles(): readonly string[] {
    return this.texts.filter(({ place }) => place === 'title').map(({ text }) => text);
  }

  /** The texts that would be gone before the reader has finished them. The reader skips these. */
  get missed(): readonly ShownText[] {
    let busyUntil = 0;
    return this.texts.filter(({ text, from, to }) => {
      const end = Math.max(busyUntil, from) + readingTimeMs(text, this.#words.language);
      const isMissed = end > to + FRAME_MS;
      if (!isMissed) busyUntil = end;
      return isMissed;
    });
  }

  #look(): void {
    const state = this.#raftarium.store.getState();
    if (state === this.#seen) return;
    this.#seen = state;
    const onPage = new Map<string, ShownText['place']>();
    // A stop waits for its reader, so its own text does not count.
    if (state.playing && currentStop(state) === null) {
      const { title, why } = currentHeadline(state, this.#words);
      onPage.set(title, 'title');
      if (why !== undefined) onPage.set(why, 'why');
    }
    // Verdicts that differ only in the candidate's name are read as one.
    for (const { phrase } of visibleVerdicts(state)) {
      const values = { ...(phrase.values as object), candidate: 'Sn' };
      onPage.set(formatVerdict(this.#words.verdicts, { ...phrase, values }), 'verdict');
    }
    for (const shown of this.texts)
      if (shown.to === Infinity && !onPage.delete(shown.text)) shown.to = this.now;
    for (const [text, place] of onPage)
      this.texts.push({ place, text, from: this.now, to: Infinity });
  }
}
