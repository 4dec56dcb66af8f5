import type { NodeId } from '../../../core/raft/node.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { dropOfferOf } from '../../store/playback/drop-offer.js';

/** Accepts the headline's offer to get rid of a server's messages. */
export function DropMessagesButton({ sender }: { readonly sender: NodeId }) {
  const { raftarium } = useApp();
  const words = useWords().headline;
  const label = useAppState(({ moment }) => dropOfferOf(moment.world, sender).label);
  function drop(): void {
    raftarium.dispatchAll(dropOfferOf(raftarium.playhead().moment.world, sender).commands);
  }
  return (
    <div className="headline-actions">
      <button type="button" className="primary" data-acts onClick={drop}>
        {label === 'dropOldEntries' ? words[label] : words[label](sender)}
      </button>
    </div>
  );
}
