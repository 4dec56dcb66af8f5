import type { RoleOrStatus } from '../../core/server/raft-server.js';

/** A leader's crown, 18 × 14 px around the origin. */
export const CROWN_PATH = 'M-9,6.5V-5L-4.5,0.5L0,-7L4.5,0.5L9,-5V6.5Z';

/**
 * The shape of a role, 18 × 18 px: crown, dashed circle or circle; a cross for a node that is down, and a question
 * mark if its state is unknown.
 */
function RoleShape({ role }: { readonly role: RoleOrStatus }) {
  switch (role) {
    case 'leader':
      return <path d={CROWN_PATH} fill="currentColor" />;
    case 'candidate':
      return (
        <circle
          r="6.5"
          fill="none"
          stroke="currentColor"
          strokeWidth="2.4"
          strokeDasharray="3.4 2.4"
        />
      );
    case 'follower':
      return <circle r="6" fill="none" stroke="currentColor" strokeWidth="2.2" />;
    case 'down':
      return (
        <path d="M-5.5,-5.5L5.5,5.5M5.5,-5.5L-5.5,5.5" stroke="currentColor" strokeWidth="2.2" />
      );
    case 'unreachable':
      return (
        <path
          d="M-4.2,-3.2C-4.2,-9 4.6,-8.6 4.2,-3.4C3.9,-0.4 0,-0.8 0,3M0,5.6V7.8"
          fill="none"
          stroke="currentColor"
          strokeWidth="2.2"
        />
      );
  }
}

export function RoleIcon({ role }: { readonly role: RoleOrStatus }) {
  return (
    <svg className="role-icon" viewBox="-10 -10 20 20" width="20" height="20" aria-hidden="true">
      <RoleShape role={role} />
    </svg>
  );
}

/** The project's logo: three small logs, one of which is an entry behind. */
export function BrandLogo() {
  return (
    <svg viewBox="0 0 23 16" width="23" height="16" aria-hidden="true">
      {[0, 1, 2].map((row) =>
        [0, 1, 2].map((column) => (
          <rect
            key={`${row}${column}`}
            x={column * 8 + 0.75}
            y={row * 5.6 + 0.75}
            width="5.6"
            height="3.4"
            rx="0.8"
            fill={row + column === 4 ? 'none' : 'currentColor'}
            stroke="currentColor"
            strokeWidth="1.2"
          />
        )),
      )}
    </svg>
  );
}

/** A ballot: paper with a folded corner and the candidate's name. 34 × 28 px. */
export function BallotIcon({
  name,
  state,
}: {
  readonly name: string;
  readonly state: 'pending' | 'granted' | 'counted' | 'refused';
}) {
  return (
    <g className={`ballot ${state}`}>
      <path
        className="paper"
        d="M2,1H25L33,9V25a2,2 0 0 1 -2,2H3a2,2 0 0 1 -2,-2V2a1,1 0 0 1 1,-1Z"
      />
      <path className="fold" d="M25,1V9H33Z" />
      <text x={state === 'refused' ? 12 : 16} y="19.5">
        {name}
      </text>
      {state === 'refused' && <path className="refusal-cross" d="M23,13L30,20M30,13L23,20" />}
    </g>
  );
}

/**
 * Draws the character 中 (Chinese) as an icon. As text, it would make the browser look for a Chinese font on every
 * visit.
 */
export function ChineseLanguageIcon() {
  return (
    <svg
      width="0.85em"
      height="1em"
      viewBox="0 0 12 14"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.3"
      aria-hidden="true"
    >
      <path d="M1,10V3.7H11V10M1,8.8H11M6,0.5V13.5" />
    </svg>
  );
}
