import { useMemo } from 'react';
import { stateMachineWords } from '../../../../i18n/catalogs/state-machine.js';
import type { Snapshot } from '../../../../core/raft/log.js';
import {
  isSnapshotContentUnknown,
  stateInSnapshot,
  type ReplicatedState,
} from '../../../../core/server/state-machine-state.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { useShownValues } from '../../../ui/use-shown-values.js';

/** The most keys that are listed for a state machine. The same limit applies to its clients. */
const MAX_ITEMS = 40;

/** The values of a state machine, and its table of clients (D§6.3). */
export function StateMachineContents({
  state: { machine, sessions },
}: {
  readonly state: ReplicatedState;
}) {
  const words = useLocalizedCatalog(stateMachineWords);
  const unsorted = useShownValues(machine);
  const values = useMemo(() => unsorted.toSorted(([a], [b]) => (a < b ? -1 : 1)), [unsorted]);
  const clients = useMemo(() => Object.entries(sessions.toRecord()), [sessions]);
  const omitted = Math.max(0, values.length - MAX_ITEMS) + Math.max(0, clients.length - MAX_ITEMS);
  return (
    <>
      {values.length === 0 && <small className="caption">{words.noValues}</small>}
      {values.slice(0, MAX_ITEMS).map(([key, value]) => (
        <code key={key}>
          {key}={value}
        </code>
      ))}
      {clients.slice(0, MAX_ITEMS).map(([client, { sequence }]) => (
        <small key={client}>{words.session(client, sequence)}</small>
      ))}
      {omitted > 0 && <small>{words.more(omitted)}</small>}
    </>
  );
}

/** Everything in a snapshot (Figure 13). `owner` names its server. */
export function SnapshotContents({
  snapshot,
  owner,
}: {
  readonly snapshot: Snapshot;
  readonly owner?: string;
}) {
  const words = useLocalizedCatalog(stateMachineWords);
  const { lastIncludedIndex, lastIncludedTerm, lastConfig } = snapshot;
  return (
    <p className="state-contents row of-snapshot">
      {owner !== undefined && <b translate="no">{owner}</b>}
      <b className="subheading">{words.snapshotUpTo(lastIncludedIndex, lastIncludedTerm)}</b>
      {isSnapshotContentUnknown(snapshot) ? (
        <small>{words.unknown}</small>
      ) : (
        <StateMachineContents state={stateInSnapshot(snapshot)} />
      )}
      {lastConfig !== null && (
        <small>{words.members(lastConfig.voters.map((set) => set.join(' ')).join(' + '))}</small>
      )}
    </p>
  );
}
