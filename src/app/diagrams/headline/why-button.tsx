import { useContext } from 'react';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { visibleCausalChain } from '../../ui/use-causal-chain.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { useDiagramLayers } from '../diagram-layers.js';
import { IsShortenedContext } from './headline-contexts.js';

/** The Why? button of a headline that is displayed whole. A shortened headline has its own. */
export function WhyButton(): Markup {
  const { ask } = useWords().headline;
  return useContext(IsShortenedContext) ? null : <CausesButton label={ask} />;
}

/** A button that shows the causes of the event at the playhead. */
export function CausesButton({
  label,
  onPress,
}: {
  readonly label: string;
  readonly onPress?: () => void;
}): Markup {
  const { raftarium } = useApp();
  const { loadCauses } = useDiagramLayers();
  const isAvailable = useAppState(
    // Messages that bring no news have no event to explain, and a server's log file records no causes.
    ({ playing, moment, span, recap }) =>
      !playing &&
      recap?.kind !== 'fold' &&
      moment.world.event.facts.some(({ kind }) => kind !== 'logged') &&
      span?.subject !== null,
  );
  // A click in a diagram only highlights causes, so the button stays until the Inspect tab lists them.
  const showsCauses = useAppState(
    (state) => state.tab === 'inspect' && visibleCausalChain(state) !== null,
  );
  if (!isAvailable || showsCauses) return null;
  async function showCauses(): Promise<void> {
    onPress?.();
    (await loadCauses()).explainCurrentEvent(raftarium);
  }
  return (
    <button type="button" className="ask" onClick={() => void showCauses()}>
      {label}
    </button>
  );
}
