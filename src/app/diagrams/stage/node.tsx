import { memo, type KeyboardEvent, type ReactNode } from 'react';
import type { Messages } from '../../../i18n/en/messages.js';
import { shortCommand } from '../../../i18n/short.js';
import { isRunning, isUnknown, standingOf, type Server } from '../../../core/server/server.js';
import { unexplainedIn, useSlice } from '../../ui/app-context.js';
import { sameButTimers } from '../../store/equal-ignoring-timers.js';
import { CROWN, RoleMark } from '../../ui/icons.js';
import { nodeLabel, termClass } from '../../ui/terms.js';
import { textWidth } from '../../ui/text-width.js';
import type { Asked, Geometry, Spot } from './geometry.js';
import { linesOf, type Start } from './node-label.js';

/** The changes that a capability makes to a node's appearance. */
export interface Guise {
  readonly kind?: string;
  /** Replaces the name of its role. */
  readonly name?: string;
  /** Replaces the remaining time. */
  readonly note?: ReactNode;
  readonly told?: string;
  /** Replaces the crown, in the same units. */
  readonly crown?: ReactNode;
  readonly selected?: boolean;
}

interface Props extends Guise {
  readonly server: Server;
  readonly spot: Spot;
  readonly geometry: Geometry;
  readonly selected: boolean;
  readonly words: Messages;
  /** The place that clients take beside it. */
  readonly asked?: ReturnType<Asked['get']>;
  readonly onSelect: (id: string) => void;
}

/** A node's disc, and its role in the label. The frame loop draws its countdown. */
export const NodeDisc = memo(function NodeDisc(props: Props) {
  const { server, spot, selected, words, kind = '', told, onSelect } = props;
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onSelect(server.id);
  };
  return (
    <g className={`${nodeClass(server, selected)} ${kind}`}>
      <g
        className="press"
        role="button"
        tabIndex={0}
        aria-pressed={selected}
        aria-label={nodeLabel(server, words, told)}
        data-node={server.id}
        onClick={() => onSelect(server.id)}
        onKeyDown={onKeyDown}
      >
        <Disc {...props} />
      </g>
      {/* The text can be pressed like the disc. */}
      <g aria-hidden="true" onClick={() => onSelect(server.id)}>
        {spot.seat !== null && <rect className="target" {...boxOf(spot.seat)} />}
        <Role {...props} />
      </g>
    </g>
  );
}, sameButTimers);

const boxOf = ({ x, y, width, height }: NonNullable<Spot['seat']>) => ({ x, y, width, height });

export function nodeClass(server: Server, selected: boolean): string {
  return `node ${standingOf(server)} ${termClass(server.node.currentTerm)} ${selected ? 'selected' : ''}`;
}

/** Width of the highlight around a selected node, in em. */
const HALO = 0.4;

/** Number of dashes in a candidate's rim. */
const DASHES = 16;

/** The shape shows the role, and the colour shows the term. The label repeats the role. */
export function NodeShape(props: Omit<Props, 'onSelect' | 'selected'>) {
  return (
    <>
      <Disc {...props} />
      <Role {...props} />
    </>
  );
}

function Disc({ server, spot, geometry, words, crown }: Omit<Props, 'onSelect' | 'selected'>) {
  const hasTerm = useSlice((state) => !unexplainedIn(state).includes('terms'));
  const hasRole = useSlice((state) => !unexplainedIn(state).includes('elections'));
  const role = standingOf(server);
  const { disc, em, reach } = { ...geometry, ...spot.size };
  const dash = (2 * Math.PI * disc) / DASHES;
  const hasCrown = hasRole && role === 'leader' && disc > 1.78 * em;
  const id = within(0.56 * disc, 0.95 * em, 1.85 * em);
  const term = within(0.32 * disc, 0.88 * em, 1.1 * em);
  const line = 0.12 * id + (hasCrown ? 0.09 : -0.02) * disc;
  const below = line + 1.12 * term;
  return (
    <g transform={`translate(${spot.x},${spot.y})`}>
      <circle className="halo" r={reach + HALO * em} />
      <circle className="focus" r={reach + 0.25 * em} />
      <circle
        className="disc"
        r={disc}
        strokeDasharray={role === 'candidate' ? `${0.58 * dash} ${0.42 * dash}` : undefined}
      />
      {!isRunning(server) && <circle className="hatch" r={disc} />}
      {hasCrown && (
        <g className="crown" transform={`translate(0,${-0.62 * disc}) scale(${disc / 42})`}>
          {crown ?? <path d={CROWN} />}
        </g>
      )}
      <text className="id" y={line} fontSize={id}>
        {server.id}
      </text>
      <text className="term" y={below} fontSize={term}>
        {!hasTerm
          ? lastCommand(server)
          : isUnknown(server)
            ? '?'
            : termIn(server.node.currentTerm, 2 * chord(disc, below), term, words)}
      </text>
    </g>
  );
}

