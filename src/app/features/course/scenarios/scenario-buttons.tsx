import { ArrowRight, RotateCcw, ArrowLeft } from 'lucide-react';
import { isClassItem, isInClass } from '../../../store/modes/class-item.js';
import { currentPageMode } from '../../../store/modes/page-modes.js';
import {
  activeStops,
  isFollowingScenarioStops,
  nextStop,
} from '../../../store/playback/scenario-stops.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { openSuggestedScenario, suggestedNextScenario } from './scenario-sequels.js';
import { useScenarioWords } from './words.js';

/**
 * The buttons beside a scenario's headline. Normally, one button plays to the next stop. After the user has branched
 * off to experiment, it returns to the scenario. At the end, the buttons offer a replay and what to watch next, or lead on through a class.
 */
export function ScenarioButtons() {
  const { raftarium } = useApp();
  const { buttons, descriptions } = useScenarioWords();
  const { nextInClass } = useWords().top;
  const isShown = useAppState(isFollowingScenarioStops);
  const hasEnded = useAppState((state) => nextStop(state) === null);
  // A bug's demonstration has only one stop before its end, so it does not count them.
  const number = useAppState(({ lastStop }) => (lastStop?.pauses ? 0 : (lastStop?.number ?? 0)));
  const count = useAppState((state) => (activeStops(state).at(-1)?.number ?? 1) - 1);
  const sequel = useAppState(
    suggestedNextScenario,
    (a, b) => a?.kind === b?.kind && a?.name === b?.name,
  );
  const presenting = useAppState((state) => state.presenting);
  const inClass = useAppState((state) => isInClass(state) && isClassItem(state));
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

  function mainAction(): Parameters<typeof PrimaryButton>[0] | null {
    if (!hasEnded) return { label: buttons.nextStop, onClick: raftarium.advanceToNextStop };
    if (inClass) return { label: nextInClass, onClick: () => raftarium.stepByStop(1) };
    return (
      sequel && {
        label: labelOf(sequel),
        briefLabel: buttons.brief[sequel.kind],
        onClick: () => openSuggestedScenario(raftarium),
      }
    );
  }

  const main = mainAction();
  return (
    <div className="headline-actions scenario-buttons">
      {hasEnded ? (
        <button type="button" onClick={replay}>
          <RotateCcw size="1.1em" aria-hidden="true" /> {buttons.replay}
        </button>
      ) : (
        number > 0 && <span className="note">{buttons.stop(number, count)}</span>
      )}
      {/* One element serves every purpose, so it keeps the keyboard focus when the scenario ends. */}
      {main && <PrimaryButton {...main} />}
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
