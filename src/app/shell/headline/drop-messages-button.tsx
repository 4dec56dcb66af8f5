import type { NodeId } from '../../../core/raft/node.js';
import { findServer } from '../../../core/simulation/world.js';
import { messagesInFlightFrom } from '../../../teaching/explain/crashed-sender.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';

/** Drops everything that a server has in flight. A running server would send more, so it is cut off instead. */
export function DropMessagesButton({ sender }: { readonly sender: NodeId }) {
  const { raftarium } = useApp();
  const { dropFrom, cutOff } = useWords().headline;
  const isRunning = useAppState(({ moment }) => findServer(moment.world, sender)?.status === 'up');
  function drop(): void {
    if (isRunning) return raftarium.dispatch({ do: 'isolate', node: sender });
    const messages = messagesInFlightFrom(raftarium.playhead().moment.world, sender);
    raftarium.dispatchAll(messages.map(({ id }) => ({ do: 'drop', exchange: id })));
  }
  return (
    <div className="headline-actions">
      <button type="button" className="primary" onClick={drop}>
        {isRunning ? cutOff(sender) : dropFrom(sender)}
      </button>
    </div>
  );
}
