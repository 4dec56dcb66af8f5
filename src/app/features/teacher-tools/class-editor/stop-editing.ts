import { deepEqual } from 'fast-equals';
import { compareRunPoints, type RunPoint } from '../../../../core/history/run-point.js';
import type { UserCommandAtEvent } from '../../../../core/history/run-source.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';

type Stops = readonly StoryStop[];
type Actions = readonly UserCommandAtEvent[];

/** Sorts and numbers stops. A start, which shows the run's title, is kept only if it comes first. */
function arrange(stops: Stops): Stops {
  const sorted = stops
    .toSorted(compareRunPoints)
    .filter(({ place }, i) => place !== 'start' || i === 0);
  const firstNumber = sorted[0]?.place === 'start' ? 0 : 1;
  return sorted.map((stop, i): StoryStop =>
    stop.place === 'start'
      ? stop
      : { ...stop, number: firstNumber + i, place: i === sorted.length - 1 ? 'end' : 'between' },
  );
}

/** Identifies a stop while its text and its number change. */
export function stopKeyOf(stop: StoryStop, stops: Stops): string {
  const earlierCopies = stops.filter(
    (one) => one.number < stop.number && compareRunPoints(one, stop) === 0,
  );
  return `${stop.at} ${stop.events} ${earlierCopies.length}`;
}

/** Finds the stop at a moment. If there are several, the number decides. */
export function indexOfStop(stops: Stops, point: RunPoint & { readonly number?: number }): number {
  const atMoment = stops.filter((stop) => compareRunPoints(stop, point) === 0);
  const found = atMoment.find(({ number }) => number === point.number) ?? atMoment[0];
  return found === undefined ? -1 : stops.indexOf(found);
}

const contentOf = ({ title, why, picture }: StoryStop): unknown => [title, why, picture];

/**
 * Finds a stop of `before` in another version of the same stops, and returns its index, or -1 if it was deleted. Stops
 * that share a moment are told apart by their text and picture, and else by their order.
 */
export function indexOfSameStop(before: Stops, stop: StoryStop, after: Stops): number {
  if (stop.place === 'start') return after.findIndex(({ place }) => place === 'start');
  const copiesIn = (stops: Stops): Stops =>
    stops.filter((one) => one.place !== 'start' && compareRunPoints(one, stop) === 0);
  const isAlike = (one: StoryStop): boolean => deepEqual(contentOf(one), contentOf(stop));
  const [earlier, later] = [copiesIn(before), copiesIn(after)];
  const alike = later.filter(isAlike);
  const found =
    earlier.length === later.length
      ? later[earlier.indexOf(stop)]
      : (alike[earlier.filter(isAlike).indexOf(stop)] ??
        alike.at(-1) ??
        (later.length > earlier.length ? later[earlier.indexOf(stop)] : undefined));
  return found === undefined ? -1 : after.indexOf(found);
}

/** Replaces a stop, or adds it if its moment has none. If it comes before the start, the start moves to 0 ms. */
export function withStop(stops: Stops, added: StoryStop): Stops {
  const others = stops.map((stop) =>
    stop.place === 'start' && compareRunPoints(added, stop) < 0
      ? { ...stop, at: 0, events: 0 }
      : stop,
  );
  const index = indexOfStop(others, added);
  return arrange(index < 0 ? [...others, added] : others.with(index, added));
}

export const withStopDuplicated = (stops: Stops, index: number): Stops =>
  arrange(stops.flatMap((stop, i) => (i === index ? [stop, stop] : [stop])));

/** Removes the stop at an index. Returns null if nothing but the start would be left. */
export function withoutStop(stops: Stops, index: number): Stops | null {
  const rest = stops.toSpliced(index, 1);
  return rest.some(({ place }) => place !== 'start') ? arrange(rest) : null;
}

/** Removes the stops before an index. The start stays, and moves to the last of their moments. */
export function trimStops(stops: Stops, index: number): Stops {
  const [first, rest] = [stops[0], stops.slice(index)];
  const previous = stops.findLast((stop) => rest.every((one) => compareRunPoints(stop, one) < 0));
  if (first?.place !== 'start' || previous === undefined) return arrange(rest);
  const { events: _, ...start } = first;
  const { at, events } = previous;
  return arrange([{ ...start, at, ...(events !== undefined && { events }) }, ...rest]);
}

/** Adds the drafted stops that come before all others. The start keeps its text, and moves to the drafted start. */
export function withOpening(stops: Stops, drafted: Stops): Stops {
  const [{ at, events }, own] = [drafted[0]!, stops.filter(({ place }) => place !== 'start')];
  const start = stops
    .filter(({ place }) => place === 'start')
    .map((stop) => ({ ...stop, at, events }));
  const earlier = drafted.filter(
    (stop) => stop.place !== 'start' && compareRunPoints(stop, own[0]!) < 0,
  );
  return arrange([...start, ...earlier, ...own]);
}

/** Types over one of a stop's texts. An explanation may be empty, but an empty headline is restored. */
export function withTypedText(stop: StoryStop, field: 'title' | 'why', text: string): StoryStop {
  if (field === 'why' || text.trim() !== '') return { ...stop, [field]: text };
  return { ...withRestoredText(stop), ...(stop.why !== undefined && { why: stop.why }) };
}

export function withRestoredText({ title: _title, why: _why, ...stop }: StoryStop): StoryStop {
  return { ...stop, ...stop.original };
}

export const hasTypedText = ({ title, why, original }: StoryStop): boolean =>
  !deepEqual([title, why], [original?.title, original?.why]);

/** Like `hasTypedText`, but an empty explanation does not count. */
export const hasTypedWords = (stop: StoryStop): boolean =>
  stop.why === '' ? !deepEqual(stop.title, stop.original?.title) : hasTypedText(stop);

/** Counts the stops that have a number. The start and the end have none. */
export const countNumberedStops = (stops: Stops): number =>
  stops.filter(({ place }) => place === 'between').length;

/** Serializes a value so that the order of its fields does not matter. */
export const canonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );

/** Returns the last point that two runs with the same origin share, or undefined if their actions are the same. */
export function lastSharedPoint(before: Actions, after: Actions): RunPoint | undefined {
  const longer = before.length > after.length ? before : after;
  const index = longer.findIndex((_, i) => !deepEqual(before[i], after[i]));
  return [before[index], after[index]]
    .flatMap((action) => (action ? [{ at: action.timed.at, events: action.after }] : []))
    .toSorted(compareRunPoints)[0];
}

/** Keeps the edited stops up to a change of the run, and continues with the drafted stops of the changed run. */
export function mergeStops(edited: Stops, drafted: Stops, change: RunPoint | undefined): Stops {
  const until = change ?? edited.at(-1) ?? { at: 0 };
  const kept = edited
    // A stop without an event number would otherwise include an action that was taken at that very stop.
    .map((stop) =>
      stop.at === change?.at && stop.events === undefined ? { ...stop, ...change } : stop,
    )
    .filter((stop) => compareRunPoints(stop, until) <= 0);
  const added = drafted.filter(
    (stop) => stop.place !== 'start' && compareRunPoints(stop, until) > 0,
  );
  const merged = arrange([...kept, ...added]);
  return merged.some(({ place }) => place !== 'start') ? merged : drafted;
}
