import { findServer } from '../../../core/simulation/world.js';
import { useApp } from '../../ui/app-context.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { useNodeView } from '../../ui/use-node-view.js';
import { useNodeViewWords } from './describe-peer.js';
import './node-view.css';

/** Names the viewing node, and explains the view. */
export function NodeViewHeadline() {
  const words = useNodeViewWords();
  const { raftarium } = useApp();
  const view = useNodeView();
  if (view === null) return null;
  const { node } = view.knowledge;
  const isDown = findServer(view.world, node)?.status === 'down';
  return (
    <HeadlineText
      title={isDown ? words.down(node) : words.title(node)}
      why={isDown ? words.downWhy : words.why}
      isAnnounced
    >
      <button type="button" className="ask" onClick={() => raftarium.setViewpoint(null)}>
        {words.showAll}
      </button>
    </HeadlineText>
  );
}
