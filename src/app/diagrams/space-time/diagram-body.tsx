import { Suspense, useCallback, useMemo, useRef } from 'react';
import type { Branch } from '../../../core/history/run-source.js';
import { messageKeyOf, type MessageFlight } from '../../../teaching/explain/message-flights.js';
import type { SpaceTimeData } from '../../../teaching/explain/space-time-data.js';
import type { CausalChain } from '../../../teaching/explain/causes/causal-chain.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import type { NodePerspective } from '../../../teaching/explain/knowledge/node-perspective.js';
import { useNodePerspective } from '../../ui/use-node-view.js';
import type { ClientInterval } from '../../../teaching/explain/client-intervals.js';
import { ClientLanes } from './client-lanes.js';
import { TimeAxis } from './time-axis.js';
import { LaneEventMarkers } from './lane-events.js';
import { usePanZoomHandlers } from './use-pan-zoom-handlers.js';
import { SpaceTimeScreenReaderLists } from './screen-reader-lists.js';
import { NodeLanes } from './node-lanes.js';
import type { SpaceTimeLayout } from './space-time-layout.js';
import { MessageShapes, MessageArrows } from './message-arrows.js';
import { PAST_CLIP_WIDTH_FACTOR, usePlayheadAnimation } from './use-playhead-animation.js';
import { useStepMessageHighlights } from './use-step-emphasis.js';
import { LaneNames } from './lane-names.js';
import { placeSpaceTimeElements, NO_STEP } from './element-placement.js';
import { isLongWindow, nextRenderTime } from './visible-window.js';
import { useSpaceTimeWords } from './diagram-words.js';
import type { SpaceTimeView } from './space-time-view.js';
import { withEarlierMessagesUnrelated } from './earlier-messages.js';
import { createLinearScale } from '../timeline/linear-scale.js';
import { bendsWithin } from '../timeline/timeline-layout.js';
import { useSpaceTimeLayers } from './space-time-layers.js';

interface DiagramProps {
  /** The branch, as far as it may be shown. */
  readonly branch: Branch;
  readonly endsAtPlayhead: boolean;
  readonly layout: SpaceTimeLayout;
  readonly view: SpaceTimeView;
  /** The positions that are drawn, which reach past both edges. */
  readonly drawn: TimeWindow;
  readonly traffic: SpaceTimeData;
  readonly intervals: readonly ClientInterval[];
  /** An overview shows all messages alike, instead of emphasising the current step. */
  readonly isOverview: boolean;
  /** The position for which the picture is drawn; null if the user looks at a part without the playhead. */
  readonly renderTime: number | null;
  readonly onRenderTime: (step: number) => void;
}

