import { X } from 'lucide-react';
import { Suspense, useCallback, useMemo, useRef, useState } from 'react';
import { legOf, trafficOf, type Flight, type Traffic } from '../../../teaching/explain/traffic.js';
import type { Trail } from '../../../teaching/explain/causal-chain.js';
import type { Window } from '../../store/state.js';
import { useApp, useIds, useSlice } from '../../ui/app-context.js';
import { useExplained } from '../../ui/use-explained.js';
import type { Sight } from '../../../teaching/explain/node-view.js';
import { useSight } from '../../ui/use-node-view.js';
import { useTextSize } from '../../ui/text-size.js';
import { useSize } from '../../ui/use-size.js';
import { Axis } from './axis.js';
import { Events } from './events.js';
import { useGestures } from './gestures.js';
import { TrafficInWords } from './in-words.js';
import { Lanes } from './lanes.js';
import { layOut, paceOf, type Layout } from './layout.js';
import { Messages, Ways } from './messages.js';
import { PAST, useMoving } from './moving.js';
import { Names } from './names.js';
import { compose, isCrowded } from './picture.js';
import { drawnWindow, stepOf, windowAt } from './window.js';
import { useWords } from './words.js';
import { loadCauses, LitLanes, LitSpots } from '../../features/causes/lazy.js';
import './space-time.css';

/** In a window longer than this, in ms, only the lanes are drawn. Other marks could not be told apart. */
const LONGEST = 4000;
const NOTHING: Traffic = { flights: [], timers: [], events: [] };

/**
 * The space-time diagram: a lane for each node, time from left to right, and messages as slanted lines between
 * lanes.
 */
export function SpaceTime() {
  const { raftarium } = useApp();
  const words = useWords();
  const ids = useIds();
  const branch = useSlice((state) => state.branch);
  const chosen = useSlice((state) => state.window);
  const lit = useExplained() !== null;
  const [box, size] = useSize<HTMLDivElement>();
  const textSize = useTextSize();
  const layout = useMemo(() => layOut(ids, size, textSize), [ids, size, textSize]);
  const [step, setStep] = useState(() => stepOf(raftarium.playhead().time, false));
  const shown = useMemo(() => chosen ?? windowAt(step, layout), [chosen, layout, step]);
  const drawn = useMemo(() => drawnWindow(shown), [shown]);
  const tooLong = drawn[1] - drawn[0] > LONGEST;
  const traffic = useMemo(
    () => (tooLong ? NOTHING : trafficOf(raftarium.chronicle(), branch, ...drawn)),
    [branch, drawn, raftarium, tooLong],
  );
  return (
    <section className={`space-time ${lit ? 'lit' : ''}`} aria-label={words.spaceTime.label}>
      <header>
        <h2>{words.view.names['space-time']}</h2>
        <p>{(tooLong || isCrowded(traffic)) && words.spaceTime.closer}</p>
        {chosen !== null && (
          <button type="button" onClick={() => raftarium.look(null)}>
            {words.spaceTime.follow}
          </button>
        )}
        <button
          type="button"
          className="icon"
          aria-label={words.spaceTime.close}
          title={words.spaceTime.close}
          onClick={() => raftarium.show('cluster')}
        >
          <X size="1.3em" />
        </button>
      </header>
      <div className="space-time-box" ref={box}>
        {size.width > 0 && (
          <Diagram
            {...{ layout, shown, drawn, traffic }}
            step={chosen === null ? step : null}
            onStep={setStep}
          />
        )}
      </div>
    </section>
  );
}

interface DiagramProps {
  readonly layout: Layout;
  /** The visible part of the run, and the larger part that is drawn. */
  readonly shown: Window;
  readonly drawn: Window;
  readonly traffic: Traffic;
  /** The time for which the picture is drawn; null if the user looks at a part without the playhead. */
  readonly step: number | null;
  readonly onStep: (step: number) => void;
}

