import { ActionButtons } from './action-buttons.js';
import { ClientForm } from '../client/client-form.js';
import { useApp, useNodeIds, useWords, useAppState, useIsLive } from '../../ui/app-context.js';
import { FaultControls } from '../faults/fault-controls.js';
import { NodeFaultControls } from '../faults/node-fault-controls.js';
import { RequestStreamFields } from '../faults/request-stream-fields.js';
import { findServer } from '../../../core/simulation/world.js';

/** All actions: a command, suggestions, and actions on nodes, links and timers. */
export function MoreActions() {
  const isLive = useIsLive();
  return (
    <div className="act-sheet">
      <div>
        <div className="row">
          <ClientForm />
          <ActionButtons selection={null} />
        </div>
        <NodeFields />
        {!isLive && <RequestStreamFields />}
      </div>
      {!isLive && <FaultControls />}
    </div>
  );
}

/** One node at a time, starting with the selected or the first one. */
function NodeFields() {
  const words = useWords().tabs;
  const { raftarium } = useApp();
  const ids = useNodeIds();
  const selection = useAppState((state) => state.selection);
  const id = (selection?.kind === 'node' ? selection.id : ids[0]) ?? '';
  const server = useAppState(({ moment }) => findServer(moment.world, id));
  const isLive = useIsLive();
  if (server === undefined) return null;
  return (
    <section>
      <h3>{words.node}</h3>
      <div className="row">
        <div className="switch" role="group" aria-label={words.node}>
          {ids.map((nodeId) => (
            <button
              key={nodeId}
              type="button"
              aria-pressed={nodeId === id}
              onClick={() => raftarium.select({ kind: 'node', id: nodeId })}
            >
              {nodeId}
            </button>
          ))}
        </div>
        <ActionButtons selection={{ kind: 'node', id }} />
        {!isLive && <NodeFaultControls server={server} />}
      </div>
    </section>
  );
}
