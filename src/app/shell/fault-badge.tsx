import { Zap } from 'lucide-react';
import { useApp, useWords, useAppState } from '../ui/app-context.js';

/** Names a lossy network and random faults in free play, where nothing else explains them. Clicking it opens Setup. */
export function FaultBadge() {
  const { top } = useWords();
  const { raftarium } = useApp();
  const isFreePlay = useAppState(
    ({ runDescription, liveSource }) => (runDescription ?? liveSource) === null,
  );
  const loss = useAppState(({ moment }) => moment.world.settings.loss);
  const hasRandomFaults = useAppState(({ moment }) => moment.world.weather !== null);
  const text = [
    loss > 0 && top.loss(Math.round(loss * 1000) / 10),
    hasRandomFaults && top.randomFaults,
  ]
    .filter(Boolean)
    .join(' · ');
  if (!isFreePlay || text === '') return null;
  return (
    <button
      type="button"
      className="bar-badge plain fault-badge"
      title={text}
      onClick={() => raftarium.toggleSheet('setup')}
    >
      <Zap size="1.2em" aria-hidden="true" />
      <span>{text}</span>
    </button>
  );
}
