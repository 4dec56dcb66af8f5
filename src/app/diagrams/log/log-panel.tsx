import {
  Suspense,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ReactNode,
  type RefObject,
} from 'react';
import { mostImportantFact } from '../../../core/history/fact-priority.js';
import { factTrait, type NodeEntryRange } from '../../../core/history/fact-traits.js';
import { hasFixedMembers } from '../../../core/raft/node.js';
import type { Server } from '../../../core/server/server.js';
import { findLeader, findServer, type World } from '../../../core/simulation/world.js';
import { useWords, useAppState, useWorldIgnoringTimers, useIsLive } from '../../ui/app-context.js';
import { useTextSize } from '../../ui/use-text-size.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { ConflictingEntryMark } from '../../features/bug-lab/lazy.js';
import { findViolationAt } from '../../ui/violation-at.js';
import { useNodeView } from '../../ui/use-node-view.js';
import { focusAdjacentCell } from './arrow-key-navigation.js';
import { LogIndexAxis } from './index-axis.js';
import { LogLegend } from './log-legend.js';
import {
  logLayoutCssVariables,
  layOutLog,
  logScrollLeftFor,
  measureLogs,
  LEADER_NOTE_WIDTH_EM,
} from './log-layout.js';
import { LogRow, type LogRowExtras } from './log-row.js';
import { NodeViewLogRow } from '../../features/node-knowledge/lazy.js';
import { CapabilityLogRows } from './capability-rows.js';

/** Number of extra columns drawn on each side, so scrolling shows no gaps. */
const OVERSCAN_COLUMNS = 2;

/**
 * The logs of all nodes on one axis of indexes. Only the visible columns are drawn. `renderBelow` fills the room below
 * the logs. If more is left, it shows the votes and the latest events, unless one node's view is shown.
 */
export function LogPanel() {
  const words = useWords();
  const world = useWorldIgnoringTimers();
  const textSize = useTextSize();
  const [panel, size] = useElementSize<HTMLElement>();
  const scroll = useRef<HTMLDivElement>(null);
  const [left, setScrollLeft] = useState(0);
  const logViolation = useAppState(({ moment }) => findViolationAt(moment, true));
  const { servers } = world;
  const lengths = measureLogs(servers);
  const { entries } = lengths;
  // A lesson can mention any entry.
  const isLesson = useAppState((state) => state.subject?.lesson !== undefined);
  const minVisible = isLesson ? entries + 1 : lengths.minVisible;
  const hasMembers = !servers.every(({ node }) => hasFixedMembers(node));
  const hasNote = servers.some(
    ({ node }) => node.log.configured ?? node.leadership?.beyond?.transfer,
  );
  const needsCapabilityRows =
    useIsLive() ||
    world.capabilities.length > 0 ||
    hasMembers ||
    servers.some(({ node }) => node.log.snapshot);
  const layout = useMemo(() => {
    const left = { ...size, height: size.height };
    return layOutLog(left, textSize, {
      nodes: servers.length,
      entries,
      minVisible,
      isPlain: false,
      hasNote,
      hasMembers,
    });
  }, [entries, hasMembers, hasNote, servers.length, size, textSize, minVisible]);
  const { name, ends, column, marks } = layout;
  // The "next" mark can be one column after the last entry.
  const extraColumns =
    hasNote && column > 0
      ? Math.ceil((LEADER_NOTE_WIDTH_EM * textSize) / column)
      : Math.sign(marks);
  const columns = Math.max(layout.columns, entries + extraColumns);
  const contentWidth = columns * column + name + ends;
  const mentioned = useAppState(({ moment }) => mentionedEntries(moment.world), isSameRange);
  const onScroll = useAutoScrollHandler(
    scroll,
    logScrollLeftFor(mentioned, columns, layout),
    size.width,
    setScrollLeft,
  );

  const first = Math.max(1, Math.floor(left / column) + 1 - OVERSCAN_COLUMNS);
  const last = Math.min(columns, Math.ceil(left / column) + layout.columns + OVERSCAN_COLUMNS);
  const nodeView = useNodeView();
  const selection = useAppState((state) => state.selection);
  const viewer = nodeView === null ? null : findServer(world, nodeView.knowledge.node);
  const trackingLeader =
    viewer === null
      ? (selectedLeader(servers, selection) ?? findLeader(world))
      : viewer?.node.leadership == null
        ? null
        : viewer;

  function renderRow(server: Server, extras?: LogRowExtras): ReactNode {
    const known = nodeView?.knowledge.others.find(({ id }) => id === server.id);
    const leader = marks === 0 || trackingLeader?.id === server.id ? null : trackingLeader;
    const rowProps = { server, leader, first, last, cell: column };
    return nodeView === null || known === undefined ? (
      <LogRow key={server.id} {...rowProps} {...extras}>
        {logViolation && (
          <Suspense>
            <ConflictingEntryMark node={server.id} violation={logViolation} cell={column} />
          </Suspense>
        )}
      </LogRow>
    ) : (
      <NodeViewLogRow key={server.id} {...rowProps} known={known} view={nodeView} />
    );
  }

  return (
    // Arrow keys lead from one pressable element to the next.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <section
      className={layout.rule === 0 ? 'log bare' : 'log'}
      aria-label={words.log.title}
      ref={panel}
      style={logLayoutCssVariables(layout)}
      onKeyDown={focusAdjacentCell}
    >
      <div
        className="log-scroll"
        ref={scroll}
        tabIndex={0}
        role="group"
        aria-label={words.log.title}
        onScroll={onScroll}
      >
        <div
          className="log-sheet"
          style={{ width: columns > layout.columns ? contentWidth : undefined }}
        >
          <LogIndexAxis first={first} last={last} nameWidth={name} columnWidth={column} />
          <ul>
            <Suspense>
              {needsCapabilityRows ? (
                <CapabilityLogRows
                  world={world}
                  cell={column}
                  hiddenColumns={left / (column || 1)}
                  renderRow={renderRow}
                />
              ) : (
                servers.map((server) => renderRow(server))
              )}
            </Suspense>
          </ul>
        </div>
      </div>
      {layout.key && <LogLegend empty={entries === 0} />}
    </section>
  );
}

