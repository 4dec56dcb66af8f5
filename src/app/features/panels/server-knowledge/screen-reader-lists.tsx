import type { NodePerspective } from '../../../../teaching/explain/knowledge/node-perspective.js';
import { useWords, useAppState } from '../../../ui/app-context.js';
import { MessageList } from '../../../diagrams/stage/messages/message-list.js';
import { describeLastContact, describeKnownPeerState, useNodeViewWords } from './describe-peer.js';

/** A node's knowledge as text lists for screen readers. */
export function NodeViewScreenReaderLists({ view }: { readonly view: NodePerspective }) {
  const { knowledge, world } = view;
  const pageWords = useWords();
  const words = useNodeViewWords();
  const time = useAppState((state) => state.moment.world.time);
  return (
    <div className="in-words">
      <h2>{words.others}</h2>
      <ul>
        {knowledge.others.map((peer) => (
          <li key={peer.id}>
            {words.list(
              [
                peer.id,
                describeKnownPeerState(peer, view, words, pageWords),
                describeLastContact(peer, knowledge, time, words),
              ].filter(Boolean),
            )}
          </li>
        ))}
      </ul>
      <MessageList exchanges={world.exchanges} />
    </div>
  );
}
