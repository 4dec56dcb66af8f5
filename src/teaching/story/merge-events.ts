import type { StoryEventKind } from '../../core/history/fact-traits.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { StoryEntries, StoryEvent } from '../scenarios/story-items.js';

/**
 * For each mergeable kind of event, how many it takes to merge them into one row. They are counted within a "run":
 * consecutive events of the kinds listed here.
 */
export type MergeLimits = Readonly<Partial<Record<StoryEventKind, number>>>;

/** The limits for choosing a scenario's stops. Changing them would move the stops of saved scenarios. */
export const OUTLINE_LIMITS: MergeLimits = {
  request: 5,
  store: 2,
  commit: 4,
  snapshot: 3,
  election: 5,
};

/** The Story tab merges rows only once they would not fit into the panel. A write takes up to three rows. */
export const STORY_LIMITS: MergeLimits = {
  ...OUTLINE_LIMITS,
  request: 12,
  commit: 8,
  snapshot: 8,
  election: 12,
};

/** Returns the index at which the trailing run of mergeable events starts. */
export const mergeableTailStartIndex = (items: readonly StoryEvent[]): number =>
  items.findLastIndex(({ kind }) => OUTLINE_LIMITS[kind] === undefined) + 1;

/** Adds an event to the end of the Story, or merges it with similar ones. */
export function addStoryEvent(items: StoryEvent[], added: StoryEvent, limits: MergeLimits): void {
  const runStart = mergeableTailStartIndex(items);
  const run = items.slice(runStart);
  items.splice(runStart, run.length, ...runWith(run, added, limits));
}

function runWith(
  run: readonly StoryEvent[],
  added: StoryEvent,
  limits: MergeLimits,
): readonly StoryEvent[] {
  if (added.kind === 'store') return runWithStore(run, added);
  // An outline keeps the rows apart, because merging them would move the stops of saved scenarios.
  if (added.kind === 'catch-up' && limits !== OUTLINE_LIMITS) return runWithCatchUp(run, added);
  // Merge commits and requests per server, because two leaders commit separately and a deposed leader may never commit
  // its requests.
  const isPerServer = added.kind === 'commit' || added.kind === 'request';
  const similar = (added.kind === 'request' ? sinceLastCommit(run) : run).filter(
    ({ kind, nodes }) => kind === added.kind && (!isPerServer || nodes[0] === added.nodes[0]),
  );
  const count = similar.reduce((sum, item) => sum + item.count, added.count);
  if (count < (limits[added.kind] ?? Infinity)) return [...run, added];
  const merged = mergeEvents(similar, added);
  return [...run.filter((item) => !similar.includes(item) && !standsFor(merged, item)), merged];
}

/**
 * Returns the events after the last commit. Merging earlier events would move them past the commit that they caused.
 */
const sinceLastCommit = (run: readonly StoryEvent[]) =>
  run.slice(run.findLastIndex(({ kind }) => kind === 'commit') + 1);

/**
 * Adds an event in which a follower stores entries. It merges with an earlier Story row in two cases: other servers
 * stored the same entries, or the same servers stored the entries just before.
 */
function runWithStore(run: readonly StoryEvent[], added: StoryEvent): readonly StoryEvent[] {
  if (run.some((item) => standsFor(item, added))) return run;
  const { from = 0, to = 0 } = added.entries ?? {};
  const similar = sinceLastCommit(run).find((item) => {
    if (item.kind !== 'store' || !haveSameLeader(item.fact, added.fact)) return false;
    const hasSameEntries = item.entries?.from === from && item.entries.to === to;
    return hasSameEntries || isContinuedBy(item, added);
  });
  if (similar === undefined) return [...run, added];
  const others = run.filter((item) => item !== similar);
  return runWithStore(others, mergeEvents([similar], added));
}

