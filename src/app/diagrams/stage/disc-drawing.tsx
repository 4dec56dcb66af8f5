/* This file is also part of a script in the HTML (scripts/build/opening-cluster.tsx), so it must not use hooks. */
import type { ReactNode } from 'react';
import { textWidth } from '../../ui/text-width.js';
import type { NodePlacement, StageGeometry } from './geometry.js';

/** Width of the highlight around a selected node, in em. */
const HALO_WIDTH_EM = 0.4;

/** Number of dashes in a candidate's rim. */
const CANDIDATE_DASH_COUNT = 16;

interface Props {
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
  /** The versions of the line below the name, from long to short. The first one that fits is drawn. */
  readonly details: readonly string[];
  readonly hasLargeDetail?: boolean;
  readonly isCandidate?: boolean;
  readonly isCrashed?: boolean;
  /** A leader's crown, in the coordinate system of `CROWN_PATH`. */
  readonly crown?: ReactNode;
}

/** Draws a server's disc with its name. A crown and a second line are added if the disc is large enough. */
export function DiscDrawing({
  spot,
  geometry: { disc, em, outerRadius },
  details,
  hasLargeDetail = false,
  isCandidate = false,
  isCrashed = false,
  crown = null,
}: Props) {
  const crownPlacement = crownPlacementOn(disc);
  const dash = (2 * Math.PI * disc) / CANDIDATE_DASH_COUNT;
  const hasCrown = crown !== null && disc > 1.65 * em;
  const idSize = clamp(0.56 * disc, 0.95 * em, 1.85 * em);
  const detailSize = clamp(0.32 * disc, 0.88 * em, (hasLargeDetail ? 1.6 : 1.1) * em);
  // A tiny disc has room only for the name. The term is in the server's row.
  const hasTwoLines = disc > 1.2 * em && details.length > 0;
  const idBaseline = !hasTwoLines
    ? 0.36 * idSize
    : Math.min(0.12 * idSize + (hasCrown ? 0.09 : -0.02) * disc, 0.7 * disc - 1.12 * detailSize);
  const detailBaseline = idBaseline + 1.12 * detailSize;
  const detailRoom = 2 * halfChord(disc, detailBaseline);
  const fits = (text: string) => textWidth(text, detailSize, 'bold') < 0.9 * detailRoom;
  const detail = details.find(fits) ?? details.at(-1) ?? '';
  // The last version is condensed if it would cross the rim.
  const isCondensed = textWidth(detail, detailSize, 'bold') > detailRoom;
  return (
    <g transform={`translate(${spot.x},${spot.y})`}>
      <circle className="halo" r={outerRadius + HALO_WIDTH_EM * em} />
      <circle className="focus" r={outerRadius + 0.25 * em} />
      <circle
        className="disc"
        r={disc}
        strokeDasharray={isCandidate ? `${0.58 * dash} ${0.42 * dash}` : undefined}
      />
      {hasCrown && (
        <g
          className="crown"
          transform={`translate(0,${crownPlacement.y}) scale(${crownPlacement.scale})`}
        >
          {crown}
        </g>
      )}
      {isCrashed && <CrashMark disc={disc} em={em} />}
      <text className="id" y={idBaseline} fontSize={idSize}>
        {spot.id}
      </text>
      {hasTwoLines && (
        <text
          className="term"
          y={detailBaseline}
          fontSize={detailSize}
          {...(isCondensed && { textLength: detailRoom, lengthAdjust: 'spacingAndGlyphs' })}
        >
          {detail}
        </text>
      )}
    </g>
  );
}

/** A red cross on the upper right of a disc's rim, where it leaves the name and the term readable. */
function CrashMark({ disc, em }: Pick<StageGeometry, 'disc' | 'em'>) {
  const offset = disc * Math.SQRT1_2;
  const arm = clamp(0.24 * disc, 0.26 * em, 0.7 * em);
  const d = `M${-arm},${-arm}L${arm},${arm}M${arm},${-arm}L${-arm},${arm}`;
  return (
    <g className="crash-mark" transform={`translate(${offset},${-offset})`}>
      <path className="crash-mark-outline" d={d} strokeWidth={0.9 * arm} />
      <path d={d} strokeWidth={0.45 * arm} />
    </g>
  );
}

/** The distance of the crown below the centre of a disc, in px, and its scale. */
export function crownPlacementOn(disc: number): { readonly y: number; readonly scale: number } {
  return { y: -0.62 * disc, scale: disc / 42 };
}

const clamp = (length: number, min: number, max: number) => Math.max(min, Math.min(length, max));

/** Half the width of a disc at a distance below its centre. */
const halfChord = (disc: number, below: number) => Math.sqrt(Math.max(0, disc ** 2 - below ** 2));
