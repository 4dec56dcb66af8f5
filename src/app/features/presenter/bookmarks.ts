import type { ScenarioWords } from '../../../i18n/en/scenarios.js';
import { letterAt, lettersOf } from '../../store/view-actions.js';
import type { State } from '../../store/state.js';

/** The headline of the bookmark at which the run is paused, as on the projector; null if there is none. */
export function captionAt(state: State, { captions }: ScenarioWords): string | null {
  const [name, letter] = [state.subject?.name, letterAt(state)];
  const said = name == null || letter === null ? undefined : captions[name]?.[letter];
  return said === undefined ? null : `(${letter}) ${said.title}`;
}

/** The letter of the first bookmark after a time in ms; null if there is none at which the run would pause. */
export function letterAfter({ subject, branch, tool }: State, time: number): string | null {
  if (subject?.name == null || tool !== null) return null;
  const ahead = lettersOf(subject, branch).filter(([, at]) => at > time);
  return ahead.toSorted((a, b) => a[1] - b[1])[0]?.[0] ?? null;
}
