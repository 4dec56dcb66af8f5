import type { ReactElement } from 'react';
import type { SpaceTimeNodeEvent } from '../../../teaching/explain/space-time-data.js';
import { CROWN_PATH } from '../../ui/icons.js';

const SNAPSHOT_ICON = (
  <>
    <rect className="outline" x="-12" y="-8" width="24" height="16" rx="3" />
    <path className="solid" d="M-12,-8h7v16h-7Z" />
  </>
);

const REFUSAL_ICON = (
  <>
    <circle className="failure" r="10" />
    <path className="failure" d="M-7,7L7,-7" />
  </>
);

const FAILURE_ICON = (
  <>
    <path className="failure" d="M0,-12L12,0L0,12L-12,0Z" />
    <path className="failure" d="M0,-6V1.5M0,3.5V6.5" />
  </>
);

const ICON_BY_KIND: Readonly<Record<SpaceTimeNodeEvent['kind'], ReactElement>> = {
  election: <rect className="outline" x="-8" y="-8" width="16" height="16" rx="1" />,
  leader: (
    <>
      <circle className="solid" r="13" />
      <path className="on-solid" d={CROWN_PATH} transform="scale(0.8)" />
    </>
  ),
  request: <path className="solid" d="M-10,-8H10L0,8Z" />,
  store: <rect className="entry" x="-9" y="-8" width="18" height="18" rx="3" />,
  delete: <path className="cross" d="M-9,-10h18v18h-18ZM-9,8L9,-10" />,
  commit: (
    <>
      <circle className="solid" r="12" />
      <path className="tick" d="M-5.5,0.5L-1.5,4.5L6,-4.5" />
    </>
  ),
  refusal: REFUSAL_ICON,
  rejection: REFUSAL_ICON,
  defeat: FAILURE_ICON,
  'stuck-write': FAILURE_ICON,
  'lost-write': FAILURE_ICON,
  crash: <path className="cross" d="M-9,-9L9,9M9,-9L-9,9" />,
  restart: <path className="outline" d="M-10,8H10L0,-10Z" />,
  'pre-vote': (
    <>
      <rect
        className="outline"
        x="-11"
        y="-11"
        width="22"
        height="22"
        rx="4"
        strokeDasharray="5 3"
      />
      <path className="outline" d="M-3.4,-2.6C-3.4,-7 3.7,-7 3.4,-2.7C3,0 0,-0.6 0,2.4M0,4.4V7" />
    </>
  ),
  'step-down': (
    <>
      <circle className="outline" r="12" />
      <path className="outline" d="M-5,1L0,6L5,1M0,6V-7" />
    </>
  ),
  transfer: (
    <>
      <circle className="outline" r="12" />
      <path className="solid" d={CROWN_PATH} transform="scale(0.75)" />
    </>
  ),
  read: (
    <>
      <path className="outline" d="M-12,0Q0,-16 12,0Q0,16 -12,0Z" />
      <circle className="solid" r="4" />
    </>
  ),
  snapshot: SNAPSHOT_ICON,
  install: (
    <>
      {SNAPSHOT_ICON}
      <path className="solid" d="M-2,-4H9L3.5,5Z" />
    </>
  ),
  duplicate: <path className="outline" d="M-11,-8h22v16h-22ZM-11,8L11,-8" />,
  members: <path className="outline" d="M-11,-9h22v18h-22ZM-6,-4h12v8h-12Z" />,
};

/** The shape of an event on a lane: at most 26 × 26 px, around the origin. */
export function LaneEventIcon({ kind }: Pick<SpaceTimeNodeEvent, 'kind'>) {
  return ICON_BY_KIND[kind];
}
