import type { Chronicle } from '../../core/history/run-source.js';
import type { Command } from '../../core/simulation/command.js';

/** Real processes that the page shows instead of its own run. */
export interface Watched {
  readonly chronicle: Chronicle;
  /** The time in ms up to which all events are known. */
  readonly edge: () => number;
  /** Carries out a command, or tells the user why that is not possible. */
  readonly act: (command: Command) => void;
  /** Tells the user that an action only works in a simulated run. */
  readonly refuse: () => void;
  readonly close: () => void;
}
