import { memo, Suspense } from 'react';
import { isServerRunning, roleOrStatusOf, isFieldKnown } from '../../../core/server/raft-server.js';
import type {
  AnnotatedEvent,
  DeletionAnnotation,
} from '../../../teaching/annotations/annotation-types.js';
import type { MemoryOnlyState } from '../../../teaching/annotations/memory-only-state.js';
import { useApp, useAppState, useWords, useUnrecordedFields } from '../../ui/app-context.js';
import { arePropsEqualIgnoringTimers } from '../../store/util/equal-ignoring-timers.js';
import { roleNameOf, termColorClass } from '../../ui/formatting.js';
import { RoleIcon } from '../../ui/icons.js';
import { useHighlightAnimation } from '../../ui/use-highlight.js';
import { usePointedName } from '../../ui/use-pointed-name.js';
import { useLogEm } from './use-log-em.js';
import { useInitialDisks } from '../../ui/use-shown-values.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import type { ColumnSpan } from './annotation-geometry.js';
import { MemoryOnlyFrame } from './disk-marks.js';
import type { LessonAids } from './lesson-aids.js';
import { indexRangePixelBounds, type IndexRange } from './log-columns.js';
import { logRowLabel } from './log-row-label.js';
import type { LogRowProps } from './log-row-props.js';
import { LogEntries } from './log-entries.js';
import {
  MissingEntriesLabel,
  ConflictRangeBracket,
  MatchAndNextIndexMarkers,
} from './row-markers.js';
import { StruckOutEntry } from './struck-entry.js';
import { layOutStruckOutEntries } from './struck-layout.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { useLogLayers } from './log-layers.js';

interface Props extends LogRowProps, LessonAids {
  readonly memoryOnly?: MemoryOnlyState | null | undefined;
  /** The number of missing entries to show in a label. 0 hides the label. */
  readonly behind?: number;
  /** The empty slots that annotations outline in this row, in px from its first cell. */
  readonly emptySlots?: readonly ColumnSpan[] | undefined;
  /** The next row's ticks and crosses that rise into the gap under this row. */
  readonly badgesBelow?: readonly ColumnSpan[] | undefined;
  /** A text for screen readers at the end of the row. */
  readonly note?: string | undefined;
  readonly isCutOff?: boolean;
  readonly isSpotted?: boolean;
  /** The event being animated, if it moves something in this row. */
  readonly moving?: AnnotatedEvent | undefined;
  readonly strike?: DeletionAnnotation | undefined;
}

