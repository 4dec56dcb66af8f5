import { useApp, useWords } from '../../ui/app-context.js';

/** Plays a shared run from its start up to the moment at which its link opened. */
export function WatchFromStartButton() {
  const { raftarium } = useApp();
  const { watchFromStart } = useWords().headline;
  return (
    <div className="headline-actions">
      <button type="button" className="primary" onClick={() => raftarium.watchFromStart()}>
        {watchFromStart}
      </button>
    </div>
  );
}
