import { findServer, type World } from '../../../core/simulation/world.js';
import type { Highlight } from '../../../teaching/annotations/annotation-types.js';
import { findServerEvent } from '../../../teaching/annotations/server-annotations.js';
import { partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { useAppState } from '../../ui/app-context.js';
import { CROWN_PATH } from '../../ui/icons.js';
import { useHighlightAnimation } from '../../ui/use-highlight.js';
import { usePointedName } from '../../ui/use-pointed-name.js';
import type { NodePlacement, StageGeometry } from './geometry.js';
import { pointOnCircle } from './messages/message-lanes.js';
import { crownPlacementOn } from './disc-drawing.js';
import { TIMEOUT_RAYS_SIZE_EM } from './labels/label-candidates.js';
import { isSameEvent } from '../../../teaching/annotations/same-event.js';

interface Props {
  readonly highlight: Highlight | null;
  readonly geometry: StageGeometry;
}

/**
 * Draws a yellow circle behind the highlighted servers, and behind the server whose name the user points at. At a split
 * vote, the tallies are yellow instead. Yellow would look like a win on a server that has stopped, so the style sheet
 * gives each status its own colour.
 */
export function ServerSpotlights({
  highlight,
  world,
  geometry: { spots, outerRadius },
}: Props & { readonly world: World }) {
  const pointed = usePointedName();
  const spotted = highlight?.splitCandidates ? [] : (highlight?.highlightedServers ?? []);
  return spots
    .filter(({ id }) => spotted.includes(id) || (pointed?.kind === 'server' && pointed.id === id))
    .map(({ id, x, y }) => (
      <circle
        key={id}
        className={`server-spot ${findServer(world, id)?.status}`}
        cx={x}
        cy={y}
        r={outerRadius}
      />
    ));
}

/** The rays of a timer that has run out, and the falling crown of a leader that steps down. */
export function TimeoutAndStepDownEffects({ highlight, geometry }: Props) {
  if (useAppState((state) => partsHiddenByLesson(state).includes('elections'))) return null;
  return geometry.spots.map((spot) => {
    const found = findServerEvent(highlight, spot.id);
    if (found?.name !== 'ring' && found?.name !== 'crown') return null;
    const Annotation = found.name === 'ring' ? Rays : FallingCrown;
    return (
      <Annotation
        key={spot.id}
        {...{ spot, geometry }}
        isMoving={isSameEvent(found.event, highlight?.latest)}
      />
    );
  });
}

interface AnnotationProps {
  readonly spot: NodePlacement;
  readonly geometry: StageGeometry;
  readonly isMoving: boolean;
}

const RAY_DEGREES = [-38, 0, 38];
/** Distance of a ray from the top of the ring, in em. */
const RAY_GAP_EM = 0.4;

function Rays({ spot, geometry: { ring, outerRadius, em }, isMoving }: AnnotationProps) {
  // Shorten the rays if they would cross the top of the stage.
  const length = Math.min(outerRadius + TIMEOUT_RAYS_SIZE_EM.height * em, spot.y - 1) - ring;
  return (
    <g ref={useHighlightAnimation(isMoving)} transform={`translate(${spot.x},${spot.y - ring})`}>
      <g className="rays phase">
        {RAY_DEGREES.map((degrees) => (
          <path
            key={degrees}
            d={`M0,${-RAY_GAP_EM * em}V${-length}`}
            transform={`rotate(${degrees})`}
          />
        ))}
      </g>
    </g>
  );
}

/** The crown comes to rest on the ring, this far from its top. */
const CROWN_REST_DEGREES = 42;

function FallingCrown({
  spot,
  geometry: { disc, outerRadius, em, centre },
  isMoving,
}: AnnotationProps) {
  // The crown falls towards the middle of the stage, because the server's caption and notes are on the outer side.
  const degrees = (spot.x < centre.x - 1 ? 1 : -1) * CROWN_REST_DEGREES;
  const { y, scale } = crownPlacementOn(disc);
  const rest = pointOnCircle(outerRadius + 0.4 * em, degrees);
  return (
    <g ref={useHighlightAnimation(isMoving)} transform={`translate(${spot.x},${spot.y + y})`}>
      <g
        className="falling-crown phase"
        style={{ '--dx': `${rest.x}px`, '--dy': `${rest.y - y}px`, '--tilt': `${degrees}deg` }}
      >
        <path d={CROWN_PATH} transform={`scale(${Math.max(scale, em / 20)})`} />
      </g>
    </g>
  );
}
