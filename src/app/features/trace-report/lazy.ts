import { fetched } from '../../ui/lazy-component.js';

/** Fetched when the page first shows a run recorded by another Raft. */
export const RecordedVerdict = fetched(async () => (await import('./verdict.js')).RecordedVerdict);
export const WrongStep = fetched(
  async () => (await import('./wrong-step.js')).WrongStep,
  ({ otherwise }) => otherwise,
);
