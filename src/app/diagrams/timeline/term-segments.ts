import { CLOCK_AXIS, type RunAxis } from '../../../core/history/run-axis.js';
import type { RolePeriod, RunTimeline, TermPeriod } from '../../../core/history/timeline.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Words } from '../../../i18n/en/words.js';
import { textWidth } from '../../ui/text-width.js';
import type { HorizontalBounds, TimeScale } from './timeline-layout.js';
import {
  firstIndexAtOrAfter,
  periodsOnAxis,
  visiblePixelSpans,
  type PeriodList,
} from './visible-spans.js';

/** A part of the band of terms, from `x` to `until` in px. */
export type TermSegment = { readonly x: number; readonly until: number } & (
  | { readonly kind: 'led'; readonly term: number; readonly leader: NodeId }
  | { readonly kind: 'election'; readonly term: number }
  | { readonly kind: 'leaderless'; readonly term: 0; readonly isNewCluster: boolean }
);

type Lane = PeriodList<RolePeriod>;

/** The minimum width in px at which a term's election is drawn as a separate segment. */
const MIN_DIVIDED_PX = 4;

/** The band from left to right, without gaps. The last segment reaches the right edge, as if nothing else happened. */
export function layOutTermSegments(
  timeline: RunTimeline,
  scale: TimeScale,
  edges: HorizontalBounds,
  axis: RunAxis = CLOCK_AXIS,
): readonly TermSegment[] {
  const termPeriods = periodsOnAxis(timeline.termPeriods, axis);
  const lanes = timeline.lanes.map((lane) => periodsOnAxis(lane, axis));
  const spans = visiblePixelSpans(termPeriods, scale.invert(edges[1]), scale, edges, termPriority);
  const segments: TermSegment[] = [];
  for (const { item, x, until } of spans) {
    const { term, leader } = item;
    const isDivided = until - x >= MIN_DIVIDED_PX;
    const winX = () => (isDivided ? scale(winPosition(lanes, item)) : x);
    const ledFrom = leader === null ? until : Math.max(x, Math.min(until, winX()));
    const elections = isDivided && ledFrom > x ? electionSegments(lanes, scale, [x, ledFrom]) : [];
    const isNewCluster = term === 0 && item.from > 0;
    let drawnTo = x;
    for (const election of [...elections, null]) {
      const next = election?.x ?? ledFrom;
      append(segments, { kind: 'leaderless', term: 0, isNewCluster, x: drawnTo, until: next });
      if (election !== null) append(segments, election);
      drawnTo = election?.until ?? ledFrom;
    }
    if (leader !== null) append(segments, { kind: 'led', term, leader, x: ledFrom, until });
  }
  return segments;
}

function termPriority({ leader }: TermPeriod): number {
  return leader === null ? 0 : 1;
}

/**
 * Appends a segment, or extends the previous segment if the new segment is its continuation. Empty segments are
 * skipped.
 */
function append(segments: TermSegment[], segment: TermSegment): void {
  if (segment.until <= segment.x) return;
  const last = segments.at(-1);
  const startsAnew = segment.kind === 'leaderless' ? segment.isNewCluster : segment.kind === 'led';
  if (last?.kind === segment.kind && last.term === segment.term && !startsAnew) {
    segments[segments.length - 1] = { ...last, until: segment.until };
  } else segments.push(segment);
}

/**
 * Returns the position at which a term's election was won. It is read from the servers' role histories, because a
 * `TermPeriod` names its leader from the start.
 */
function winPosition(lanes: readonly Lane[], { from, term }: TermPeriod): number {
  for (const lane of lanes) {
    for (let i = firstIndexAtOrAfter(lane, from); i <= lane.length; i++) {
      const period = lane.at(i);
      if (period.term === term && period.role === 'leader') return period.from;
      if (period.term > term || period.from > from) break;
    }
  }
  return from;
}

/**
 * Returns a segment for each time range in which a server is a candidate. Where ranges overlap, the later candidate's
 * term is shown.
 */
function electionSegments(
  lanes: readonly Lane[],
  scale: TimeScale,
  edges: HorizontalBounds,
): readonly TermSegment[] {
  const candidacies = lanes
    .flatMap((lane) =>
      visiblePixelSpans(lane, scale.invert(edges[1]), scale, edges, rolePriority).filter(
        ({ item }) => item.role === 'candidate' && !isPreVote(lane, item),
      ),
    )
    .toSorted((a, b) => a.x - b.x || a.item.term - b.item.term);
  let reach = edges[0];
  return candidacies.map(({ item: { term }, x, until }, i) => {
    reach = Math.max(reach, until);
    return { kind: 'election', term, x, until: Math.min(reach, candidacies[i + 1]?.x ?? reach) };
  });
}

/** Returns true if a candidate is only asking for pre-votes. A real election would have begun a new term. */
function isPreVote(lane: Lane, { from, term }: RolePeriod): boolean {
  const before = firstIndexAtOrAfter(lane, from) - 1;
  return before > 0 && lane.at(before).term === term;
}

function rolePriority({ role }: RolePeriod): number {
  return role === 'candidate' ? 1 : 0;
}

/** Space before a segment's label, in em. */
export const SEGMENT_PADDING_EM = 0.7;

interface TermSegmentLabel {
  readonly segment: TermSegment;
  readonly text: string;
}

/**
 * Returns the segment labels that fit. `endOf` gives a label's right limit in px. An election gets no label if a
 * neighbouring label already names the same term.
 */
export function termSegmentLabels(
  segments: readonly TermSegment[],
  endOf: (segment: TermSegment) => number,
  fontSize: number,
  words: Words,
): readonly TermSegmentLabel[] {
  const labels = segments.flatMap((segment) => {
    const text = fittingTermLabel(segment, endOf(segment), fontSize, words);
    return text === null ? [] : { segment, text };
  });
  const namedTerms = labels
    .map(({ segment }) => segment)
    .filter(({ kind }) => kind !== 'leaderless');
  return labels.filter(({ segment }) => {
    if (segment.kind !== 'election') return true;
    const i = namedTerms.indexOf(segment);
    const [before, after] = [namedTerms[i - 1], namedTerms[i + 1]];
    const followsItsLeader = before?.kind === 'led' && before.term === segment.term;
    return after?.term !== segment.term && !followsItsLeader;
  });
}

/** The longest label that fits between the segment's start and `end`, in px; null if none does. */
function fittingTermLabel(
  segment: TermSegment,
  end: number,
  fontSize: number,
  words: Words,
): string | null {
  const room = Math.min(segment.until, end) - segment.x - SEGMENT_PADDING_EM * fontSize;
  if (room <= 0) return null;
  return labelsOf(segment, words).find((text) => textWidth(text, fontSize, 'bold') <= room) ?? null;
}

function labelsOf(segment: TermSegment, { playback, term, newCluster }: Words): readonly string[] {
  switch (segment.kind) {
    case 'led':
      return [playback.leads(segment.term, segment.leader), term(segment.term)];
    case 'election':
      return [playback.election(segment.term), term(segment.term)];
    case 'leaderless':
      return [segment.isNewCluster ? newCluster : playback.noLeader];
  }
}
