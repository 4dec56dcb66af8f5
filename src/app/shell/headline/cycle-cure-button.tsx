import { ArrowRight } from 'lucide-react';
import { findCycleCure, type CycleCure } from '../../../teaching/episodes/cycle-cure.js';
import { headlineKindOf, headlineSourceOf } from '../../diagrams/headline/headline-source.js';
import { loadComparison } from '../../features/course/comparison/lazy.js';
import { isFreePlay } from '../../store/modes/mode-stack.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentEpisode } from '../../store/state/current-episode.js';
import { useApp, useWords } from '../../ui/app-context.js';

/** Returns the cure to offer beside the headline. Only free play offers one, because it leaves the run. */
export function offeredCureOf(state: AppState): CycleCure | null {
  const { kind } = headlineSourceOf(state);
  const showsEpisode = headlineKindOf(state) === 'run' && (kind === 'episode' || kind === 'cycle');
  return showsEpisode && isFreePlay(state) && state.embedding === 'none'
    ? findCycleCure(state.moment, currentEpisode(state))
    : null;
}

/** Shows how a cycle can be ended. */
export function CycleCureButton({ cure }: { readonly cure: CycleCure }) {
  const { raftarium } = useApp();
  const { cures } = useWords().headline;
  const open = async (): Promise<void> => (await loadComparison()).openCure(raftarium, cure);
  return (
    <div className="headline-actions">
      <button type="button" onClick={() => void open()}>
        {cures[cure]} <ArrowRight size="1.1em" aria-hidden="true" />
      </button>
    </div>
  );
}
