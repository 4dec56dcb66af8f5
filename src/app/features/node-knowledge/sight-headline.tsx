import { serverOf } from '../../../core/simulation/world.js';
import { useApp } from '../../ui/app-context.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { useSight } from '../../ui/use-node-view.js';
import { useSightWords } from './words.js';
import './sight.css';

/** Names the viewing node, and explains the view. */
export function SightHeadline() {
  const words = useSightWords();
  const { raftarium } = useApp();
  const sight = useSight();
  if (sight === null) return null;
  const { node } = sight.knowledge;
  const isDown = serverOf(sight.world, node)?.status === 'down';
  return (
    <Said
      title={isDown ? words.down(node) : words.title(node)}
      why={isDown ? words.downWhy : words.why}
      isAloud
    >
      <button type="button" className="ask" onClick={() => raftarium.lookThrough(null)}>
        {words.showAll}
      </button>
    </Said>
  );
}