/** Adds the last request of a catch-up, and merges it with the row of the follower's earlier requests. */
function runWithCatchUp(run: readonly StoryEvent[], added: StoryEvent): readonly StoryEvent[] {
  const earlier = run.filter(
    (item) =>
      item.kind === 'store' && haveSameLeader(item.fact, added.fact) && isContinuedBy(item, added),
  );
  return [...run.filter((item) => !earlier.includes(item)), mergeEvents(earlier, added)];
}

/** True if the same servers go on to store the entries that come next. */
const isContinuedBy = (item: StoryEvent, added: StoryEvent): boolean =>
  String(item.nodes.toSorted()) === String(added.nodes.toSorted()) &&
  item.entries?.to === (added.entries?.from ?? 0) - 1;

const haveSameLeader = (a: Fact, b: Fact) =>
  a.kind === 'append-accepted' &&
  b.kind === 'append-accepted' &&
  a.leader === b.leader &&
  a.term === b.term;

/**
 * True if `commits` is a Story row that summarizes several commits, including the entries of the given request or store
 * event. That event then needs no row of its own.
 */
function standsFor(commits: StoryEvent, { kind, fact, count, entries, appended }: StoryEvent) {
  if (commits.kind !== 'commit' || commits.count === 1 || commits.entries === undefined)
    return false;
  const [leader] = commits.nodes;
  const { from, to } = commits.entries;
  if (kind === 'request')
    return appended?.count === count && appended.leader === leader && appended.lastIndex <= to;
  const isCopy = kind === 'store' && fact.kind === 'append-accepted' && fact.leader === leader;
  return isCopy && entries !== undefined && from <= entries.to && entries.to <= to;
}

export function mergeEvents(earlier: readonly StoryEvent[], last: StoryEvent): StoryEvent {
  const all = [...earlier, last];
  const [oldest = last] = earlier;
  const { at, event, fact, kind } = last;
  const entries = oldest.entries && last.entries && joinEntries(oldest.entries, last.entries);
  const appended = all.reduce<StoryEvent['appended']>(
    (sum, item) => (item.appended === undefined ? sum : joinAppended(sum, item.appended)),
    undefined,
  );
  return {
    at,
    event,
    fact,
    kind,
    count: all.reduce((sum, item) => sum + item.count, 0),
    first: oldest.first.event <= last.first.event ? oldest.first : last.first,
    nodes: [...new Set(all.flatMap((item) => item.nodes))],
    ...(all.some(({ isAutomatic }) => isAutomatic) && { isAutomatic: true }),
    ...(entries && { entries }),
    ...(appended && { appended }),
  };
}

function joinEntries(first: StoryEntries, last: StoryEntries): StoryEntries {
  const range = { from: first.from, to: last.to };
  return first.commands && last.commands
    ? { ...range, commands: [first.commands[0], last.commands[1]] }
    : range;
}

type Appended = NonNullable<StoryEvent['appended']>;

/**
 * Adds up two counts of requests that a leader has appended. If the leaders differ, only the later count is kept. The
 * count is then incomplete, so `standsFor` does not remove the row of requests.
 */
const joinAppended = (earlier: Appended | undefined, later: Appended): Appended =>
  earlier?.leader === later.leader
    ? {
        leader: later.leader,
        count: earlier.count + later.count,
        lastIndex: Math.max(earlier.lastIndex, later.lastIndex),
      }
    : later;

/** Records that a leader has appended a client's request. The request is the latest one with this command. */
export function noteAppendedRequest(
  items: StoryEvent[],
  { node: leader, index, command }: Extract<Fact, { kind: 'entry-stored' }>,
): void {
  const runStart = mergeableTailStartIndex(items);
  for (let i = items.length - 1; i >= runStart; i--) {
    const item = items[i];
    if (item?.fact.kind !== 'client-asked' || item.appended?.count === item.count) continue;
    // Compare commands only for a single request, because a row of merged requests keeps only its last command.
    if (item.count === 1 && item.fact.command !== command) continue;
    const appended = joinAppended(item.appended, { leader, count: 1, lastIndex: index });
    items[i] = { ...item, appended };
    return;
  }
}
