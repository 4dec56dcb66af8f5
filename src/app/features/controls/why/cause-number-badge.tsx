/** The number of a step, centred on a point and filled if the playhead is there. */
export function CauseNumberBadge({
  number,
  isCurrent,
  x,
  y,
  scale = 1,
}: {
  readonly number: number;
  readonly isCurrent: boolean;
  readonly x: number;
  readonly y: number;
  readonly scale?: number;
}) {
  const width = CAUSE_BADGE_WIDTH_PX + (number > 9 ? 4 : 0);
  return (
    <g
      className={`lit-number ${isCurrent ? 'here' : ''}`}
      transform={`translate(${x},${y}) scale(${scale})`}
    >
      <rect x={-width / 2} y="-10" width={width} height="20" rx="10" />
      <text dy="0.35em">{number}</text>
    </g>
  );
}

/** The width of a badge with a one-digit number. */
export const CAUSE_BADGE_WIDTH_PX = 21;
