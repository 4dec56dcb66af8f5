import type { RequestStatus } from '../../../../core/history/record/client-calls.js';
import { RequestMarks } from '../../../diagrams/timeline/request-marks.js';
import { select } from 'd3';
import { useLayoutEffect, useMemo, useRef } from 'react';
import { PersistentList } from '../../../../core/util/persistent-list.js';
import type { TrackedClientRequest } from '../../../../core/history/tracked-client-requests.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { useWords } from '../../../ui/app-context.js';
import { useRootFontSizePx } from '../../../ui/use-root-font-size.js';
import type { RolePeriod } from '../../../../core/history/timeline.js';
import type { TermSegment } from '../../../diagrams/timeline/term-segments.js';
import { TermBand } from '../../../diagrams/timeline/term-band.js';
import type { SpaceTimeNodeEvent } from '../../../../teaching/explain/space-time-data.js';
import { LaneEventIcon } from '../../../diagrams/space-time/event-icons.js';
import { ARROWHEAD_PATH } from '../../../diagrams/space-time/message-arrows.js';
import { NodeLanes } from '../../../diagrams/space-time/node-lanes.js';
import { FrozenNodeMarker } from '../../controls/faults/frozen-marker.js';
import { ClientQueue } from '../../../diagrams/stage/clients/client-queues.js';
import { drawCountdown } from '../../../diagrams/stage/countdown-layer.js';
import type { StageGeometry, NodePlacement } from '../../../diagrams/stage/geometry.js';
import {
  drawMessageWithArrow,
  messageClassNames,
} from '../../../diagrams/stage/messages/draw-message-shapes.js';
import { messageGlyphOf } from '../../../diagrams/stage/messages/message-glyphs.js';
import { nodeRadiiFor } from '../../../diagrams/stage/stage-layout.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { FaultyLinkLine, type FaultyLinkLineProps } from '../../../diagrams/stage/network-links.js';
import { nodeClassNames, NodeShape } from '../../../diagrams/stage/node-disc.js';
import '../../../diagrams/space-time/space-time-diagram.css';

/** A node without a label. The radius of its disc is in em. */
function singleNodeGeometry(disc: number, em: number): StageGeometry {
  const radii = nodeRadiiFor(disc * em);
  const middle = radii.outerRadius + 0.5 * em;
  const spot = { id: 'S2', x: middle, y: middle };
  return {
    ...radii,
    em,
    width: 2 * middle,
    height: 2 * middle,
    spots: [spot],
    centre: spot,
    captionSize: 'role',
  };
}

/** A node as in the cluster diagram, with its timer at time 0; or only its ring. */
export function LegendNodeFigure({
  server,
  selected = false,
  ringOnly = false,
  className = '',
}: {
  readonly server: RaftServer;
  readonly selected?: boolean;
  readonly ringOnly?: boolean;
  readonly className?: string;
}) {
  const words = useWords();
  const countdown = useRef<SVGGElement>(null);
  const em = useRootFontSizePx();
  const geometry = useMemo(() => singleNodeGeometry(ringOnly ? 1.4 : 2.6, em), [ringOnly, em]);
  const spot = geometry.spots[0] as NodePlacement;
  useLayoutEffect(() => {
    const root = countdown.current;
    if (root === null || server.status === 'paused') return undefined;
    drawCountdown(root, server, geometry, words, 0);
    return () => root.replaceChildren();
  }, [geometry, server, words]);
  return (
    <svg width={geometry.width} height={geometry.height} aria-hidden="true">
      {server.status === 'paused' && (
        <FrozenNodeMarker server={server} spot={spot} geometry={geometry} />
      )}
      {!ringOnly && (
        <g className={`${nodeClassNames(server, selected)} ${className}`}>
          <NodeShape server={server} spot={spot} geometry={geometry} words={words} />
        </g>
      )}
      <g ref={countdown} />
    </svg>
  );
}

/** A client beside a node with room for a short command. */
export function LegendClientFigure({ client }: { readonly client: TrackedClientRequest }) {
  const em = useRootFontSizePx();
  const [width, height] = [6.6 * em, 1.9 * em];
  const box = { x: 0, y: 0, width, height };
  const spot = { id: 'S2', x: -em, y: 0 };
  return (
    <svg width={width} height={height} aria-hidden="true">
      <ClientQueue
        clients={[client]}
        box={box}
        spot={spot}
        geometry={singleNodeGeometry(0.5, em)}
      />
    </svg>
  );
}

/** The length of a message's trail, and the text size for which the figures are designed. */
const TRAIL_LENGTH_PX = 62;
const BASE_TEXT_SIZE_PX = 14;
/** Attributes for the figure of a message or link, which scales with the text. */
const LINK_SVG_PROPS = {
  viewBox: '-64 -18 130 36',
  width: `${130 / BASE_TEXT_SIZE_PX}rem`,
  height: `${36 / BASE_TEXT_SIZE_PX}rem`,
  'aria-hidden': true,
} as const;

