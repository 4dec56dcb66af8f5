import { useStore } from 'zustand';
import type { CounterexampleStep } from '../../../teaching/model-check/counterexample-steps.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import {
  searchKeyOf,
  searchControllerFor,
  type CounterexampleSearchState,
} from './search-controller.js';

/** The search for the run's edits and capabilities; null if none was started. */
export function useCounterexampleSearch(): CounterexampleSearchState | null {
  const { raftarium } = useApp();
  const search = useStore(searchControllerFor(raftarium).store);
  const key = useAppState((state) => searchKeyOf(state.moment.world));
  return search !== null && searchKeyOf(search.question) === key ? search : null;
}

/** The step at the playhead, while the counterexample is shown. */
export function useCurrentCounterexampleStep(): CounterexampleStep | undefined {
  const { raftarium } = useApp();
  const counterexample = useCounterexampleSearch()?.broken;
  return useAppState(({ moment: { world } }) =>
    searchControllerFor(raftarium).isCounterexampleShown()
      ? (counterexample?.steps.find(({ event }) => event === world.events) ??
        counterexample?.steps.find(({ from, to }) => from <= world.time && world.time <= to))
      : undefined,
  );
}
