import { findServer } from '../../../../core/simulation/world.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { useNodePerspective } from '../../../ui/use-node-view.js';
import { useNodeViewWords } from './describe-peer.js';
import './node-view.css';

/** Names the viewing node, and explains the view. */
export function NodeViewHeadline() {
  const words = useNodeViewWords();
  const view = useNodePerspective();
  if (view === null) return null;
  const { node } = view.knowledge;
  const isDown = findServer(view.world, node)?.status === 'down';
  return (
    <HeadlineText
      title={isDown ? words.down(node) : words.title(node)}
      why={isDown ? words.downWhy : words.why}
      isAnnounced
    />
  );
}