/** The last command in a node's log. */
function lastCommand({ node: { log } }: Server): string {
  const last = [...log].findLast(({ command }) => command !== '' && !command.startsWith('GET'));
  return last === undefined ? '' : shortCommand(last.command);
}

const within = (length: number, least: number, most: number) =>
  Math.max(least, Math.min(length, most));

/** Half the width of a disc at a distance below its centre. */
const chord = (disc: number, below: number) => Math.sqrt(Math.max(0, disc ** 2 - below ** 2));

/** A term in words or, if that is too wide, in the short form of a log cell. `size` is the letter size in px. */
function termIn(term: number, width: number, size: number, words: Messages): string {
  const whole = words.term(term);
  return textWidth(whole) * 0.56 * size < 0.95 * width ? whole : `t${term}`;
}

/** A node's role as a shape, with its name if there is room, and a replacement for a timer that does not run. */
function Role({
  server,
  spot,
  geometry,
  words,
  asked,
  name,
  note,
  crown,
}: Omit<Props, 'onSelect' | 'selected'>) {
  const lines = linesOf(spot, geometry);
  if (lines === null || geometry.level === null) return null;
  const role = standingOf(server);
  const { names, client } = geometry.level;
  const stands = server.node.candidacy !== null;
  // The number of votes can replace the shape.
  const isMarked = !(stands && (asked !== undefined || client === 'mark'));
  const { mark, first, timer } = lines;
  const isStill = server.status !== 'up';
  return (
    <g className="words">
      {isMarked && (
        <g
          className="role-mark"
          transform={`translate(${mark.x},${mark.y}) scale(${geometry.em / ROLE_MARK})`}
        >
          {crown ?? <RoleMark role={role} />}
        </g>
      )}
      {names && <Line at={first} kind="role" text={name ?? words.roles[role]} />}
      {asked !== 'timer' &&
        (note ??
          (isStill && (
            <Line
              at={timer}
              kind={server.panic === null ? 'note' : 'note panicked'}
              text={names ? absence(server, words) : briefAbsence(server, words)}
            />
          )))}
    </g>
  );
}

/** Text size in px for which the shapes of the roles are designed. */
const ROLE_MARK = 16;

function Line({
  at,
  kind,
  text,
}: {
  readonly at: Start;
  readonly kind: string;
  readonly text: string;
}) {
  return (
    <text className={kind} x={at.x} y={at.y} textAnchor={at.anchor}>
      {text}
    </text>
  );
}

/** The text for the timers of a node that does not run or cannot be reached. */
function absence(server: Server, { stage }: Messages): string {
  if (server.panic !== null) return stage.panicked;
  if (server.status === 'paused') return stage.frozen;
  if (server.status === 'unreachable') return isUnknown(server) ? stage.neverSeen : stage.lastSeen;
  if (server.node.log.length > 0) return stage.kept;
  return server.node.currentTerm > 0 ? stage.noLog : stage.nothingKept;
}

/** The same in one word, used where the role has no name. */
function briefAbsence(server: Server, { stage, roles }: Messages): string {
  return server.status === 'paused' ? stage.frozen : roles[standingOf(server)];
}
