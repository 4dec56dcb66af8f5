import { ActButtons } from '../../features/actions/act-buttons.js';
import { ClientForm } from '../../features/client/client-form.js';
import { useApp, useIds, useMessages, useSlice, useWatched } from '../../ui/app-context.js';
import { BreakItFields } from '../../features/faults/break-it.js';
import { NodeDeeds } from '../../features/faults/node-actions.js';
import { StreamFields } from '../../features/faults/stream.js';
import { serverOf } from '../../../core/simulation/world.js';

/** All actions: a command, suggestions, and actions on nodes, links and timers. */
export function ActSheet() {
  const watched = useWatched();
  return (
    <div className="act-sheet">
      <div>
        <div className="row">
          <ClientForm />
          <ActButtons on={null} />
        </div>
        <NodeFields />
        {!watched && <StreamFields />}
      </div>
      {!watched && <BreakItFields />}
    </div>
  );
}

/** One node at a time, starting with the selected or the first one. */
function NodeFields() {
  const words = useMessages().tabs;
  const { raftarium } = useApp();
  const ids = useIds();
  const selection = useSlice((state) => state.selection);
  const id = (selection?.kind === 'node' ? selection.id : ids[0]) ?? '';
  const server = useSlice(({ moment }) => serverOf(moment.world, id));
  const watched = useWatched();
  if (server === undefined) return null;
  return (
    <section>
      <h3>{words.node}</h3>
      <div className="row">
        <div className="switch" role="group" aria-label={words.node}>
          {ids.map((each) => (
            <button
              key={each}
              type="button"
              aria-pressed={each === id}
              onClick={() => raftarium.select({ kind: 'node', id: each })}
            >
              {each}
            </button>
          ))}
        </div>
        <ActButtons on={{ kind: 'node', id }} />
        {!watched && <NodeDeeds server={server} />}
      </div>
    </section>
  );
}