/** The entries that the caption is about; null if it mentions none. */
function mentionedEntries({ event }: World): NodeEntryRange | null {
  const mainFact = mostImportantFact(event.facts);
  return mainFact && factTrait(mainFact, 'entries');
}

const isSameRange = (a: NodeEntryRange | null, b: NodeEntryRange | null) =>
  a?.from === b?.from && a?.to === b?.to;

/**
 * Keeps `left`, in px, in view while the log grows and the run goes on, unless the user has scrolled away. Returns the
 * scroll handler.
 */
function useAutoScrollHandler(
  box: RefObject<HTMLDivElement | null>,
  left: number,
  width: number,
  onScrollLeft: (left: number) => void,
): () => void {
  const isFollowing = useRef(true);
  const lastAutoScroll = useRef({ left: 0, clientWidth: 0, scrollWidth: 0 });
  useLayoutEffect(() => {
    if (!isFollowing.current || box.current === null || width === 0) return;
    box.current.scrollTo({ left });
    const { scrollLeft, clientWidth, scrollWidth } = box.current;
    lastAutoScroll.current = { left: scrollLeft, clientWidth, scrollWidth };
  }, [box, left, width]);
  return () => {
    if (box.current === null) return;
    const { scrollLeft, clientWidth, scrollWidth } = box.current;
    // When something opens or closes beside the log, the browser moves it, not the user.
    const isResized =
      clientWidth !== lastAutoScroll.current.clientWidth ||
      scrollWidth < lastAutoScroll.current.scrollWidth;
    const isAtAutoScroll = Math.abs(scrollLeft - lastAutoScroll.current.left) < 8;
    if (!isResized) {
      isFollowing.current = isAtAutoScroll || scrollLeft + clientWidth >= scrollWidth - 8;
    }
    onScrollLeft(scrollLeft);
  };
}

function selectedLeader(
  servers: readonly Server[],
  selection: { readonly kind: string; readonly id?: string } | null,
): Server | null {
  if (selection?.kind !== 'node') return null;
  return servers.find(({ id, node }) => id === selection.id && node.leadership !== null) ?? null;
}
