import { shownValuesOf } from '../../core/history/placeholder-command.js';
import type { KvState } from '../../core/kv/machine.js';
import { useApp } from './app-context.js';

/** The keys and values to display for a state machine of the open run. */
export const useShownValues = (machine: KvState): [string, string][] =>
  shownValuesOf(machine, useApp().raftarium.run().origin);
