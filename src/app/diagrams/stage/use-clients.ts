import { clientsOf, type Client } from '../../../core/history/clients.js';
import type { State } from '../../store/state.js';
import { useSlice } from '../../ui/app-context.js';

/** Real nodes run at real speed, so the result of a request stays visible for this time, in ms. */
const READ = 2000;

/** The present clients. The list keeps its identity until one of them changes. */
export function useClients(): readonly Client[] {
  return useSlice(clientsIn, looksTheSame);
}

export function clientsIn({ moment, watched }: State): readonly Client[] {
  return clientsOf(moment, watched === null ? undefined : READ);
}

function looksTheSame(before: readonly Client[], now: readonly Client[]): boolean {
  return (
    before.length === now.length &&
    before.every(({ call, end }, i) => call === now[i]?.call && end?.at === now[i].end?.at)
  );
}
