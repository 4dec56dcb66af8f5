import type { SimulationCommand } from '../../../../core/simulation/command.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { LiveClusterSource } from '../../../store/state/live-cluster-source.js';

export type ActionName = keyof Words['actions']['names'];

export type ImpossibleReason = keyof Words['actions']['reasons'];

/** Something that the user can do to the cluster, or the reason why that is impossible now. */
export interface Action {
  readonly name: ActionName;
  readonly command: SimulationCommand;
  readonly impossible?: ImpossibleReason | undefined;
}

/** Marks an action as impossible if the connected live cluster cannot carry it out. */
export function disableIfUnsupportedLive(
  action: Action,
  liveSource: LiveClusterSource | null,
): Action {
  const refusal = liveSource?.refusalOf?.(action.command);
  const impossible = refusal === 'onlySimulated' ? refusal : (action.impossible ?? refusal);
  return { ...action, impossible };
}
