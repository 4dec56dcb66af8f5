import { findClientSession } from '../../../../core/server/state-machine-state.js';
import { rulesOf } from '../../../../core/simulation/world.js';
import { useWorldIgnoringTimers } from '../../../ui/app-context.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

/**
 * Shows each server's last request and result for each client (D§6.3). Lessons need this table, because they hide the
 * tab that normally has this information.
 */
export function ClientSessionTable() {
  const words = useLessonWords().clientTable;
  const world = useWorldIgnoringTimers();
  if (!rulesOf(world).hasSessions()) return null;
  const { servers } = world;
  const clients = new Set(servers.flatMap(({ sessions }) => Object.keys(sessions.toRecord())));
  return (
    <table className="client-table">
      <thead>
        <tr>
          <th scope="col">{words.title}</th>
          {servers.map(({ id }) => (
            <th key={id} scope="col">
              {id}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {clients.size === 0 && (
          <tr>
            <td aria-hidden="true" />
            <td colSpan={servers.length}>{words.empty}</td>
          </tr>
        )}
        {[...clients].toSorted().map((client) => (
          <tr key={client}>
            <th scope="row">{client}</th>
            {servers.map(({ id, sessions }) => {
              const last = findClientSession(sessions, client);
              return <td key={id}>{last ? `#${last.sequence} → ${last.result ?? '∅'}` : '–'}</td>;
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