function Diagram({ layout, shown, drawn, traffic, step, onStep }: DiagramProps) {
  const { raftarium } = useApp();
  const words = useWords();
  const branch = useSlice((state) => state.branch);
  const selection = useSlice((state) => state.selection);
  const sheet = useRef<HTMLDivElement>(null);
  const past = useRef<HTMLDivElement>(null);
  const lanes = useRef<SVGSVGElement>(null);
  const veil = useRef<HTMLDivElement>(null);
  const playhead = useRef<HTMLDivElement>(null);
  const { width } = layout;
  const explained = useExplained();
  const lit = useMemo(() => legsOf(explained), [explained]);
  const sight = useSight();
  const viewer = sight?.knowledge.node ?? null;
  const servers = useSlice((state) => state.moment.world.servers);
  const selected = selection?.kind === 'message' ? selection.exchange.id : null;

  useMoving({ sheet, past, lanes, veil, playhead }, layout, shown, step, onStep);
  const gestures = useGestures(raftarium, layout);

  const x = useMemo(() => {
    const pace = paceOf(layout, shown);
    return (time: number) => Math.round((time - shown[0]) * pace * 10) / 10;
  }, [layout, shown]);
  const picture = useMemo(() => compose(traffic, layout, x, words), [layout, traffic, words, x]);
  const unknown = useMemo(() => unknownTo(sight, traffic), [sight, traffic]);

  const select = useCallback(
    ({ exchange }: Flight) => {
      const now = raftarium.playhead().moment.world.exchanges.find(({ id }) => id === exchange.id);
      raftarium.inspect({ kind: 'message', exchange, over: now?.phase !== exchange.phase });
    },
    [raftarium],
  );

  const go = useCallback(
    (event: number) => {
      raftarium.seek(event);
      void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, event));
    },
    [raftarium],
  );

  return (
    <div className="diagram" {...gestures} onDoubleClick={() => raftarium.look(null)}>
      <Names layout={layout} servers={sight?.world.servers ?? servers} />
      <div className="window" style={{ left: layout.names }}>
        <div className="drawing" ref={sheet}>
          <svg width={width} height={layout.height} aria-hidden="true">
            <Axis layout={layout} window={drawn} x={x} />
            {selection?.kind === 'node' && <Chosen layout={layout} id={selection.id} />}
            <Suspense>
              {explained !== null && <LitSpots trail={explained} layout={layout} x={x} />}
            </Suspense>
          </svg>
          <div className="past" ref={past} style={{ width: PAST * width }}>
            <svg width={width} height={layout.height} aria-hidden="true" ref={lanes}>
              <Lanes
                lanes={branch.tip.timeline.lanes}
                timers={traffic.timers}
                layout={layout}
                window={drawn}
                x={x}
                viewer={viewer}
              />
            </svg>
          </div>
          <svg width={width} height={layout.height} role="group" aria-label={words.spaceTime.label}>
            <g className="causes" aria-hidden="true">
              {(sight === null ? picture.timers : []).map(({ x: left, y, text }) => (
                <text key={`${left} ${y}`} x={left} y={y} dy="0.95em">
                  {text}
                </text>
              ))}
            </g>
            <Ways
              flights={picture.flights}
              selected={selected}
              unknown={unknown}
              lit={lit}
              onSelect={select}
            />
            <Messages
              flights={picture.flights}
              scale={layout.scale}
              selected={selected}
              unknown={unknown}
              words={words}
              onSelect={select}
            />
            <Events
              events={picture.events}
              viewer={viewer}
              scale={layout.scale}
              words={words}
              onGo={go}
            />
            <Suspense>
              {explained !== null && <LitLanes trail={explained} layout={layout} x={x} />}
            </Suspense>
          </svg>
        </div>
        <div className="veil" ref={veil} style={{ height: layout.axis }} />
      </div>
      <div className="now" ref={playhead} style={{ left: layout.names, height: layout.axis }}>
        <svg viewBox="0 0 16 14" width="16" height="14" aria-hidden="true">
          <path d="M0,0H16V8L8,14L0,8Z" fill="currentColor" />
        </svg>
      </div>
      <TrafficInWords traffic={traffic} />
    </div>
  );
}

/** The messages that connect the causes. */
function legsOf(trail: Trail | null): ReadonlySet<string> {
  const ways = trail?.steps.flatMap(({ leads }) => leads.map(({ way }) => way)) ?? [];
  return new Set(ways.flatMap((way) => (way.by === 'message' ? legOf(way.flight.exchange) : [])));
}

/** The messages that a node cannot know yet, since it neither sent nor received them. */
function unknownTo(sight: Sight | null, { flights }: Traffic): ReadonlySet<string> {
  if (sight === null) return new Set();
  const { node } = sight.knowledge;
  const { time } = sight.world;
  const isKnown = ({ from, to, lost, endsAt }: Flight) =>
    from === node || (to === node && !lost && endsAt <= time);
  return new Set(flights.filter((one) => !isKnown(one)).map(({ exchange }) => legOf(exchange)));
}

/** The highlight under the selected node's lane. */
function Chosen({ layout, id }: { readonly layout: Layout; readonly id: string }) {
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
