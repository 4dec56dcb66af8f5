import { useMemo, useState } from 'react';
import type { Moment } from '../../../core/history/moment.js';
import { REQUEST_STATUSES, type RequestStatus } from '../../../core/history/record/client-calls.js';
import { axisOf } from '../../../core/history/run-axis.js';
import type { AppState } from '../../store/state/app-state.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { CROSS_PATH, QUESTION_MARK_PATH } from '../../ui/sign-paths.js';
import { hidesFuture } from './hidden-future.js';
import { RequestIndex, type RequestsByStatus } from './request-index.js';
import { placeRequests, type PlacedRequests } from './request-placement.js';
import type { TimelineLayout, TimeScale } from './timeline-layout.js';

/** The size of a sign in the units of its path. */
const [SIGN_WIDTH, SIGN_HEIGHT] = [14, 16];
const SIGN_PATHS = {
  refused: CROSS_PATH,
  unanswered: QUESTION_MARK_PATH,
  open: 'm-4.5,0a4.5,4.5 0 1 0 9,0a4.5,4.5 0 1 0 -9,0',
} as const;

/** The marks as characters, for the tooltip. */
const LEGEND_SIGNS = { answered: '|', refused: '×', unanswered: '?', open: 'o' } as const;

const shownMomentOf = (state: AppState): Moment =>
  hidesFuture(state) ? state.moment : state.branch.tip;

/** A call to a real server can expire without a change to the record. */
const haveSameRequests = (a: Moment, b: Moment): boolean =>
  a.record.calls === b.record.calls &&
  (a.world.exchanges === b.world.exchanges || !b.isObserved || b.record.calls.open.length === 0);

/** Returns the requests that the timeline shows. */
function useRequests(): RequestsByStatus {
  const [index] = useState(() => new RequestIndex());
  const moment = useAppState(shownMomentOf, haveSameRequests);
  return useMemo(() => index.at(moment), [index, moment]);
}

interface Props {
  readonly scale: TimeScale;
  readonly layout: TimelineLayout;
  /** The id of the text that gives screen readers the number of requests with each status. */
  readonly descriptionId: string;
}

/** Marks each request above the timeline's band, at the time of its sending. */
export function TimelineRequests({ scale, layout, descriptionId }: Props): Markup {
  const words = useWords().playback.requests;
  const requests = useRequests();
  const axis = useAppState(({ branch }) => axisOf(branch));
  const height = Math.min(layout.fontSize, layout.bandTop - 1);
  const placed = placeRequests(requests, scale, axis, (height * SIGN_WIDTH) / SIGN_HEIGHT);
  const statuses = REQUEST_STATUSES.filter((status) => requests[status].length > 0);
  const countOf = (status: RequestStatus): string =>
    words.count(requests[status].length, words[status]);
  return (
    <g>
      <title>
        {statuses.map((status) => `${LEGEND_SIGNS[status]} ${countOf(status)}`).join('\n')}
      </title>
      <desc id={descriptionId}>{statuses.length > 0 && words.summary(statuses.map(countOf))}</desc>
      <rect className="request-row" width={layout.width} height={layout.bandTop} />
      <RequestMarks placed={placed} y={layout.bandTop - 1 - height / 2} height={height} />
    </g>
  );
}

interface MarksProps {
  readonly placed: PlacedRequests;
  /** The middle and the height of the row, in px. */
  readonly y: number;
  readonly height: number;
}

/** Draws one path for each status, so that the number of elements does not grow with the run. */
export function RequestMarks({ placed: { bands, signs }, y, height }: MarksProps): Markup {
  const unit = height / SIGN_HEIGHT;
  const inUnits = (x: number): string => (x / unit).toFixed(1);
  const pathOf = (status: RequestStatus): string =>
    status === 'answered'
      ? bands
          .map(
            ([from, to]) =>
              `M${inUnits(from - 1.5)},-3H${inUnits(to + 1.5)}v8H${inUnits(from - 1.5)}Z`,
          )
          .join('')
      : signs[status].map((x) => `M${inUnits(x)},0${SIGN_PATHS[status]}`).join('');
  return (
    <g className="request-marks" transform={`translate(0,${y}) scale(${unit})`}>
      {REQUEST_STATUSES.map((status) => (
        <path key={status} className={status} d={pathOf(status)} />
      ))}
    </g>
  );
}