/** A message on its way to the right. A lost one is shown where it stops. */
export function LegendMessageFigure({ exchange }: { readonly exchange: Exchange }) {
  const group = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    if (group.current === null) return undefined;
    const drawn = select<SVGGElement, unknown>(group.current).append('g');
    drawn.attr('class', messageClassNames(exchange)).classed('gone', exchange.lost !== null);
    drawn.append('polyline').attr('class', 'trail').attr('points', `${-TRAIL_LENGTH_PX},0 0,0`);
    drawMessageWithArrow(drawn, exchange, messageGlyphOf(exchange, Infinity), BASE_TEXT_SIZE_PX);
    return () => {
      drawn.remove();
    };
  }, [exchange]);
  return (
    <svg {...LINK_SVG_PROPS}>
      <g ref={group} />
    </svg>
  );
}

/**
 * Draws a faulty link. A one-way fault points to the right, so it is drawn on the lower lane, which messages to the
 * right use.
 */
export function LegendLinkFigure(props: Pick<FaultyLinkLineProps, 'fault' | 'isOneWay'>): Markup {
  const to = props.isOneWay ? { x: 34, y: 6 } : { x: 46, y: 0 };
  const lane = { from: { ...to, x: -46 }, control: { ...to, x: 0 }, to };
  return (
    <svg {...LINK_SVG_PROPS}>
      {props.isOneWay && <path className="link" d="M-46,-6H46" />}
      <FaultyLinkLine lane={lane} em={BASE_TEXT_SIZE_PX} {...props} />
    </svg>
  );
}

export function LegendPartitionFigure() {
  return (
    <svg {...LINK_SVG_PROPS}>
      <g className="server-band cool">
        <polygon points="-40,0 0,0" strokeWidth={30} />
      </g>
      <g className="server-band warm">
        <circle cx={42} r={15} />
      </g>
    </svg>
  );
}

/** The size of a sample figure in the legend. */
const SAMPLE_SIZE_PX = { width: 92, height: 16 };

/** A part of the timeline's band. */
export function LegendTermSegmentFigure({ kind }: { readonly kind: TermSegment['kind'] }) {
  const sample = { x: 0, until: SAMPLE_SIZE_PX.width, leader: 'S1', isNewCluster: false };
  return (
    <svg {...SAMPLE_SIZE_PX} aria-hidden="true">
      <TermBand
        segments={[
          kind === 'leaderless' ? { ...sample, kind, term: 0 } : { ...sample, kind, term: 3 },
        ]}
        layout={{ bandTop: 0, bandHeight: SAMPLE_SIZE_PX.height, fontSize: 12 }}
      />
    </svg>
  );
}

export function LegendRequestFigure({ status }: { readonly status: RequestStatus }) {
  const { height } = SAMPLE_SIZE_PX;
  const x = height / 2;
  const signs = { refused: [], unanswered: [], open: [], [status]: [x] };
  const bands = status === 'answered' ? [[x, x] as const] : [];
  return (
    <svg width={height} height={height} aria-hidden="true">
      <RequestMarks placed={{ bands, signs }} y={x} height={14} />
    </svg>
  );
}

export function LegendLaneFigure({ role }: { readonly role: RolePeriod['role'] }) {
  return (
    <svg {...SAMPLE_SIZE_PX} aria-hidden="true">
      <NodeLanes
        lanes={[PersistentList.of([{ from: 0, event: 0, term: 3, role }])]}
        timers={[]}
        layout={{ ...laneLayout, middles: [SAMPLE_SIZE_PX.height / 2] }}
        window={[0, SAMPLE_SIZE_PX.width]}
        x={(time) => time}
      />
    </svg>
  );
}

export function LegendLaneEventFigure({ kind }: Pick<SpaceTimeNodeEvent, 'kind'>): Markup {
  return (
    <svg
      className="lane-event t3"
      viewBox="-14 -14 28 28"
      width="1.7rem"
      height="1.7rem"
      aria-hidden="true"
    >
      <LaneEventIcon kind={kind} />
    </svg>
  );
}

export function LegendNegativeReplyFigure(): Markup {
  return (
    <svg
      className="negative-sample"
      viewBox="-52 -12 56 24"
      width="4rem"
      height="1.7rem"
      aria-hidden="true"
    >
      <path className="trail" d="M-50,0H0" strokeWidth={1.6} strokeDasharray="2 3" />
      <path className="arrow" d={ARROWHEAD_PATH} />
    </svg>
  );
}

/** A lane of the space-time diagram. Its timer is reset before it runs out. */
const lane = [PersistentList.of([{ from: 0, event: 0, term: 3, role: 'follower' } as const])];
const WINDOW = [0, 240] as const;
const timerSpans = [
  { node: 'S2', from: 0, to: 110, deadline: 210, cause: null },
  { node: 'S2', from: 110, to: 240, deadline: 340, cause: null },
];
const laneLayout = {
  width: 132,
  height: 46,
  namesWidth: 0,
  ids: ['S2'],
  middles: [6],
  pitch: 46,
  thick: 14,
  thin: 6,
  timerHeight: 36,
  scale: 1,
  axisTop: 46,
};

export function LegendElectionTimerFigure() {
  return (
    <svg width={laneLayout.width} height={laneLayout.height} aria-hidden="true">
      <NodeLanes
        lanes={lane}
        timers={timerSpans}
        layout={laneLayout}
        window={WINDOW}
        x={(time) => (time / WINDOW[1]) * laneLayout.width}
      />
    </svg>
  );
}
