import { useMemo } from 'react';
import { isSameJson } from '../../core/util/same-json.js';
import type { AppState } from '../store/state/app-state.js';
import { useAppState } from './app-context.js';

/** Selects plain data, which keeps its identity while its content stays the same. */
export function useDeepEqualSlice<Data>(selector: (state: AppState) => Data): Data {
  return useAppState(selector, isSameJson);
}

/** Returns a copy of plain data that keeps its identity between renders while its content stays the same. */
export function useDeepEqualValue<Data>(value: Data): Data {
  const json = JSON.stringify(value);
  return useMemo(() => JSON.parse(json) as Data, [json]);
}
