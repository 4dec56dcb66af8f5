import { ArrowRight, RotateCcw, ArrowLeft } from 'lucide-react';
import { currentPageMode } from '../../../store/modes/page-modes.js';
import {
  activeStops,
  isFollowingScenarioStops,
  nextStop,
} from '../../../store/playback/scenario-stops.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { openSuggestedScenario, suggestedNextScenario } from './scenario-sequels.js';
import { useScenarioWords } from './words.js';

/**
 * The buttons beside a scenario's headline. Normally, one button plays to the next stop. After the user has branched
 * off to experiment, it returns to the scenario. At the end, the buttons offer a replay and what to watch next.
 */
export function ScenarioButtons() {
  const { raftarium } = useApp();
  const { buttons, descriptions } = useScenarioWords();
  const isShown = useAppState(isFollowingScenarioStops);
  const hasEnded = useAppState((state) => nextStop(state) === null);
  const number = useAppState((state) => state.lastStop?.number ?? 0);
  const count = useAppState((state) => (activeStops(state).at(-1)?.number ?? 1) - 1);
  const sequel = useAppState(
    suggestedNextScenario,
    (a, b) => a?.kind === b?.kind && a?.name === b?.name,
  );
  const presenting = useAppState((state) => state.presenting);
  const exitsDetour = useAppState((state) => currentPageMode(state) === 'detour');
  if (exitsDetour)
    return (
      <div className="headline-actions scenario-buttons">
        <button type="button" aria-label={buttons.back} onClick={raftarium.exit}>
          <ArrowLeft size="1.1em" aria-hidden="true" />{' '}
          <span data-brief={buttons.brief.back}>
            <span>{buttons.back}</span>
          </span>
        </button>
      </div>
    );
  if (!isShown) return null;

  function replay(): void {
    const [first] = activeStops(raftarium.store.getState());
    if (first !== undefined) raftarium.goToStop(first);
  }

  /**
   * Returns the label of the button at a scenario's end. Presenter mode's large text leaves no room for the next
   * scenario's title.
   */
  function labelOf({ kind, name }: NonNullable<typeof sequel>): string {
    if (kind !== 'next') return buttons[kind];
    return presenting ? buttons.brief.next : buttons.next(descriptions[name].title);
  }

  return (
    <div className="headline-actions scenario-buttons">
      {hasEnded ? (
        <button type="button" onClick={replay}>
          <RotateCcw size="1.1em" aria-hidden="true" /> {buttons.replay}
        </button>
      ) : (
        number > 0 && <span className="note">{buttons.stop(number, count)}</span>
      )}
      {/* React reuses one element for both buttons, so it keeps the keyboard focus when the scenario ends. */}
      {!hasEnded ? (
        <PrimaryButton label={buttons.nextStop} onClick={raftarium.advanceToNextStop} />
      ) : (
        sequel !== null && (
          <PrimaryButton
            label={labelOf(sequel)}
            briefLabel={buttons.brief[sequel.kind]}
            onClick={() => openSuggestedScenario(raftarium)}
          />
        )
      )}
    </div>
  );
}

function PrimaryButton({
  label,
  briefLabel = label,
  onClick,
}: {
  readonly label: string;
  /** A shorter label for phones. */
  readonly briefLabel?: string;
  readonly onClick: () => void;
}) {
  return (
    <button type="button" className="primary" aria-label={label} onClick={onClick}>
      <span data-brief={briefLabel}>
        <span>{label}</span>
      </span>{' '}
      <ArrowRight size="1.1em" aria-hidden="true" />
    </button>
  );
}
