import { REQUEST_STATUSES } from '../../../../core/history/record/client-calls.js';
import { range } from 'd3';
import { Suspense } from 'react';
import type { HelpWords } from '../../../../i18n/en/help.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { useWords, useWorldIgnoringTimers } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { BallotIcon } from '../../../ui/icons.js';
import { useRootFontSizePx } from '../../../ui/use-root-font-size.js';
import { LogAxis } from '../../../diagrams/log/log-axis.js';
import { layOutPanelColumns } from '../../../diagrams/log/panel-columns.js';
import { CellStateLegend } from '../../../diagrams/log/log-legend.js';
import { layOutRows, rowCssVariables } from '../../../diagrams/log/row-layout.js';
import { useElementSize } from '../../../ui/use-element-size.js';
import { marksOf } from '../../../diagrams/log/use-index-marks.js';
import { LogRow } from '../../../diagrams/log/log-row.js';
import { termColorClass } from '../../../ui/formatting.js';
import { messageLabelOf } from '../../../diagrams/message-text/message-labels.js';
import {
  LegendTermSegmentFigure,
  LegendClientFigure,
  LegendLinkFigure,
  LegendElectionTimerFigure,
  LegendLaneEventFigure,
  LegendLaneFigure,
  LegendNegativeReplyFigure,
  LegendMessageFigure,
  LegendNodeFigure,
  LegendPartitionFigure,
  LegendRequestFigure,
} from './legend-figures.js';
import { capabilitySymbolsIn } from './capability-symbols.js';
import {
  SAMPLE_CLIENTS,
  SAMPLE_LOG_SERVERS,
  SAMPLE_MESSAGES,
  SAMPLE_SERVERS_BY_ROLE,
  SAMPLE_TIMER_SERVERS,
} from './legend-samples.js';
import { CapabilityLegend } from './capability-legend.js';
import { AnnotationsLegend } from './annotations-legend.js';
import './legend.css';

interface Props {
  readonly words: HelpWords['legend'];
}

/** All symbols on one page, drawn by the same components as elsewhere. */
export function SymbolLegend({ words }: Props) {
  const shapes = capabilitySymbolsIn(useWorldIgnoringTimers());
  return (
    <div className="legend">
      <RolesSection words={words} />
      <TimersSection words={words} />
      <MessagesSection words={words} />
      <LogSection words={words} />
      <TermsSection words={words} />
      <ClientsSection words={words} />
      <BallotsSection words={words} />
      <AnnotationsLegend words={words.annotations} />
      <TimelineSection words={words} />
      <LaneEventsSection words={words} />
      <Suspense>{shapes.length > 0 && <CapabilityLegend shapes={shapes} />}</Suspense>
    </div>
  );
}

function RolesSection({ words }: Props) {
  const { roles: names } = useWords();
  const shown = ['follower', 'candidate', 'leader', 'down', 'unreachable'] as const;
  return (
    <section className="wide">
      <h3>{words.roles.title}</h3>
      <ul className="legend-row muted legend-roles">
        {shown.map((role) => (
          <li key={role}>
            <LegendNodeFigure server={SAMPLE_SERVERS_BY_ROLE[role]} />
            <b>{names[role]} </b>
            {words.roles[role]}
          </li>
        ))}
        <li>
          <LegendNodeFigure server={SAMPLE_SERVERS_BY_ROLE.frozen} />
          <b>{words.roles.names.frozen} </b>
          {words.roles.frozen}
        </li>
        <li>
          <LegendNodeFigure server={SAMPLE_SERVERS_BY_ROLE.follower} selected />
          <b>{words.roles.names.selected} </b>
          {words.roles.selected}
        </li>
      </ul>
    </section>
  );
}

function TimersSection({ words }: Props) {
  return (
    <section className="wide">
      <h3>{words.timers.title}</h3>
      <ul className="legend-row muted">
        {(['election', 'heartbeat'] as const).map((timer) => (
          <li key={timer}>
            <span className="rings">
              {SAMPLE_TIMER_SERVERS[timer].map((server, i) => (
                <LegendNodeFigure key={i} server={server} ringOnly />
              ))}
            </span>
            {words.timers[timer]}
          </li>
        ))}
      </ul>
    </section>
  );
}

function MessagesSection({ words }: Props) {
  const pageWords = useWords();
  const shown = Object.entries(SAMPLE_MESSAGES) as readonly (readonly [
    keyof typeof SAMPLE_MESSAGES,
    Exchange,
  ])[];
  return (
    <section className="wide">
      <h3>{words.messages.title}</h3>
      <ul className="legend-messages tiles muted">
        {shown.map(([kind, exchange]) => (
          <li key={kind}>
            <LegendMessageFigure exchange={exchange} />
            <code>{messageLabelOf(exchange, pageWords).http}</code>
            {words.messages[kind]}
          </li>
        ))}
        <li>
          <LegendLinkFigure fault="slow" />
          {words.messages.slow}
        </li>
        <li>
          <LegendLinkFigure fault="lossy" />
          {words.messages.lossy}
        </li>
        <li>
          <LegendLinkFigure fault="cut" />
          {words.messages.cut}
        </li>
        <li>
          <LegendLinkFigure fault="cut" isOneWay />
          {words.messages.oneWay}
        </li>
        <li>
          <LegendPartitionFigure />
          {words.messages.sides}
        </li>
      </ul>
      <p className="note">{words.messages.note}</p>
    </section>
  );
}

