import { useExplained } from '../../ui/use-explained.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { loadCauses } from '../../features/causes/lazy.js';

/** Asks for the causes of the event at the playhead. */
export function Why() {
  const words = useMessages();
  const { raftarium } = useApp();
  const offered = useSlice(
    ({ playing, moment }) => !playing && moment.world.event.facts.length > 0,
  );
  const lit = useExplained() !== null;
  if (!offered || lit) return null;
  const ask = async () => (await loadCauses()).explainHere(raftarium);
  return (
    <button type="button" className="ask" onClick={() => void ask()}>
      {words.headline.ask}
    </button>
  );
}
