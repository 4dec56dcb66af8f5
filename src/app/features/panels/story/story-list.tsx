import { findRowsStart, listRowsAfter } from '../../../../teaching/story/story-rows.js';
import { useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { newestFeedLines } from '../../../../teaching/explain/feed-filter.js';
import { filterOfScope, type StoryFilter } from '../../../../teaching/story/story-filter.js';
import { isAnnounced } from '../../../../teaching/story/outcome-rows.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import {
  hidesFutureStoryItems,
  useMainEvents,
  useScenarioStops,
} from '../../../ui/use-story-items.js';
import { FactRow, StoryItemRow, rowPlayheadPosition } from './story-row.js';
import { useReachedItemCount, type RowItem } from './row-items.js';
import './story.css';
import { type SummaryRow, withSummaryRows, listSummaryRows } from './summary-rows.js';
import { historyOfBranch } from '../../../store/state/playhead.js';
import type { AppState } from '../../../store/state/app-state.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { RunOutcome } from '../../../../core/history/record/outcome-types.js';
import { activeStops, isFollowingScenarioStops } from '../../../store/playback/scenario-stops.js';
import { shallow } from 'zustand/vanilla/shallow';

const ROWS_PER_PAGE = 60;
/** The most facts that are scanned for one page of rows. A long run has too many to scan during playback. */
const MAX_FACTS_SCANNED = 5000;

interface Props {
  /** True if the panel scrolls to keep the current row in view. */
  readonly follows: boolean;
}

/** The run in rows, oldest first. Clicking a row goes to its moment. */
export function StoryList({ filter, follows }: Props & { readonly filter: StoryFilter }) {
  const { scope, node, topic } = filter;
  if (scope === 'all')
    return <AllEvents key={`${node} ${topic}`} filter={filter} follows={follows} />;
  return scope === 'stops' ? <Stops follows={follows} /> : <MainEvents follows={follows} />;
}

function Stops({ follows }: Props) {
  const [pages, setPages] = useState(1);
  return <Items items={useScenarioStops()} hasEarlier={false} {...{ follows, pages, setPages }} />;
}

const listedMomentOf = (state: AppState): Moment =>
  hidesFutureStoryItems(state) ? state.moment : state.branch.tip;

/** Lists the failed elections whose replies are still under way. They are among the latest outcomes. */
function listUnannounced(moment: Moment): readonly RunOutcome[] {
  const { record, world } = moment;
  return record.outcomes
    .slice(Math.max(1, record.outcomes.length - 2 * world.servers.length))
    .filter((outcome) => !isAnnounced(outcome, moment));
}

/** The conclusions and cycles that the branch has reached. Scenarios and lessons have their own, and live servers no future. */
function useSummaryRows(): readonly SummaryRow[] {
  const { raftarium } = useApp();
  const branch = useAppState(
    (state) =>
      state.liveSource !== null || hidesFutureStoryItems(state) || hasWrittenStops(state)
        ? null
        : state.branch,
    (a, b) => a?.id === b?.id && a?.tip.activity.periods === b?.tip.activity.periods,
  );
  const rows = useMemo(
    () => (branch ? listSummaryRows(branch, historyOfBranch(raftarium.run(), branch.id)) : []),
    [branch, raftarium],
  );
  return useAppState(
    (state) => rows.filter(({ event }) => event <= state.branch.tip.world.events),
    shallow,
  );
}

const hasWrittenStops = (state: AppState): boolean =>
  isFollowingScenarioStops(state) && activeStops(state).every(({ explains }) => !explains);

const haveSameRows = (a: Moment, b: Moment): boolean =>
  a.record.outcomes === b.record.outcomes &&
  a.record.actions === b.record.actions &&
  a.record.leaderless === b.record.leaderless &&
  a.record.outages === b.record.outages &&
  a.record.unanswered.results === b.record.unanswered.results &&
  a.record.calls.unsent === b.record.calls.unsent &&
  a.deliveries === b.deliveries;

function MainEvents({ follows }: Props) {
  const events = useMainEvents();
  const moment = useAppState(listedMomentOf, haveSameRows);
  const unannounced = useAppState((state) => listUnannounced(listedMomentOf(state)), shallow);
  const summaries = useSummaryRows();
  const [pages, setPages] = useState(1);
  const start = useAppState((state) =>
    findRowsStart(events, moment, state.moment.world.events, pages * ROWS_PER_PAGE),
  );
  const rows = useMemo(() => {
    const main = listRowsAfter(events, moment, start, unannounced);
    const later = summaries.filter(({ event }) => event > start);
    return main.length === 0 ? main : withSummaryRows(main, later);
  }, [events, moment, start, unannounced, summaries]);
  // A repair or a pre-vote can take many steps before its first main event.
  if (rows.length === 0) return <AllEvents filter={filterOfScope('main')} follows={follows} />;
  return <Items items={rows} hasEarlier={start > 0} {...{ follows, pages, setPages }} />;
}

