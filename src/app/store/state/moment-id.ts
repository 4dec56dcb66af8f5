import type { Moment } from '../../../core/history/moment.js';
import type { Branch } from '../../../core/history/run-source.js';

/** Names a moment of the open run. The moment itself is a new object each time that its event is simulated. */
export interface MomentId {
  readonly branch: number;
  /** The number of the moment's event. */
  readonly events: number;
}

/** A moment on a branch, such as that of the page's state. */
export interface MomentOnBranch {
  readonly branch: Pick<Branch, 'id'>;
  readonly moment: Moment;
}

export const momentIdOf = ({ branch, moment }: MomentOnBranch): MomentId => ({
  branch: branch.id,
  events: moment.world.events,
});

export const isAtMoment = ({ branch, moment }: MomentOnBranch, id: MomentId | null): boolean =>
  id?.branch === branch.id && id.events === moment.world.events;
