import type { RunSource } from '../../../core/history/run-source.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';

/** Real processes that the page shows instead of its own run. */
export interface LiveClusterSource {
  readonly run: RunSource;
  /**
   * True if the servers' state is inferred from their messages. Such state must not be checked against Raft's rules.
   */
  readonly isInferred?: boolean;
  /** The time in ms up to which all events are known. */
  readonly latestTime: () => number;
  /** Returns whether the servers offer a command at all. */
  readonly supportsCommand?: (command: SimulationCommand) => boolean;
  /** Returns why the servers would reject a command, if that is known in advance. */
  readonly refusalOf?: (
    command: SimulationCommand,
  ) => 'onlySimulated' | 'noRestart' | 'noFaults' | undefined;
  /** Carries out a command, or tells the user why that is not possible. */
  readonly dispatch: (command: SimulationCommand) => void;
  /** Tells the user that an action only works in a simulated run. */
  readonly showUnsupportedNotice: (kind?: 'no-undo') => void;
  readonly close: () => void;
}