interface ItemsProps extends Props {
  readonly items: readonly RowItem[];
  /** True if the run has rows before the first item. */
  readonly hasEarlier: boolean;
  readonly pages: number;
  readonly setPages: (pages: number) => void;
}

function Items({ items, hasEarlier, follows, pages, setPages }: ItemsProps) {
  const reached = useReachedItemCount(items);
  const start = Math.max(0, reached - pages * ROWS_PER_PAGE);
  return (
    <Rows
      followedRow={follows ? items[reached - 1] : undefined}
      onEarlier={start > 0 || hasEarlier ? () => setPages(pages + 1) : null}
    >
      {items.slice(start, reached + ROWS_PER_PAGE).map((item, i, shown) => (
        // Rows are only added or merged at the end, so their positions are stable keys.
        <StoryItemRow
          key={start + i}
          item={item}
          position={rowPlayheadPosition(start + i, reached)}
          previousTime={shown[i - 1]?.at}
        />
      ))}
    </Rows>
  );
}

function AllEvents({ filter, follows }: Props & { readonly filter: StoryFilter }) {
  const words = useWords().story;
  const [pages, setPages] = useState(1);
  const feed = useAppState((state) => state.moment.feed);
  const whole = useAppState((state) =>
    hidesFutureStoryItems(state) ? feed : state.branch.tip.feed,
  );
  const past = newestFeedLines(feed, filter, pages * ROWS_PER_PAGE, pages * MAX_FACTS_SCANNED);
  const ahead = whole.truncate(feed.length + ROWS_PER_PAGE);
  const coming = newestFeedLines(ahead, filter, ROWS_PER_PAGE, ahead.length - feed.length);
  const lines = [...coming.lines, ...past.lines].toReversed();
  const emptyText = feed.length === 0 ? words.empty : words.none(feed.length - past.rest);
  return (
    <Rows
      followedRow={follows ? past.lines[0]?.timedFact : undefined}
      note={lines.length === 0 ? emptyText : filter.scope === 'main' && words.noMainEvent}
      onEarlier={past.rest > 0 ? () => setPages(pages + 1) : null}
    >
      {lines.map(({ position: key, ...line }, i) => (
        <FactRow
          key={key}
          {...line}
          position={rowPlayheadPosition(i, past.lines.length)}
          previousTime={lines[i - 1]?.timedFact.at}
        />
      ))}
    </Rows>
  );
}

function Rows({
  followedRow,
  note,
  onEarlier,
  children,
}: {
  /** The panel scrolls to the current row whenever this changes. */
  readonly followedRow: object | undefined;
  readonly note?: string | false;
  readonly onEarlier: (() => void) | null;
  readonly children: ReactNode;
}) {
  const words = useWords().story;
  const list = useRef<HTMLDivElement>(null);
  const playing = useAppState((state) => state.playing);
  // A layout effect stops observing before the next layout, in which a tool that has just opened may resize the panel.
  useLayoutEffect(() => {
    const panel = list.current?.closest('.panel');
    if (followedRow === undefined || panel == null) return undefined;
    // Scroll from a ResizeObserver, because it fires after the next layout, and again when a collapsed panel opens.
    const observer = new ResizeObserver(() => scrollToCurrentRow(panel, playing));
    observer.observe(panel);
    return () => observer.disconnect();
  }, [followedRow, playing]);
  return (
    // `aria-live` is off, because each event is already announced with the headline.
    <div className="story" ref={list} role="log" aria-live="off" aria-label={words.title}>
      {onEarlier !== null && (
        <button type="button" className="earlier" onClick={onEarlier}>
          {words.older}
        </button>
      )}
      {note && <p className="empty">{note}</p>}
      <ol>{children}</ol>
    </div>
  );
}

/**
 * Scrolls the panel to the current row, without scrolling the page. During playback, it does nothing while the user has
 * scrolled up and is pointing at the panel.
 */
function scrollToCurrentRow(panel: Element, playing: boolean): void {
  const item = panel.querySelector('.story li:has([aria-current])');
  const row = item?.getBoundingClientRect();
  if (row === undefined) return;
  const { top, bottom } = panel.getBoundingClientRect();
  const isReadingAbove = playing && row.top > bottom + row.height && panel.matches(':hover');
  if (isReadingAbove) return;
  // Keep the following row in view too.
  const end = item?.nextElementSibling?.getBoundingClientRect().bottom ?? row.bottom;
  if (row.top < top) panel.scrollTop += row.top - top;
  else if (end > bottom) panel.scrollTop += Math.ceil(Math.min(end - bottom, row.top - top));
}
