import type { NodeId } from '../../../core/raft/node.js';
import { messagesInFlightFrom } from '../../../teaching/explain/crashed-sender.js';
import { useApp, useWords } from '../../ui/app-context.js';

/** Drops everything that a crashed server still has in flight, so that its entries go no further. */
export function DropMessagesButton({ sender }: { readonly sender: NodeId }) {
  const { raftarium } = useApp();
  const { dropFrom } = useWords().headline;
  function drop(): void {
    const messages = messagesInFlightFrom(raftarium.playhead().moment.world, sender);
    raftarium.dispatchAll(messages.map(({ id }) => ({ do: 'drop', exchange: id })));
  }
  return (
    <div className="headline-actions">
      <button type="button" className="primary" onClick={drop}>
        {dropFrom(sender)}
      </button>
    </div>
  );
}
