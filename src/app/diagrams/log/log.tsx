import {
  Suspense,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ReactNode,
  type RefObject,
} from 'react';
import { headlineOf } from '../../../core/history/fact-priority.js';
import { traitOf, type Touched } from '../../../core/history/fact-traits.js';
import { hasFixedMembers } from '../../../core/raft/node.js';
import type { Server } from '../../../core/server/server.js';
import { leaderOf, serverOf, type World } from '../../../core/simulation/world.js';
import { tabOf } from '../../store/state.js';
import { useMessages, useSlice, useStill, useWatched } from '../../ui/app-context.js';
import { useTextSize } from '../../ui/text-size.js';
import { useSize } from '../../ui/use-size.js';
import { WhenIdle } from '../../ui/when-idle.js';
import { Lately, VotesByTerm } from '../../features/feed/lazy.js';
import { EntryMark } from '../../features/bug-lab/lazy.js';
import { violationAt } from '../../ui/violation-at.js';
import { useSight } from '../../ui/use-node-view.js';
import { goToNeighbour } from './arrows.js';
import { LogAxis } from './axis.js';
import { LogKey } from './key.js';
import { BELOW, inStyle, layOut, leftFor, lengthsOf, NOTE, roomBelow } from './layout.js';
import { Row, type Additions } from './row.js';
import { KnownRow } from '../../features/node-knowledge/lazy.js';
import { RowsBeyond } from './beyond.js';
import { ChangeSteps } from '../../features/members/lazy.js';

/** Number of extra columns drawn on each side, so scrolling shows no gaps. */
const SPARE = 2;

/**
 * The logs of all nodes on one axis of indexes. Only the visible columns are drawn. `renderBelow` fills the room below
 * the logs. If more is left, it shows the votes and the latest events, unless one node's view is shown.
 */
export function LogPanel({
  below = null,
}: {
  /** The content below the logs, for the available number of questions. */
  readonly below?: ((room: Room) => ReactNode) | null;
}) {
  const words = useMessages();
  const world = useStill();
  const textSize = useTextSize();
  const [panel, size] = useSize<HTMLElement>();
  const scroll = useRef<HTMLDivElement>(null);
  const [left, setLeft] = useState(0);
  const clash = useSlice(({ moment }) => violationAt(moment, true));
  const { servers } = world;
  const lengths = lengthsOf(servers);
  const { entries } = lengths;
  // A lesson can mention any entry.
  const isTaught = useSlice((state) => state.subject?.lesson !== undefined);
  const wanted = isTaught ? entries + 1 : lengths.wanted;
  const room = below === null ? null : roomBelow(size.height / textSize, servers.length);
  const taken = room === null ? 0 : BELOW[room] * textSize;
  const hasMembers = !servers.every(({ node }) => hasFixedMembers(node));
  const hasNote = servers.some(
    ({ node }) => node.log.configured ?? node.leadership?.beyond?.transfer,
  );
  const isBeyond =
    useWatched() ||
    world.capabilities.length > 0 ||
    hasMembers ||
    servers.some(({ node }) => node.log.snapshot);
  const layout = useMemo(() => {
    const left = { ...size, height: size.height - taken };
    return layOut(left, textSize, {
      nodes: servers.length,
      entries,
      wanted,
      isPlain: taken > 0,
      hasNote,
      hasMembers,
    });
  }, [entries, hasMembers, hasNote, servers.length, size, taken, textSize, wanted]);
  const { name, ends, column, marks, rest } = layout;
  // The "next" mark can be one column after the last entry.
  const after = hasNote && column > 0 ? Math.ceil((NOTE * textSize) / column) : Math.sign(marks);
  const columns = Math.max(layout.columns, entries + after);
  const sheet = columns * column + name + ends;
  const told = useSlice(({ moment }) => toldIn(moment.world), isSameStretch);
  const onScroll = useFollow(scroll, leftFor(told, columns, layout), size.width, setLeft);

  const first = Math.max(1, Math.floor(left / column) + 1 - SPARE);
  const last = Math.min(columns, Math.ceil(left / column) + layout.columns + SPARE);
  const sight = useSight();
  const selection = useSlice((state) => state.selection);
  const viewer = sight === null ? null : serverOf(world, sight.knowledge.node);
  const progress =
    viewer === null
      ? (selectedLeader(servers, selection) ?? leaderOf(world))
      : viewer?.node.leadership == null
        ? null
        : viewer;

  function rowOf(server: Server, additions?: Additions): ReactNode {
    const known = sight?.knowledge.others.find(({ id }) => id === server.id);
    const leader = marks === 0 || progress?.id === server.id ? null : progress;
    const place = { server, leader, first, last, cell: column };
    return sight === null || known === undefined ? (
      <Row key={server.id} {...place} {...additions}>
        {clash && (
          <Suspense>
            <EntryMark node={server.id} violation={clash} cell={column} />
          </Suspense>
        )}
      </Row>
    ) : (
      <KnownRow key={server.id} {...place} known={known} sight={sight} />
    );
  }

  return (
    // Arrow keys lead from one pressable element to the next.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <section
      className={layout.rule === 0 ? 'log bare' : 'log'}
      aria-label={words.log.title}
      ref={panel}
      style={inStyle(layout)}
      onKeyDown={goToNeighbour}
    >
      <div
        className="log-scroll"
        ref={scroll}
        tabIndex={0}
        role="group"
        aria-label={words.log.title}
        onScroll={onScroll}
      >
        <div className="log-sheet" style={{ width: columns > layout.columns ? sheet : undefined }}>
          <LogAxis first={first} last={last} name={name} cell={column} />
          <ul>
            <Suspense>
              {isBeyond ? (
                <RowsBeyond
                  world={world}
                  cell={column}
                  hidden={left / (column || 1)}
                  rowOf={rowOf}
                />
              ) : (
                servers.map((server) => rowOf(server))
              )}
            </Suspense>
          </ul>
        </div>
      </div>
      {layout.key && <LogKey empty={entries === 0} />}
      {below !== null && room !== null && (
        <div className="log-below" style={{ height: taken }}>
          {below(room)}
        </div>
      )}
      {rest > 0 && sight === null && (
        <div className="log-rest">
          <WhenIdle>
            {hasMembers ? (
              <ChangeSteps room={rest / textSize}>
                <Meanwhile room={rest / textSize} />
              </ChangeSteps>
            ) : (
              <Meanwhile room={rest / textSize} />
            )}
          </WhenIdle>
        </div>
      )}
    </section>
  );
}

