import { useEffect, useRef } from 'react';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { termColorClass } from '../../../ui/formatting.js';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import { CollisionMap, boxCenteredAt } from '../../../diagrams/space-time/collision-map.js';
import { NodeLanes, roleRangesInWindow } from '../../../diagrams/space-time/node-lanes.js';
import { nodeLaneY } from '../../../diagrams/space-time/space-time-layout.js';
import { LaneEventIcon } from '../../../diagrams/space-time/event-icons.js';
import {
  describeLaneEvent,
  useSpaceTimeWords,
} from '../../../diagrams/space-time/diagram-words.js';
import { hasPositiveReply } from '../../../diagrams/message-text/message-labels.js';
import { ActionMarkRow } from './action-mark-row.js';
import { ClientRequestLines } from './client-request-lines.js';
import type { ComparisonChartLayout } from './comparison-chart-layout.js';
import type { ComparisonChartData } from './comparison-chart-data.js';
import { thinOut } from './thin-out.js';
import '../../../diagrams/space-time/space-time-diagram.css';

interface Props {
  readonly data: ComparisonChartData;
  readonly layout: ComparisonChartLayout;
}

/** Events that need no marker, because the lanes or the row for client calls already show them. */
const UNMARKED_KINDS = new Set(['election', 'leader', 'request']);

/**
 * The minimum horizontal extent of a message's line. Steeper lines are omitted, because they would only hide the lanes.
 */
const MIN_MESSAGE_WIDTH_PX = 5;

/** Messages are also omitted if the heartbeats are closer together than this. */
const MIN_HEARTBEAT_DISTANCE_PX = 8;

/** A small space-time diagram of a whole run. The part after the playhead is pale. */
export function ComparisonChart({ data, layout }: Props) {
  const { frames } = useApp();
  const { width, height, ids, middles, x } = layout;
  const futureShade = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      frames.add(({ time }) => futureShade.current?.style.setProperty('translate', `${x(time)}px`)),
    [frames, x],
  );
  return (
    <>
      <svg width={width} height={height}>
        {ids.map((id, i) => (
          <text
            key={id}
            className="lane-name"
            y={middles[i]}
            style={{ '--pitch': `${layout.pitch}px` }}
          >
            {id}
          </text>
        ))}
        <MessageLines data={data} layout={layout} />
        <NodeLanes
          lanes={data.lastMoment.timeline.lanes}
          timers={[]}
          layout={layout}
          window={layout.window}
          x={x}
        />
        <TermLabels data={data} layout={layout} />
        <EventMarkers data={data} layout={layout} />
        <ActionMarkRow data={data} layout={layout} />
        <CutPeriods data={data} layout={layout} />
        <ClientRequestLines calls={data.calls} layout={layout} />
      </svg>
      <div className="future" ref={futureShade} />
    </>
  );
}

/**
 * With more commits than this, their markers are omitted, because they would hide rarer events. The row for client
 * calls still shows them.
 */
const MAX_COMMIT_MARKERS = 5;

function markedEvents({ events }: ComparisonChartData) {
  const isBusy = events.filter(({ kind }) => kind === 'commit').length > MAX_COMMIT_MARKERS;
  return events.filter(({ kind }) => !UNMARKED_KINDS.has(kind) && !(isBusy && kind === 'commit'));
}

const shownEvents = (data: ComparisonChartData, { x }: ComparisonChartLayout) =>
  thinOut(markedEvents(data), ({ at, node, kind }) => [x(at), `${node} ${kind}`]);

/**
 * Explains the markers that occur in the given charts. The style sheet hides the items for lines that are not drawn.
 */
export function ComparisonChartLegend({
  charts,
}: {
  readonly charts: readonly ComparisonChartData[];
}) {
  const { markers } = useLocalizedCatalog(capabilityWords);
  const kinds = new Set(charts.flatMap(markedEvents).map(({ kind }) => kind));
  return (
    <ul className="chart-key row caption" aria-hidden="true">
      <li>{markers.leader}</li>
      <li>{markers.election}</li>
      <li className="for-rejection">
        <svg viewBox="-8 -8 16 16">
          <path d="M-4,7L4,-7" strokeDasharray="4 2" />
        </svg>
        {markers.rejection}
      </li>
      <li className="for-failure">
        <svg viewBox="-8 -8 16 16">
          <path d="M-8,0H2" strokeDasharray="4 2" />
          <path d="M1,-3l6,6m0,-6l-6,6" />
        </svg>
        {markers.failed}
      </li>
      {[...kinds].map((kind) => (
        <li key={kind}>
          <svg viewBox="-13 -13 26 26">
            <g className="lane-event">
              <LaneEventIcon kind={kind} />
            </g>
          </svg>
          {markers[kind]}
        </li>
      ))}
    </ul>
  );
}

function EventMarkers({ data, layout }: Props) {
  const words = useSpaceTimeWords();
  const scale = Math.min(1.3 * layout.em, layout.pitch) / 26;
  return shownEvents(data, layout).map((event, i) => (
    <g
      key={i}
      className="lane-event"
      transform={`translate(${layout.x(event.at)},${nodeLaneY(layout, event.node)}) scale(${scale})`}
    >
      <title>{describeLaneEvent(event, words)}</title>
      <LaneEventIcon kind={event.kind} />
    </g>
  ));
}

