import { createFirstMoment, nextMoment, type Moment } from '../../core/history/moment.js';
import type { RunPoint } from '../../core/history/run-point.js';
import type { Fact } from '../../core/simulation/facts.js';
import { nextEventAt, type Origin } from '../../core/simulation/world.js';

/** The two moments at which the demonstration of a bug or an edited rule pauses. */
export interface DemonstrationStops {
  /** The first step that correct Raft would not have taken. It is null if that step is already the harm. */
  readonly wrongStep: RunPoint | null;
  readonly harm: RunPoint;
  readonly setUp: SetUpCounts;
}

/** How many events of each kind happen up to the first stop. */
export type SetUpCounts = Readonly<Record<'elections' | 'requests' | 'crashes' | 'cuts', number>>;

const SET_UP_FACTS: Partial<Record<Fact['kind'], keyof SetUpCounts>> = {
  'election-started': 'elections',
  'client-asked': 'requests',
  killed: 'crashes',
  'link-cut': 'cuts',
  partitioned: 'cuts',
  isolated: 'cuts',
};

/** Every demonstration is far shorter. The limit keeps an edit that floods the network from blocking the page. */
const MAX_EVENTS = 5000;

const pointOf = ({ world }: Moment): RunPoint => ({ at: world.time, events: world.events });

const breaksCluster = ({ safety, world }: Moment): boolean =>
  safety.violations.length > 0 || world.event.facts.some(({ kind }) => kind === 'panicked');

/**
 * Plays a run until a safety property is violated, a server's code crashes, or `showsHarm` accepts a moment. Returns
 * null if none of that happens.
 */
export function findDemonstrationStops(
  origin: Origin,
  showsHarm: (moment: Moment) => boolean = () => false,
): DemonstrationStops | null {
  let wrongStep: RunPoint | null = null;
  const setUp = { elections: 0, requests: 0, crashes: 0, cuts: 0 };
  let moment = createFirstMoment(origin);
  while (moment.world.events < MAX_EVENTS && nextEventAt(moment.world) < Infinity) {
    moment = nextMoment(moment);
    for (const { kind } of wrongStep === null ? moment.world.event.facts : []) {
      const counted = SET_UP_FACTS[kind];
      if (counted !== undefined) setUp[counted]++;
    }
    if (breaksCluster(moment) || showsHarm(moment))
      return { wrongStep, harm: pointOf(moment), setUp };
    if (moment.deviations.current !== null) wrongStep ??= pointOf(moment);
  }
  return null;
}
