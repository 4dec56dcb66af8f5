import { useMemo } from 'react';
import { shownValuesOf, type InitialDisks } from '../../core/history/placeholder-command.js';
import type { KvState } from '../../core/kv/machine.js';
import { useAppState } from './app-context.js';

export const useInitialDisks = (): InitialDisks => useAppState(({ moment }) => moment.initialDisks);

/** The keys and values to display for a state machine of the open run. */
export function useShownValues(machine: KvState): readonly (readonly [string, string])[] {
  const disks = useInitialDisks();
  return useMemo(() => shownValuesOf(machine, disks), [machine, disks]);
}