/** Messages that arrive. Rejections are red and dashed. */
function MessageLines({ data, layout }: Props) {
  const { x, window } = layout;
  const { latency, heartbeatInterval } = data.lastMoment.world.settings;
  const widthOf = (ms: number): number => x(window[0] + ms) - x(window[0]);
  if (widthOf(latency[0]) < MIN_MESSAGE_WIDTH_PX) return null;
  if (widthOf(heartbeatInterval) < MIN_HEARTBEAT_DISTANCE_PX) return null;
  return data.flights.map(({ exchange, from, to, sentAt, arrivesAt, endsAt, lost }, i) => {
    const [start, end] = [nodeLaneY(layout, from), nodeLaneY(layout, to)];
    const arrives = !lost && endsAt >= arrivesAt && exchange.reply?.failure == null;
    const isInWindow = sentAt >= window[0] && arrivesAt <= window[1];
    if (start === null || end === null || !arrives || !isInWindow) return null;
    const isRejection = exchange.phase === 'reply' && !hasPositiveReply(exchange);
    return (
      <path
        key={i}
        className={isRejection ? 'flight no' : 'flight'}
        d={`M${x(sentAt)},${start}L${x(arrivesAt)},${end}`}
      />
    );
  });
}

/** A label on a lane moves this far to the right to find a free place. */
const LABEL_SHIFTS_EM = [0, 0.35, 0.7, 1.4, 2.1, 2.8, 3.5, 4.5, 6];
/** This much of a leader's bar stays visible before a label. */
const LEADER_BAR_EM = 1.5;

/** Labels each term where it begins on a lane. If space is short, the newest terms take priority. */
function TermLabels({ data, layout }: Props) {
  const { x, em, thick, middles, window, hasLabelsBelow: isBelow } = layout;
  const collisions = new CollisionMap({ ...layout, x: 0, y: -em, height: Infinity });
  // A term number that is drawn on its lane must avoid the event markers.
  for (const { at, node } of isBelow ? [] : shownEvents(data, layout)) {
    collisions.addBox(boxCenteredAt({ x: x(at), y: nodeLaneY(layout, node) ?? 0 }, em, 2));
  }
  const lanes = data.lastMoment.timeline.lanes.map((lane) => roleRangesInWindow(lane, window));
  // It must also leave a candidate's bar visible, and the start of a leader's.
  for (const [i, ranges] of (isBelow ? [] : lanes).entries()) {
    for (const { from, to, role } of ranges) {
      const width = Math.min(x(to) - x(from), role === 'leader' ? LEADER_BAR_EM * em : Infinity);
      if (role === 'candidate' || role === 'leader')
        collisions.addBox({ x: x(from), y: middles[i] ?? 0, width, height: 1 });
    }
  }
  return lanes.map((ranges, i) =>
    ranges
      .filter(({ term }, k, all) => term > 0 && term !== all[k - 1]?.term)
      .map((start, k, all) => ({ ...start, to: all[k + 1]?.from ?? window[1] }))
      .toReversed()
      .map(({ from, to, term }) => {
        const y = (middles[i] ?? 0) + (isBelow ? thick / 2 + 0.5 * em : 0);
        const box = collisions.claimFirstFree(
          (isBelow ? [0] : LABEL_SHIFTS_EM)
            .map((shift) => ({
              x: x(from) + shift * em,
              y,
              width: textWidth(`t${term} `, SMALL_TEXT_EM * em, 'bold'),
              height: 1,
            }))
            .filter((one) => one.x + (isBelow ? 0 : one.width / 2) < x(to)),
        );
        return (
          box && (
            <g key={from} className={`lane-term ${termColorClass(term)}`}>
              {!isBelow && (
                <rect x={box.x} y={y - 0.45 * em} width={box.width} height={0.9 * em} rx="2" />
              )}
              <text x={box.x + 2} y={y}>
                t{term}
              </text>
            </g>
          )
        );
      }),
  );
}

function CutPeriods({ data, layout: { cutsY: y, x, em } }: Props) {
  const words = useLocalizedCatalog(capabilityWords);
  if (y === null) return null;
  return data.cuts.map(({ from, to, isolated }) => {
    const text = isolated.length === 0 ? words.cut : words.cutOff(isolated);
    const [left, right] = [x(from) + 1, x(to) - 1];
    const arm = (right - left - textWidth(` ${text} `, SMALL_TEXT_EM * em)) / 2;
    const reach = arm > 0 ? arm : (right - left) / 2;
    return (
      <g key={from} className="cut-period">
        <path
          d={`M${left},${y + 0.4 * em}V${y}h${reach}M${right},${y + 0.4 * em}V${y}h${-reach}`}
        />
        <text x={(left + right) / 2} y={y}>
          {arm > 0 && text}
        </text>
      </g>
    );
  });
}
