import { factTrait, type StoryEventKind } from '../../core/history/fact-traits.js';
import { compareRunPoints, toRunPoint, type RunPoint } from '../../core/history/run-point.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import type { RunAxis } from '../../core/history/run-axis.js';
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import { readResultOf, type ReadResult } from '../../core/history/read-results.js';
import type { NodeId } from '../../core/raft/node.js';
import type { LocalizedText } from './localized-text.js';
import type { ScenarioStop } from './scenario-stops.js';

/** A line of the Story, which is also a marker on the timeline. */
export type StoryItem = StoryEvent | StoryStop;

/**
 * A row of the Story tab for one event, or for several similar events merged together. A merged row has the time, event
 * number and fact of its last event.
 */
export interface StoryEvent extends TimedFact {
  readonly kind: StoryEventKind;
  /** The number of events merged into this row; 1 for a single event. */
  readonly count: number;
  readonly first: TimedFact;
  /** The servers that acted, in the order of their first event. */
  readonly nodes: readonly NodeId[];
  /** The entries that are stored or committed. */
  readonly entries?: StoryEntries;
  /** For the reply to a read: what the client got. */
  readonly read?: ReadResult;
  /** For the reply to a forwarded read: the server that answered it. `nodes` has the server that forwarded it. */
  readonly forwardedTo?: NodeId;
  /** For requests: how many of them a leader has appended, and the index of the last. */
  readonly appended?: {
    readonly leader: NodeId;
    readonly count: number;
    readonly lastIndex: number;
  };
}

/** Entries by their first and last index. */
export interface StoryEntries {
  readonly from: number;
  readonly to: number;
  /** The requests in the first and the last entry, if clients sent both to this leader. */
  readonly commands?: readonly [first: string, last: string];
}

/** The start or the end of a scenario, or a moment between them at which it pauses. */
export interface StoryStop extends ScenarioStop {
  readonly kind: 'stop';
  readonly place: 'start' | 'between' | 'end';
  /** The stop's number, which is 0 for the start. */
  readonly number: number;
  /** The event after which the stop is named, if its author gave it no name. */
  readonly event?: StoryEvent;
  /** True if Play pauses here, as it does in a bug's demonstration. At other stops, it only lingers. */
  readonly pauses?: boolean;
  /** The line under `watch`, which only a demonstration has. */
  readonly watchReason?: LocalizedText;
}

export interface ScenarioOutline {
  /** All stops in time order, including the start and the end. */
  readonly stops: readonly StoryStop[];
  /** The actions in the run that belong to the scenario. Any other action is the visitor's. */
  readonly script: readonly UserCommandAtEvent[];
  /** The time in ms up to which the author recorded the run on the page. It is 0 for a run that is only scripted. */
  readonly recordedUntil: number;
  /** The event at which the scenario starts, if its file names one. */
  readonly fromEvents?: number | undefined;
}

/** Converts a file's `marks` to lettered stops such as (a), in time order and with at most one stop per point. */
export function toLetteredStops(
  marks: Readonly<Record<string, number | RunPoint>>,
): readonly StoryStop[] {
  return Object.entries(marks)
    .map(([letter, mark]) => ({ letter, ...toRunPoint(mark) }))
    .toSorted(compareRunPoints)
    .filter((mark, i, all) => i === 0 || compareRunPoints(all[i - 1]!, mark) < 0)
    .map(({ letter, ...point }, i) => ({
      kind: 'stop',
      place: 'between',
      ...point,
      number: i + 1,
      name: `(${letter})`,
    }));
}

export const storyItemPosition = (item: StoryItem, axis: RunAxis): number =>
  axis.positionOf(item.at, item.kind === 'stop' ? item.events : item.event);

/** Converts a single fact to a Story event. */
export function storyEventOf({ call, ...timedFact }: TimedFact): StoryEvent {
  const { fact } = timedFact;
  const read = readResultOf(fact);
  return {
    ...timedFact,
    kind: factTrait(fact, 'story') ?? 'other',
    count: 1,
    first: timedFact,
    nodes: 'node' in fact && fact.node !== null ? [fact.node] : [],
    ...(read && { read }),
    ...(call?.forwardedTo != null && { forwardedTo: call.forwardedTo }),
  };
}
