import { memo, type ReactNode } from 'react';
import type { Words } from '../../../i18n/en/words.js';
import {
  isFieldKnown,
  wasNeverReached,
  roleOrStatusOf,
  type RaftServer,
} from '../../../core/server/raft-server.js';
import { findLeaderUnreachableFromPage } from '../../../teaching/explain/situations/unseen-leader.js';
import { useApp, useAppState, useIsRecorded, useSimulationStartMs } from '../../ui/app-context.js';
import { arePropsEqualIgnoringTimers } from '../../store/util/equal-ignoring-timers.js';
import { buttonPressProps } from '../../ui/button-press-props.js';
import { CROWN_PATH } from '../../ui/icons.js';
import { roleNameOf, termColorClass } from '../../ui/formatting.js';
import { rightClickProps } from '../../ui/right-click-props.js';
import { PlayheadSvgSpan } from '../../ui/playhead-text.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import { DiscDrawing } from './disc-drawing.js';
import type { Box, LabelBox, StageGeometry, NodePlacement } from './geometry.js';
import { describeServer, discContentOf, type DiscContent } from './server-description.js';
import {
  svgTextFitAttributes,
  layOutCaption,
  splitStatusIntoTwoLines,
  type CaptionLayout,
} from './caption-layout.js';

/** The changes that a capability makes to a node's appearance. */
export interface NodeDecoration {
  readonly className?: string;
  /** Replaces the name of its role. */
  readonly roleName?: string;
  /** Follows the role, if there is room. */
  readonly roleDetail?: string;
  /** Stands in for the text of its countdown. */
  readonly note?: string | ((lines: CaptionLayout) => ReactNode) | undefined;
  readonly ariaDetails?: string;
  /** SVG content to draw instead of the leader's usual crown. It uses the coordinate system of `CROWN_PATH`. */
  readonly crown?: ReactNode;
  readonly selected?: boolean;
}

interface Props extends NodeDecoration {
  readonly server: RaftServer;
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
  readonly caption?: LabelBox | undefined;
  readonly selected: boolean;
  readonly words: Words;
  readonly onSelect: (id: string) => void;
  /** Reports the server when the pointer or the focus is on it, and null when it has left. */
  readonly onPoint?: (id: string | null) => void;
}

type ShapeProps = Omit<Props, 'onSelect' | 'selected'>;

/** A node's disc, and its caption. The frame loop draws its countdown. */
export const SelectableNode = memo(function SelectableNode(props: Props) {
  const {
    server,
    caption,
    selected,
    words,
    className = '',
    ariaDetails,
    onSelect,
    onPoint,
  } = props;
  const { raftarium } = useApp();
  const roleName = useIsUnseenLeader(server) ? words.roles.leader : props.roleName;
  const label = describeServer(server, useDiscContent(server), words, ariaDetails, roleName);
  return (
    <g
      className={`${nodeClassNames(server, selected)} ${className}`}
      onPointerEnter={() => onPoint?.(server.id)}
      onPointerLeave={() => onPoint?.(null)}
      onFocus={({ target }) => target.matches(':focus-visible') && onPoint?.(server.id)}
      onBlur={() => onPoint?.(null)}
      {...rightClickProps(() => raftarium.select({ kind: 'node', id: server.id }))}
    >
      <g
        className="press"
        role="button"
        tabIndex={0}
        aria-pressed={selected}
        aria-label={label}
        data-node={server.id}
        {...buttonPressProps(() => onSelect(server.id))}
      >
        <NodeShape {...props} />
      </g>
      {/* The text can be pressed like the disc. */}
      <g aria-hidden="true" onClick={() => onSelect(server.id)}>
        {caption && <rect className="target" {...boxOf(caption)} />}
        <Caption {...props} />
      </g>
    </g>
  );
}, arePropsEqualIgnoringTimers);

const useDiscContent = (server: RaftServer): DiscContent =>
  useDeepEqualSlice((state) => discContentOf(server, state));

const useIsUnseenLeader = (server: RaftServer): boolean =>
  useAppState(
    ({ moment }) =>
      wasNeverReached(server) && findLeaderUnreachableFromPage(moment.world)?.leader === server.id,
  );

const boxOf = ({ x, y, width, height }: Box): Box => ({ x, y, width, height });

export function nodeClassNames(server: RaftServer, selected: boolean): string {
  return `node ${roleOrStatusOf(server)} ${termColorClass(server.node.currentTerm)} ${selected ? 'selected' : ''}`;
}