/** One server's persistent state, as in Figure 2, and its commitIndex. */
export const LogRow = memo(function LogRow(props: Props) {
  const { server, marks, namesMarks, columns, maxLines, onOpenFold, behind = 0 } = props;
  const {
    length,
    isCutOff = false,
    isSpotted = false,
    moving,
    strike,
    memoryOnly,
    introducesLogs = false,
  } = props;
  const words = useWords();
  const { raftarium } = useApp();
  const { LogCauseHighlights } = useLogLayers();
  const { id, node } = server;
  const role = roleOrStatusOf(server);
  const { log, commitIndex } = node;
  const causalChain = useCausalChain();
  const unrecorded = useUnrecordedFields();
  const isSelected = useAppState(
    ({ selection }) => selection?.kind === 'node' && selection.id === id,
  );
  const pointed = usePointedName();
  const motion = useHighlightAnimation<HTMLLIElement>(moving !== undefined);
  const annotations = moving?.annotations.filter((annotation) => annotation.node === id) ?? [];
  const classes = [
    isSelected && 'selected',
    (isSpotted || (pointed?.kind === 'server' && pointed.id === id)) && 'spotted',
  ];
  const knownCommitIndex = unrecorded.has('commitIndex') ? '?' : commitIndex;
  const em = useLogEm();
  const disks = useInitialDisks();
  const struck = strike
    ? layOutStruckOutEntries(strike, log, { columns, maxLines, em, disks })
    : [];
  function renderMissing({ from }: IndexRange) {
    if (from <= log.length + behind || from > length) return null;
    return <i className={introducesLogs ? 'log-slot' : 'missing-dot'} />;
  }
  /** Offers the server's actions if the active tool has its own. Keyboard users press the server's disc. */
  function offerActions(): void {
    const { tool } = raftarium.store.getState();
    if (tool?.actionsOfServer !== undefined) tool.onNodePress?.(id);
  }
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <li
      onClick={offerActions}
      ref={motion}
      className={`log-row ${role} ${classes.filter(Boolean).join(' ')}`}
      aria-label={logRowLabel(server, isCutOff, words)}
    >
      <RowHeading
        {...{ server, isCutOff, memoryOnly, introducesLogs }}
        isTermKnown={!unrecorded.has('currentTerm') && isFieldKnown(server, 'currentTerm')}
        isVoteKnown={!unrecorded.has('votedFor') && isFieldKnown(server, 'votedFor')}
      />
      <div className="log-cells">
        <Suspense>
          {causalChain !== null && (
            <LogCauseHighlights chain={causalChain} node={id} columns={columns} />
          )}
        </Suspense>
        <LogEntries
          {...{ server, columns, maxLines, onOpenFold }}
          moving={annotations}
          struck={struck}
          renderMissing={renderMissing}
        />
        {memoryOnly?.logFrom != null && (
          <MemoryOnlyFrame
            box={indexRangePixelBounds(columns, {
              from: memoryOnly.logFrom,
              to: Math.max(1, log.length),
            })}
          />
        )}
        {marks && (
          <MatchAndNextIndexMarkers
            {...{ marks, namesMarks, columns, length }}
            follower={id}
            badges={props.badgesBelow}
            slidesFrom={annotations.find((annotation) => annotation.kind === 'next-index')?.before}
          />
        )}
        {struck.map((placed) => (
          <StruckOutEntry
            key={placed.index}
            {...placed}
            isMoving={annotations.some(({ kind }) => kind === 'strike')}
          />
        ))}
        {behind > 0 && !struck.some(({ form }) => form === 'in-slot') && (
          <MissingEntriesLabel
            length={log.length}
            behind={behind}
            columns={columns}
            emptySlots={props.emptySlots ?? []}
          />
        )}
        {marks?.next !== undefined && <ConflictRangeBracket follower={id} columns={columns} />}
      </div>
      <div className="log-ends" aria-hidden="true">
        {isServerRunning(server) ? knownCommitIndex : <small>–</small>}
      </div>
      {isServerRunning(server) && knownCommitIndex !== '?' && (
        <span className="log-label log-commit">{words.log.committedUpTo(commitIndex)}</span>
      )}
      {props.note && <span className="log-label">{props.note}</span>}
    </li>
  );
}, areRowsEqual);

function areRowsEqual(before: Props, after: Props): boolean {
  return arePropsEqualIgnoringTimers(
    { ...before, columns: before.columns.key, marks: JSON.stringify(before.marks) },
    { ...after, columns: after.columns.key, marks: JSON.stringify(after.marks) },
  );
}

/** The start of a row: role, name, term and vote. */
export function RowHeading({
  server,
  isTermKnown,
  isVoteKnown,
  isCutOff = false,
  memoryOnly,
  introducesLogs,
}: Pick<Props, 'server' | 'isCutOff' | 'memoryOnly' | keyof LessonAids> & {
  readonly isTermKnown: boolean;
  readonly isVoteKnown: boolean;
}): Markup {
  const words = useWords();
  const { log } = words;
  const { currentTerm, votedFor } = server.node;
  const color = termColorClass(currentTerm);
  const noVote = isVoteKnown ? '–' : '?';
  const pointed = usePointedName();
  const isPointed = pointed?.kind === 'term' && pointed.term === currentTerm;
  return (
    <>
      <ServerName server={server} isCutOff={isCutOff} />
      <span className="log-label">{roleNameOf(server, words)}</span>
      {introducesLogs ? (
        <div className="log-title">{log.name}</div>
      ) : (
        <>
          <div className={`log-term ${color} ${isPointed ? 'pointed' : ''}`}>
            <span className="log-label">{log.term} </span>
            {isTermKnown ? currentTerm : '?'}
            {memoryOnly?.term && <MemoryOnlyFrame />}
          </div>
          <div className={`log-vote ${color}`}>
            <span className="log-label">{log.voted} </span>
            {votedFor === null ? noVote : <b>{votedFor}</b>}
            {memoryOnly?.vote && <MemoryOnlyFrame />}
          </div>
        </>
      )}
    </>
  );
}

/** A server's role and name. The active tool may handle a click on it; keyboard users press the server's disc. */
function ServerName({ server, isCutOff }: Pick<Props, 'server' | 'isCutOff'>) {
  const { log } = useWords();
  const { raftarium } = useApp();
  return (
    <div
      className="log-name"
      role="presentation"
      onClick={() => raftarium.store.getState().tool?.onNodePress?.(server.id)}
    >
      <RoleIcon role={roleOrStatusOf(server)} />
      <b translate="no">{server.id}</b>
      {isCutOff && <small className="log-cut-off">{log.cutOff}</small>}
    </div>
  );
}
