import { Suspense } from 'react';
import { MARKS } from '../../../core/history/fact-traits.js';
import type { GuideWords } from '../../../i18n/en/guide.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { useMessages, useStill } from '../../ui/app-context.js';
import { Slip } from '../../ui/icons.js';
import { useTextSize } from '../../ui/text-size.js';
import { LogAxis } from '../../diagrams/log/axis.js';
import { CellKey } from '../../diagrams/log/key.js';
import { inStyle, layOut } from '../../diagrams/log/layout.js';
import { range, Row } from '../../diagrams/log/row.js';
import { labelOf } from '../../diagrams/stage/message-words.js';
import { LaneSwatch, MarkSwatch } from './canvas.js';
import {
  Branch,
  ClientFigure,
  CutLink,
  FuseShape,
  MessageShape,
  NodeFigure,
  OneWayCut,
  WallFigure,
} from './figures.js';
import { shapesIn } from './shapes.js';
import { clients, logs, messages, roles, timers } from './specimens.js';
import { Beyond } from './beyond.js';
import './legend.css';

interface Props {
  readonly words: GuideWords['legend'];
}

/** All symbols on one page, drawn by the same components as elsewhere. */
export function Legend({ words }: Props) {
  const shapes = shapesIn(useStill());
  return (
    <div className="legend">
      <Suspense>{shapes.length > 0 && <Beyond shapes={shapes} />}</Suspense>
      <Roles words={words} />
      <Timers words={words} />
      <Messages words={words} />
      <Ballots words={words} />
      <Clients words={words} />
      <Log words={words} />
      <Terms words={words} />
      <Time words={words} />
    </div>
  );
}

function Roles({ words }: Props) {
  const { roles: names } = useMessages();
  const shown = ['follower', 'candidate', 'leader', 'down', 'unreachable'] as const;
  return (
    <section>
      <h3>{words.roles.title}</h3>
      <ul className="legend-row legend-roles">
        {shown.map((role) => (
          <li key={role}>
            <NodeFigure server={roles[role]} selected={false} />
            {/* A node that is not running has its name in the figure. */}
            <b className={roles[role].status === 'up' ? undefined : 'in-words'}>{names[role]} </b>
            {words.roles[role]}
          </li>
        ))}
        <li>
          <NodeFigure server={roles.frozen} selected={false} />
          {words.roles.frozen}
        </li>
        <li>
          <NodeFigure server={roles.follower} selected />
          {words.roles.selected}
        </li>
      </ul>
    </section>
  );
}

function Timers({ words }: Props) {
  return (
    <section>
      <h3>{words.timers.title}</h3>
      <ul className="legend-row">
        {(['election', 'heartbeat'] as const).map((timer) => (
          <li key={timer}>
            <span className="rings">
              {timers[timer].map((server, i) => (
                <NodeFigure key={[i, timer].join(' ')} server={server} selected={false} ringOnly />
              ))}
            </span>
            {words.timers[timer]}
          </li>
        ))}
      </ul>
    </section>
  );
}

function Messages({ words }: Props) {
  const page = useMessages();
  const shown = Object.entries(messages) as readonly (readonly [keyof typeof messages, Exchange])[];
  return (
    <section className="wide">
      <h3>
        {words.messages.title} <span className="note">{words.messages.note}</span>
      </h3>
      <ul className="legend-messages">
        {shown.map(([kind, exchange]) => (
          <li key={kind}>
            <MessageShape exchange={exchange} />
            <code>{labelOf(exchange, page).http}</code>
            {words.messages[kind]}
          </li>
        ))}
        <li>
          <CutLink />
          {words.messages.cut}
        </li>
        <li>
          <OneWayCut />
          {words.messages.oneWay}
        </li>
        <li>
          <WallFigure />
          {words.messages.wall}
        </li>
      </ul>
    </section>
  );
}

function Ballots({ words }: Props) {
  return (
    <section>
      <h3>{words.ballots.title}</h3>
      <ul className="legend-row">
        {(['pending', 'granted', 'counted', 'refused'] as const).map((state) => (
          <li key={state}>
            <svg
              className="t3"
              viewBox="0 0 34 28"
              width="2.43rem"
              height="2rem"
              aria-hidden="true"
            >
              <Slip name="S2" state={state} />
            </svg>
            {words.ballots[state]}
          </li>
        ))}
      </ul>
      <p className="note">{words.ballots.note}</p>
    </section>
  );
}

function Clients({ words }: Props) {
  return (
    <section>
      <h3>{words.clients.title}</h3>
      <ul className="legend-row">
        {(['waits', 'done', 'refused', 'gone'] as const).map((state) => (
          <li key={state}>
            <ClientFigure client={clients[state]} />
            {words.clients[state]}
          </li>
        ))}
      </ul>
      <p className="note">{words.clients.note}</p>
    </section>
  );
}

function Terms({ words }: Props) {
  const { term } = useMessages();
  return (
    <section>
      <h3>{words.terms.title}</h3>
      <ul className="legend-row">
        {range(1, 6).map((n) => (
          <li key={n} className={`t${n} legend-term`}>
            {term(n)}
          </li>
        ))}
      </ul>
      <p className="note">{words.terms.note}</p>
    </section>
  );
}

/** Width at which the longest log is fully visible, in em. */
const WIDTH = 38;
const ENTRIES = Math.max(...logs.map(({ node }) => node.log.length));

function Log({ words }: Props) {
  const [leader = null] = logs;
  const textSize = useTextSize();
  const layout = layOut({ width: WIDTH * textSize, height: Infinity }, textSize, {
    nodes: logs.length,
    entries: ENTRIES,
    wanted: ENTRIES,
  });
  const { name, column } = layout;
  return (
    <section>
      <h3>{words.log.title}</h3>
      <div className="legend-log" tabIndex={0} role="group" aria-label={words.log.title}>
        <div className="log-key">
          <CellKey />
        </div>
        <div className="log-sheet" style={{ width: WIDTH * textSize, ...inStyle(layout) }}>
          <LogAxis first={1} last={layout.columns} name={name} cell={column} />
          <ul inert>
            {logs.map((server) => (
              <Row
                key={server.id}
                server={server}
                leader={server === leader ? null : leader}
                first={1}
                last={layout.columns}
                cell={column}
              />
            ))}
          </ul>
        </div>
      </div>
      <p className="note">{words.log.note}</p>
    </section>
  );
}

function Time({ words }: Props) {
  const { roles: names } = useMessages();
  return (
    <section>
      <h3>{words.time.title}</h3>
      <p className="note">{words.time.note}</p>
      <ul className="legend-row">
        {(['follower', 'candidate', 'leader', 'down'] as const).map((role) => (
          <li key={role}>
            <LaneSwatch role={role} />
            {names[role]}
          </li>
        ))}
      </ul>
      <ul className="legend-marks">
        {MARKS.map((kind) => (
          <li key={kind}>
            <MarkSwatch kind={kind} />
            {words.time.marks[kind]}
          </li>
        ))}
        <li>
          <Branch />
          {words.time.branch}
        </li>
      </ul>
      <p className="fuse-line">
        <FuseShape />
        {words.time.fuse}
      </p>
    </section>
  );
}