/* In em: height of both headings, of a term, and the minimum height for showing the votes and the latest events. */
const HEADS = 2.8;
const TERM = 2.4;
const LATELY = 5;

/**
 * The votes of the newest terms and the latest events, within a height in em. Content that the panel already shows
 * is left out.
 */
function Meanwhile({ room }: { readonly room: number }) {
  const tab = useSlice(tabOf);
  const votes = useSlice(({ moment }) => moment.votes.length);
  // Where members can change, a term has a line for each candidate.
  const height = useSlice(({ moment }) => (moment.votes.last()?.voters ? 2 * TERM : TERM));
  const terms = tab === 'votes' ? 0 : Math.min(votes, 3, Math.floor((room - HEADS) / height));
  const left = terms > 0 ? room - HEADS - terms * height : room;
  return (
    <>
      {terms > 0 && <VotesByTerm newest={terms} />}
      {left >= LATELY && tab !== 'events' && <Lately />}
    </>
  );
}

/** The entries that the caption is about; null if it mentions none. */
function toldIn({ event }: World): Touched | null {
  const news = headlineOf(event.facts);
  return news && traitOf(news, 'entries');
}

const isSameStretch = (a: Touched | null, b: Touched | null) =>
  a?.from === b?.from && a?.to === b?.to;

/**
 * Keeps `left`, in px, in view while the log grows and the run goes on, unless the user has scrolled away. Returns the
 * scroll handler.
 */
function useFollow(
  box: RefObject<HTMLDivElement | null>,
  left: number,
  width: number,
  onLeft: (left: number) => void,
): () => void {
  const follows = useRef(true);
  const put = useRef({ left: 0, clientWidth: 0, scrollWidth: 0 });
  useLayoutEffect(() => {
    if (!follows.current || box.current === null || width === 0) return;
    box.current.scrollTo({ left });
    const { scrollLeft, clientWidth, scrollWidth } = box.current;
    put.current = { left: scrollLeft, clientWidth, scrollWidth };
  }, [box, left, width]);
  return () => {
    if (box.current === null) return;
    const { scrollLeft, clientWidth, scrollWidth } = box.current;
    // When something opens or closes beside the log, the browser moves it, not the user.
    const isResized =
      clientWidth !== put.current.clientWidth || scrollWidth < put.current.scrollWidth;
    const isPut = Math.abs(scrollLeft - put.current.left) < 8;
    if (!isResized) {
      follows.current = isPut || scrollLeft + clientWidth >= scrollWidth - 8;
    }
    onLeft(scrollLeft);
  };
}

function selectedLeader(
  servers: readonly Server[],
  selection: { readonly kind: string; readonly id?: string } | null,
): Server | null {
  if (selection?.kind !== 'node') return null;
  return servers.find(({ id, node }) => id === selection.id && node.leadership !== null) ?? null;
}

/** The content that fits: the question for learners, also the one for lecturers, or both with three scenarios. */
export type Room = 1 | 2 | 3;
