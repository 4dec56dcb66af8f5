import { stateMachineWords } from '../../../i18n/catalogs/state-machine.js';
import { getKvValue } from '../../../core/kv/machine.js';
import type { Snapshot } from '../../../core/raft/log.js';
import type { Server } from '../../../core/server/server.js';
import { stateInSnapshot } from '../../../core/server/replicated-state.js';
import { useWords, useCatalogWords } from '../../ui/app-context.js';
import { highlightedKeyAt, type EntryEffect } from './entry-effect.js';

interface Props {
  readonly server: Server;
  readonly isPlanned: boolean;
  readonly effect: EntryEffect | null;
}

/** Maximum number of keys, and of clients. A key that is pointed at is always shown. */
const MAX_ROWS = 40;

/** The values in a node's snapshot, beside those that it has now. */
export function KeyValueTable({ server: { id, node, machine, status }, isPlanned, effect }: Props) {
  const words = useCatalogWords(stateMachineWords);
  const { roles } = useWords();
  const { snapshot, start } = node.log;
  const snapshotValues = stateInSnapshot(snapshot).machine;
  const isDown = status === 'down';
  const columns = [
    { values: snapshotValues, lit: highlightedKeyAt(effect, start) },
    isDown
      ? { values: {}, lit: null }
      : { values: machine, lit: highlightedKeyAt(effect, node.lastApplied) },
  ];
  const allKeys = Object.keys({ ...snapshotValues, ...machine }).toSorted();
  const keys = allKeys.filter((key, i) => i < MAX_ROWS || columns.some(({ lit }) => lit === key));
  return (
    <>
      <table>
        <thead>
          <tr>
            <th scope="col">{words.key}</th>
            <th scope="col">
              {isPlanned ? words.planned : words.snapshot} <span>{words.upTo(start)}</span>
            </th>
            <th scope="col">
              {words.now(id)} <span>{isDown ? roles.down : words.upTo(node.lastApplied)}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {keys.map((key) => (
            <tr key={key} data-key={key}>
              <th scope="row">{key}</th>
              {columns.map(({ values, lit }, i) => (
                <td key={i} className={key === lit ? 'pointed' : undefined}>
                  {getKvValue(values, key) ?? '–'}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {allKeys.length === 0 && <p className="empty">{words.noValues}</p>}
      {allKeys.length > keys.length && (
        <p className="note">{words.more(allKeys.length - keys.length)}</p>
      )}
    </>
  );
}

/** Everything in a snapshot besides the values (Figure 13, D§6.3). */
export function SnapshotMetadata({ snapshot }: { readonly snapshot: Snapshot }) {
  const words = useCatalogWords(stateMachineWords);
  const { lastIncludedIndex, lastIncludedTerm, lastConfig } = snapshot;
  const { machine, sessions } = stateInSnapshot(snapshot);
  const fields = [
    ...Object.entries({ lastIncludedIndex, lastIncludedTerm }),
    ...(lastConfig === null
      ? []
      : [[words.members, lastConfig.voters.map((set) => set.join(' ')).join(' + ')]]),
    ...Object.entries(sessions)
      .slice(0, MAX_ROWS)
      .map(([client, { sequence }]) => [words.session(client), sequence]),
  ];
  return (
    <div className="besides">
      <p>
        <b>{words.sum(lastIncludedIndex, Object.keys(machine).length)}</b> {words.holds}
      </p>
      <dl>
        {fields.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
