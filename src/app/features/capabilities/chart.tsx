import { useEffect, useRef } from 'react';

import { whichRaftWords } from '../../../i18n/catalogs/which-raft.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';
import { termClass } from '../../ui/terms.js';
import { textWidth } from '../../ui/text-width.js';
import { Board, boxAround } from '../../diagrams/space-time/boxes.js';
import { Lanes, stretchesIn } from '../../diagrams/space-time/lanes.js';
import { middleOf } from '../../diagrams/space-time/layout.js';
import { EventMark } from '../../diagrams/space-time/marks.js';
import { eventInWords, useWords } from '../../diagrams/space-time/words.js';
import { saysYes } from '../../diagrams/stage/message-words.js';
import { Calls } from './calls.js';
import { LETTER, type ChartLayout } from './chart-layout.js';
import type { Story } from './story.js';
import '../../diagrams/space-time/space-time.css';

interface Props {
  readonly story: Story;
  readonly layout: ChartLayout;
}

/** Events that need no mark, because the lanes or the row for client calls already show them. */
const SHOWN = new Set(['election', 'leader', 'request']);

/** A narrower message is drawn as an almost vertical line, and would only hide the lanes. */
const SLANT = 5;

/** A small space-time diagram of a whole run. The part after the playhead is pale. */
export function Chart({ story, layout }: Props) {
  const { frames } = useApp();
  const { width, height, ids, middles, x } = layout;
  const future = useRef<HTMLDivElement>(null);
  useEffect(
    () => frames.add(({ time }) => future.current?.style.setProperty('translate', `${x(time)}px`)),
    [frames, x],
  );
  return (
    <>
      <svg width={width} height={height}>
        {ids.map((id, i) => (
          <text key={id} className="lane-name" y={middles[i]}>
            {id}
          </text>
        ))}
        <Flights story={story} layout={layout} />
        <Lanes
          lanes={story.last.timeline.lanes}
          timers={[]}
          layout={layout}
          window={layout.window}
          x={x}
        />
        <Terms story={story} layout={layout} />
        <Marks story={story} layout={layout} />
        <Cuts story={story} layout={layout} />
        <Calls calls={story.calls} layout={layout} />
      </svg>
      <div className="future" ref={future} />
    </>
  );
}

/** With more commits than this, their marks would hide rarer ones. The row for client calls shows them too. */
const MOST_COMMITS = 5;

function markedIn({ traffic }: Story) {
  const isBusy = traffic.events.filter(({ kind }) => kind === 'commit').length > MOST_COMMITS;
  return traffic.events.filter(({ kind }) => !SHOWN.has(kind) && !(isBusy && kind === 'commit'));
}

/** Explains the marks that occur in the given charts. */
export function ChartKey({ stories }: { readonly stories: readonly Story[] }) {
  const { marks } = useWordsOf(whichRaftWords);
  const kinds = new Set(stories.flatMap(markedIn).map(({ kind }) => kind));
  return (
    <ul className="chart-key" aria-hidden="true">
      <li>{marks.leader}</li>
      <li>{marks.election}</li>
      {[...kinds].map((kind) => (
        <li key={kind}>
          <svg viewBox="-13 -13 26 26">
            <g className="lane-event">
              <EventMark kind={kind} />
            </g>
          </svg>
          {marks[kind]}
        </li>
      ))}
    </ul>
  );
}

function Marks({ story, layout }: Props) {
  const words = useWords();
  const scale = Math.min(1.3 * layout.em, layout.pitch) / 26;
  return markedIn(story).map((event, i) => (
    <g
      key={i}
      className="lane-event"
      transform={`translate(${layout.x(event.at)},${middleOf(layout, event.node)}) scale(${scale})`}
    >
      <title>{eventInWords(event, words)}</title>
      <EventMark kind={event.kind} />
    </g>
  ));
}

/** Messages that arrive. Rejections are red and dashed. */
function Flights({ story, layout }: Props) {
  const { x, window } = layout;
  if (x(window[0] + story.last.world.settings.latency[0]) - x(window[0]) < SLANT) return null;
  return story.traffic.flights.map(({ exchange, from, to, sentAt, arrivesAt, endsAt, lost }, i) => {
    const [start, end] = [middleOf(layout, from), middleOf(layout, to)];
    const isWhole = !lost && endsAt >= arrivesAt && sentAt >= window[0] && arrivesAt <= window[1];
    if (start === null || end === null || !isWhole || exchange.reply?.failure != null) return null;
    const isNo = exchange.phase === 'reply' && !saysYes(exchange);
    return (
      <path
        key={i}
        className={isNo ? 'flight no' : 'flight'}
        d={`M${x(sentAt)},${start}L${x(arrivesAt)},${end}`}
      />
    );
  });
}

/** Labels each term where it begins on a lane. If space is short, the newest terms take priority. */
function Terms({ story, layout }: Props) {
  const { x, em, pitch, thick, middles, window } = layout;
  const isBelow = pitch - thick >= 0.85 * em;
  const board = new Board({ ...layout, x: 0, y: -em, height: Infinity });
  // On a lane, a number must not lie under a mark.
  for (const { at, node, kind } of isBelow ? [] : story.traffic.events) {
    if (!SHOWN.has(kind)) board.put(boxAround({ x: x(at), y: middleOf(layout, node) ?? 0 }, em, 2));
  }
  return story.last.timeline.lanes.map((lane, i) =>
    stretchesIn(lane, window)
      .filter(({ term }, k, all) => term > 0 && term !== all[k - 1]?.term)
      .toReversed()
      .map(({ from, to, term }) => {
        const y = (middles[i] ?? 0) + (isBelow ? thick / 2 + 0.5 * em : 0);
        const place = board.take(
          (isBelow ? [0] : [0, 0.7, 1.4, 2.1])
            .map((shift) => ({
              x: x(from) + shift * em,
              y,
              width: `t${term} `.length * 0.4 * em,
              height: 1,
            }))
            .filter((one) => one.x < x(to)),
        );
        return (
          place && (
            <g key={from} className={`lane-term ${termClass(term)}`}>
              {!isBelow && (
                <rect x={place.x} y={y - 0.45 * em} width={place.width} height={0.9 * em} rx="2" />
              )}
              <text x={place.x + 2} y={y}>
                t{term}
              </text>
            </g>
          )
        );
      }),
  );
}

function Cuts({ story, layout: { cuts: y, x, em } }: Props) {
  const words = useWordsOf(whichRaftWords);
  if (y === null) return null;
  return story.cuts.map(({ from, to, apart }) => {
    const text = apart.length === 0 ? words.cut : words.cutOff(apart);
    const [left, right] = [x(from) + 1, x(to) - 1];
    const arm = (right - left - textWidth(text) * LETTER * em) / 2;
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
