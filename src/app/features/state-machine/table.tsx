import { foldWords } from '../../../i18n/catalogs/fold.js';
import { valueOf } from '../../../core/kv/machine.js';
import type { Snapshot } from '../../../core/raft/log.js';
import type { Server } from '../../../core/server/server.js';
import { stateOf } from '../../../core/server/state.js';
import { useMessages, useWordsOf } from '../../ui/app-context.js';
import { litAt, type Fate } from './fate.js';

interface Props {
  readonly server: Server;
  readonly isPlanned: boolean;
  readonly fate: Fate | null;
}

/** Maximum number of keys, and of clients. A key that is pointed at is always shown. */
const MOST = 40;

/** The values in a node's snapshot, beside those that it has now. */
export function Table({ server: { id, node, machine, status }, isPlanned, fate }: Props) {
  const words = useWordsOf(foldWords);
  const { roles } = useMessages();
  const { snapshot, start } = node.log;
  const saved = stateOf(snapshot).machine;
  const isDown = status === 'down';
  const columns = [
    { values: saved, lit: litAt(fate, start) },
    isDown ? { values: {}, lit: null } : { values: machine, lit: litAt(fate, node.lastApplied) },
  ];
  const all = Object.keys({ ...saved, ...machine }).toSorted();
  const keys = all.filter((key, i) => i < MOST || columns.some(({ lit }) => lit === key));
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
                  {valueOf(values, key) ?? '–'}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {all.length === 0 && <p className="empty">{words.noValues}</p>}
      {all.length > keys.length && <p className="note">{words.more(all.length - keys.length)}</p>}
    </>
  );
}

/** Everything in a snapshot besides the values (Figure 13, D§6.3). */
export function Besides({ snapshot }: { readonly snapshot: Snapshot }) {
  const words = useWordsOf(foldWords);
  const { lastIncludedIndex, lastIncludedTerm, lastConfig } = snapshot;
  const { machine, sessions } = stateOf(snapshot);
  const fields = [
    ...Object.entries({ lastIncludedIndex, lastIncludedTerm }),
    ...(lastConfig === null
      ? []
      : [[words.members, lastConfig.voters.map((set) => set.join(' ')).join(' + ')]]),
    ...Object.entries(sessions)
      .slice(0, MOST)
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
