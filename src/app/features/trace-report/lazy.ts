import { fetched } from '../../ui/lazy-component.js';

export const loadTraceReport = () => import('./index.js');

export const RecordedVerdict = fetched(async () => (await loadTraceReport()).RecordedVerdict);
export const WrongStep = fetched(
  async () => (await loadTraceReport()).WrongStep,
  ({ otherwise }) => otherwise,
);
export const Righted = fetched(async () => (await loadTraceReport()).Righted, null);