/** Draws a server's disc. Its shape shows the role, and its colour shows the term. */
export function NodeShape({ server, spot, geometry, words, crown }: ShapeProps) {
  const { hasCrown, hasTerm, write } = useDiscContent(server);
  const role = roleOrStatusOf(server);
  const leads = useIsUnseenLeader(server) || role === 'leader';
  function details(): readonly string[] {
    const { currentTerm } = server.node;
    if (write !== '') return [hasTerm ? `t${currentTerm} ${write}` : write];
    if (!hasTerm) return [];
    return isFieldKnown(server, 'currentTerm') ? termTextsOf(currentTerm, words) : ['?'];
  }
  return (
    <DiscDrawing
      {...{ spot, geometry }}
      details={details()}
      hasLargeDetail={!hasTerm}
      isCandidate={role === 'candidate'}
      isCrashed={role === 'down'}
      crown={hasCrown && leads ? (crown ?? <path d={CROWN_PATH} />) : null}
    />
  );
}

/** Returns a term in words, and in the short form of a log cell. */
export function termTextsOf(term: number, words: Words): readonly string[] {
  return [words.term(term), `t${term}`];
}

/** The font size of a role in a wide caption, in em. */
const ROLE_TEXT_EM = 1.05;

/** Renders a server's role, and a status text if its countdown is not running. */
function Caption({ server, caption, geometry, words, roleName, roleDetail, note }: ShapeProps) {
  const isSimulated = useSimulationStartMs() !== null;
  const isRecording = useIsRecorded() && !isSimulated;
  // Neither a recording nor messages show what a crashed server has on its disk.
  const isInferred = useAppState(({ liveSource }) => liveSource?.isInferred === true);
  const isDiskUnknown = (isRecording || isInferred) && server.status === 'down';
  const isUnseenLeader = useIsUnseenLeader(server);
  if (caption === undefined) return null;
  const lines = layOutCaption(caption, geometry.em);
  const { isNarrow } = lines;
  const stopped = isUnseenLeader ? words.stage.leadsByReport : stoppedStatusText(server, words);
  const status = note ?? (server.status === 'up' || isDiskUnknown ? null : stopped);
  const role = roleName ?? (isUnseenLeader ? words.roles.leader : roleNameOf(server, words));
  const detail = roleDetail && !isNarrow ? ` ${roleDetail}` : '';
  const roleWidthEm =
    textWidth(role, detail === '' ? SMALL_TEXT_EM : ROLE_TEXT_EM, 'bold') +
    textWidth(detail, SMALL_TEXT_EM);
  return (
    <g className={`words ${isNarrow ? 'narrow' : ''}`}>
      <text {...lines.role} {...svgTextFitAttributes(roleWidthEm * geometry.em, caption)}>
        <tspan className="role">{role}</tspan>
        {detail && <tspan className="role-detail">{detail}</tspan>}
      </text>
      {status && lines.hasStatus && (
        <text
          className={server.panic === null ? 'note' : 'note panicked'}
          {...lines.status}
          {...(typeof status === 'string' &&
            lines.secondLineY === null &&
            svgTextFitAttributes(textWidth(status, SMALL_TEXT_EM * geometry.em), caption))}
        >
          {typeof status === 'string' ? (
            <MultilineNodeStatus text={status} lines={lines} />
          ) : (
            status(lines)
          )}
        </text>
      )}
    </g>
  );
}

/** A status on one or two lines. If it is a function of the playhead's time, the frame loop writes it. */
export function MultilineNodeStatus({
  text,
  lines: { status, secondLineY },
}: {
  readonly text: string | ((time: number) => string);
  readonly lines: CaptionLayout;
}) {
  const part = (pick: (whole: string) => string) =>
    typeof text === 'string' ? pick(text) : <PlayheadSvgSpan text={(time) => pick(text(time))} />;
  if (secondLineY === null) return <>{part((whole) => whole)}</>;
  return (
    <>
      {part((whole) => splitStatusIntoTwoLines(whole)[0])}
      <tspan x={status.x} y={secondLineY}>
        {part((whole) => splitStatusIntoTwoLines(whole)[1].trim())}
      </tspan>
    </>
  );
}

/** The text for the timers of a node that does not run or cannot be reached. */
function stoppedStatusText(server: RaftServer, { stage }: Words): string | null {
  if (server.unrecorded) return server.status === 'unreachable' ? stage.unlogged : null;
  if (server.panic !== null) return stage.panicked;
  if (server.status === 'paused') return stage.frozen;
  if (server.status === 'unreachable')
    return wasNeverReached(server) ? stage.neverSeen : stage.lastSeen;
  return server.node.currentTerm === 0 && server.node.log.length === 0 ? stage.nothingKept : null;
}
