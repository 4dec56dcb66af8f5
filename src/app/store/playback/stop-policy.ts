import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import type { AppState } from '../state/app-state.js';
import { pausesForAnimations } from './visible-highlight.js';
import { nextStop } from './scenario-stops.js';

/** What Play does with a scenario's stops. */
export interface ScenarioStopOptions {
  /** True if playback waits briefly at a scenario's stops. */
  readonly lingersAtStops: boolean;
  readonly pausesAtEnd: boolean;
}

/** Decides at which of a scenario's stops a playing run lingers or pauses. */
export class ScenarioStopPausePolicy {
  /** True after Next stop, until the next Play. */
  pausesAtNextStop = false;
  /** True after Make leader in a paused run, until the next Play. */
  pausesAtElectionResult = false;
  /** True after a program's `play()`, until the next Play. */
  isPlayedByProgram = false;
  readonly #options: ScenarioStopOptions;

  constructor(options: ScenarioStopOptions) {
    this.#options = options;
  }

  /** True if the run will pause at a stop sooner or later. Otherwise, only a violation pauses it. */
  get endsAtStop(): boolean {
    return this.pausesAtNextStop || this.#options.pausesAtEnd;
  }

  /**
   * Returns the next stop at which playback will pause or wait, or null. Fast playback in an iframe ignores stops, to
   * keep an even pace.
   */
  comingStop(state: AppState): StoryStop | null {
    const stop = nextStop(state);
    // A program plays a demonstration as a plain run, and the lecturer's own run as it would outside the class.
    if (this.isPlayedByProgram && (stop?.pauses || stop?.explains)) return null;
    const lingers = this.#options.lingersAtStops && pausesForAnimations(state);
    return stop?.pauses || this.endsAtStop || lingers ? stop : null;
  }

  pausesAt({ place, pauses = false }: StoryStop): boolean {
    return pauses || this.pausesAtNextStop || (place === 'end' && this.#options.pausesAtEnd);
  }
}