/** Draws the lanes, messages and events that `SpaceTimeDiagram` has collected, and handles gestures on them. */
export function DiagramBody({
  branch,
  endsAtPlayhead,
  layout,
  view,
  drawn,
  traffic,
  intervals,
  isOverview,
  renderTime,
  onRenderTime,
}: DiagramProps): Markup {
  const { SpaceTimeCauseHighlights, SpaceTimeCauseNumbers, loadCauses } = useSpaceTimeLayers();
  const { raftarium } = useApp();
  const words = useSpaceTimeWords();
  const selection = useAppState((state) => state.selection);
  const drawing = useRef<HTMLDivElement>(null);
  const past = useRef<HTMLDivElement>(null);
  const lanes = useRef<SVGSVGElement>(null);
  const veil = useRef<HTMLDivElement>(null);
  const playhead = useRef<HTMLDivElement>(null);
  const { width } = layout;
  const causalChain = useCausalChain();
  const highlighted = useMemo(() => messageKeysInChain(causalChain), [causalChain]);
  const nodeView = useNodePerspective();
  const viewer = nodeView?.knowledge.node ?? null;
  const servers = useAppState((state) => state.moment.world.servers);
  const selected = selection?.kind === 'message' ? selection.exchange.id : null;

  usePlayheadAnimation(
    { drawing, past, lanes, veil, playhead },
    layout,
    view,
    renderTime,
    onRenderTime,
    endsAtPlayhead,
  );
  const gestures = usePanZoomHandlers(raftarium, layout, view);

  const { shown, shownAt, folding } = view;
  const x = useMemo(
    () =>
      createLinearScale(folding.domain, folding.range.map(createLinearScale(shown, [0, width]))),
    [folding, shown, width],
  );
  const bends = useMemo(() => bendsWithin(folding, drawn), [drawn, folding]);
  const playing = useAppState((state) => state.playing);
  // A label before this edge would be clipped before the next picture is drawn.
  const labelsLeft =
    renderTime === null ? 0 : x(folding.invert(shownAt(nextRenderTime(renderTime, playing))[0]));
  const { axis } = traffic;
  const tip = branch.tip.world;
  const reachedX = x(Math.max(axis.positionOf(tip.time, tip.events), renderTime ?? 0));
  const currentStep = useStepMessageHighlights();
  const time = useAppState(({ moment }) => moment.world.time);
  const isLong = isLongWindow(shown);
  const step = useMemo(() => {
    if (isOverview) return NO_STEP;
    return isLong ? withEarlierMessagesUnrelated(currentStep, time) : currentStep;
  }, [currentStep, isLong, isOverview, time]);
  const placement = useMemo(
    () => placeSpaceTimeElements(traffic, layout, x, words, labelsLeft, reachedX, step),
    [labelsLeft, reachedX, layout, step, traffic, words, x],
  );
  const { bandLabel } = placement;
  const hasThinVeil =
    step.isEventOfSubject !== undefined || placement.flights.some(({ part }) => part === 'effect');
  const unknown = useMemo(() => messageKeysUnknownTo(nodeView, traffic), [nodeView, traffic]);

  const select = useCallback(
    ({ exchange }: MessageFlight) => {
      const current = raftarium
        .playhead()
        .moment.world.exchanges.find(({ id }) => id === exchange.id);
      raftarium.inspect({ kind: 'message', exchange, hasEnded: current?.phase !== exchange.phase });
    },
    [raftarium],
  );

  const seekAndExplain = useCallback(
    (event: number) => {
      raftarium.seekEvent(event);
      void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, event));
    },
    [loadCauses, raftarium],
  );

  return (
    <div className="diagram" {...gestures} onDoubleClick={() => raftarium.setTimeWindow(null)}>
      <LaneNames layout={layout} servers={nodeView?.world.servers ?? servers} />
      {layout.clientsBottom > 0 && (
        <p className="clients-name" style={{ height: layout.clientsBottom }}>
          {words.spaceTime.clients}
        </p>
      )}
      <div className="window" style={{ left: layout.namesWidth }}>
        <div className="drawing" ref={drawing}>
          <svg width={width} height={layout.height} aria-hidden="true">
            <TimeAxis
              axis={axis}
              bands={view.bands}
              layout={layout}
              window={drawn}
              x={x}
              labelsLeft={labelsLeft}
            />
            {selection?.kind === 'node' && (
              <SelectedLaneHighlight layout={layout} id={selection.id} />
            )}
            <Suspense>
              {causalChain !== null && (
                <SpaceTimeCauseHighlights chain={causalChain} layout={layout} x={x} />
              )}
            </Suspense>
          </svg>
          <div className="past" ref={past} style={{ width: PAST_CLIP_WIDTH_FACTOR * width }}>
            <svg width={width} height={layout.height} aria-hidden="true" ref={lanes}>
              {placement.bands.map((band) => (
                <rect key={`${band.x} ${band.y}`} className="partition-band" {...band} />
              ))}
              {bandLabel !== null && (
                <text className="partition-label" x={bandLabel.x} y={bandLabel.y} dy="1em">
                  {bandLabel.text}
                </text>
              )}
              <NodeLanes
                axis={axis}
                lanes={branch.tip.timeline.lanes}
                timers={traffic.timers}
                layout={layout}
                window={drawn}
                x={x}
                viewer={viewer}
                bends={bends}
              />
            </svg>
          </div>
          <svg width={width} height={layout.height} role="group" aria-label={words.spaceTime.label}>
            <g className="causes" aria-hidden="true">
              {(nodeView === null ? placement.timers : []).map(({ x: left, y, text }) => (
                <text key={`${left} ${y}`} x={left} y={y} dy="0.95em">
                  {text}
                </text>
              ))}
            </g>
            {nodeView === null && <ClientLanes {...{ intervals, layout, x, labelsLeft }} />}
            <MessageArrows
              flights={placement.flights}
              selected={selected}
              unknown={unknown}
              highlighted={highlighted}
              onSelect={select}
            />
            <MessageShapes
              flights={placement.flights}
              em={layout.em}
              selected={selected}
              unknown={unknown}
              words={words}
              onSelect={select}
            />
            <LaneEventMarkers
              events={placement.events}
              viewer={viewer}
              scale={layout.scale}
              words={words}
              onSeek={seekAndExplain}
            />
            <Suspense>
              {causalChain !== null && (
                <SpaceTimeCauseNumbers chain={causalChain} layout={layout} x={x} />
              )}
            </Suspense>
          </svg>
        </div>
        <div
          className={`veil ${hasThinVeil ? 'thin' : ''}`}
          ref={veil}
          style={{ top: layout.clientsBottom, height: layout.axisTop - layout.clientsBottom }}
        />
      </div>
      <div
        className="now"
        ref={playhead}
        style={{
          left: layout.namesWidth,
          top: layout.clientsBottom,
          height: layout.axisTop - layout.clientsBottom,
        }}
      >
        <svg viewBox="0 0 16 14" width="16" height="14" aria-hidden="true">
          <path d="M0,0H16V8L8,14L0,8Z" fill="currentColor" />
        </svg>
      </div>
      <SpaceTimeScreenReaderLists traffic={traffic} />
    </div>
  );
}

/** Returns the keys of the messages that lead from one step of a causal chain to another. */
function messageKeysInChain(chain: CausalChain | null): ReadonlySet<string> {
  const ways = chain?.steps.flatMap(({ leads }) => leads.map(({ way }) => way)) ?? [];
  return new Set(
    ways.flatMap((way) => (way.by === 'message' ? messageKeyOf(way.flight.exchange) : [])),
  );
}

/** The messages that a node cannot know yet, since it neither sent nor received them. */
function messageKeysUnknownTo(
  nodeView: NodePerspective | null,
  { flights, axis }: SpaceTimeData,
): ReadonlySet<string> {
  if (nodeView === null) return new Set();
  const { node } = nodeView.knowledge;
  const now = axis.positionOf(nodeView.world.time, nodeView.world.events);
  const isKnown = ({ from, to, lost, endsAt }: MessageFlight) =>
    from === node || (to === node && !lost && endsAt <= now);
  return new Set(
    flights.filter((flight) => !isKnown(flight)).map(({ exchange }) => messageKeyOf(exchange)),
  );
}

/** The highlight under the selected node's lane. */
function SelectedLaneHighlight({
  layout,
  id,
}: {
  readonly layout: SpaceTimeLayout;
  readonly id: string;
}) {
  const middle = layout.middles[layout.ids.indexOf(id)];
  if (middle === undefined) return null;
  const height = Math.min(layout.pitch - 2, layout.thick + 8);
  return (
    <rect
      className="chosen-lane"
      x={-2 * layout.width}
      y={middle - height / 2}
      width={5 * layout.width}
      height={height}
    />
  );
}