function BallotsSection({ words }: Props) {
  return (
    <section>
      <h3>{words.ballots.title}</h3>
      <ul className="legend-row muted">
        {(['pending', 'granted', 'counted', 'refused'] as const).map((state) => (
          <li key={state}>
            <svg
              className="t3"
              viewBox="0 0 34 28"
              width="2.43rem"
              height="2rem"
              aria-hidden="true"
            >
              <BallotIcon name="S2" state={state} />
            </svg>
            {words.ballots[state]}
          </li>
        ))}
      </ul>
      <p className="note">{words.ballots.note}</p>
    </section>
  );
}

function ClientsSection({ words }: Props) {
  return (
    <section>
      <h3>{words.clients.title}</h3>
      <ul className="legend-row muted">
        {(['waits', 'done', 'stale', 'refused', 'gone'] as const).map((state) => (
          <li key={state}>
            <LegendClientFigure client={SAMPLE_CLIENTS[state]} />
            {words.clients[state]}
          </li>
        ))}
      </ul>
      <p className="note">{words.clients.note}</p>
    </section>
  );
}

function TermsSection({ words }: Props) {
  const { term } = useWords();
  return (
    <section>
      <h3>{words.terms.title}</h3>
      <ul className="legend-row muted">
        {[...range(1, 10), 17].map((n) => (
          <li key={n} className={`legend-term log-entry committed ${termColorClass(n)}`}>
            {term(n)}
          </li>
        ))}
      </ul>
      <p className="note">{words.terms.note}</p>
    </section>
  );
}

function LogSection({ words }: Props) {
  const [leader = null] = SAMPLE_LOG_SERVERS;
  const em = useRootFontSizePx();
  const [track, { width }] = useElementSize<HTMLDivElement>();
  const columns = layOutPanelColumns({ servers: SAMPLE_LOG_SERVERS }, { width, em, maxLines: 2 });
  return (
    <section>
      <h3>{words.log.title}</h3>
      <div className="log" style={rowCssVariables(layOutRows(4.15 * em, em, 1))}>
        <LogAxis columns={columns} trackRef={track} />
        <ul inert>
          {SAMPLE_LOG_SERVERS.map((server) => (
            <LogRow
              key={server.id}
              server={server}
              marks={server === leader ? null : marksOf(leader, server.id)}
              namesMarks
              columns={columns}
              length={columns.slots}
              maxLines={2}
            />
          ))}
        </ul>
        <div className="log-key">
          <CellStateLegend />
        </div>
      </div>
      <p className="note">{words.log.note}</p>
    </section>
  );
}

function LaneEventsSection({ words: { laneEvents } }: Props): Markup {
  const kinds = Object.keys(laneEvents.kinds) as readonly (keyof typeof laneEvents.kinds)[];
  return (
    <section className="wide">
      <h3>{laneEvents.title}</h3>
      <ul className="legend-row muted legend-lane-events">
        {kinds.map((kind) => (
          <li key={kind}>
            <LegendLaneEventFigure kind={kind} />
            {laneEvents.kinds[kind]}
          </li>
        ))}
        <li>
          <LegendNegativeReplyFigure />
          {laneEvents.negativeReply}
        </li>
      </ul>
    </section>
  );
}

function TimelineSection({ words }: Props) {
  const { roles: names, playback } = useWords();
  return (
    <section className="wide stack">
      <h3>{words.time.title}</h3>
      <ul className="legend-row muted">
        {(['leaderless', 'election', 'led'] as const).map((kind) => (
          <li key={kind}>
            <LegendTermSegmentFigure kind={kind} />
            {words.time.band[kind]}
          </li>
        ))}
      </ul>
      <ul className="legend-row muted">
        {REQUEST_STATUSES.map((status) => (
          <li key={status}>
            <LegendRequestFigure status={status} />
            {playback.requests[status]}
          </li>
        ))}
      </ul>
      <p className="note">{words.time.requests}</p>
      <p className="note">{words.time.note}</p>
      <ul className="legend-row muted">
        {(['follower', 'candidate', 'leader', 'down'] as const).map((role) => (
          <li key={role}>
            <LegendLaneFigure role={role} />
            {names[role]}
          </li>
        ))}
      </ul>
      <p className="timer-legend muted line">
        <LegendElectionTimerFigure />
        {words.time.fuse}
      </p>
    </section>
  );
}
