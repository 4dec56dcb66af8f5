import { ArrowRight, RotateCcw } from 'lucide-react';
import { useMemo } from 'react';
import { isBuiltInChallenge } from '../../../teaching/scenarios/scenario-names.js';
import type { AppState } from '../../store/app-state.js';
import type { Raftarium } from '../../store/store.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import type { NonChallengeScenarioName } from './gallery-search.js';
import { openRelatedScenario } from './open-related-scenario.js';
import { openScenario } from './open-scenario.js';
import {
  scenarioStopAndEndTimes,
  watchNextSuggestionFor,
  type WatchNextSuggestion,
} from './scenario-stops-and-sequels.js';
import { useScenarioWords } from './words.js';

/** The scenario that is following its script; null once the user has acted, or is using a tool. */
function undisturbedScenario({
  subject,
  liveSource,
  tool,
  branch,
}: AppState): NonChallengeScenarioName | null {
  const name = subject?.name ?? null;
  if (isBuiltInChallenge(name) || liveSource !== null || tool !== null) return null;
  return branch.actions.length === 0 ? name : null;
}

/** The next step in a scenario: its start, its next stop, or what to watch after its end. */
export function ScenarioButtons() {
  const name = useAppState(undisturbedScenario);
  return name === null ? null : <ButtonsOfScenario name={name} />;
}

function ButtonsOfScenario({ name }: { readonly name: NonChallengeScenarioName }) {
  const { raftarium } = useApp();
  const { buttons, descriptions } = useScenarioWords();
  const { stops, end } = useMemo(() => scenarioStopAndEndTimes(name), [name]);
  const passed = useAppState(({ moment }) => stops.filter((at) => at <= moment.world.time).length);
  const hasEnded = useAppState(({ moment }) => moment.world.time >= end);
  const isAtStart = useAppState(
    ({ moment, describedMoment, playing }) => moment === describedMoment && !playing,
  );
  const isInLecture = useAppState(({ presenting, lecture }) => presenting && lecture !== null);
  const nextStop = stops[passed];

  function suggestion(): readonly [label: string, act: () => void, briefLabel?: string] | null {
    if (nextStop !== undefined) return [buttons.nextStop, () => goToStop(raftarium, nextStop)];
    if (isAtStart) return [buttons.watch, () => raftarium.play()];
    if (!hasEnded) return passed > 0 ? [buttons.playOn, () => raftarium.play()] : null;
    const sequel = watchNextSuggestionFor(name);
    // A lecture has its own order.
    if (sequel === null || (sequel.kind === 'next' && isInLecture)) return null;
    const label =
      sequel.kind === 'next' ? buttons.next(descriptions[sequel.name].title) : buttons[sequel.kind];
    return [label, () => openSequel(raftarium, sequel), buttons.brief[sequel.kind]];
  }

  const [label, act, briefLabel = label] = suggestion() ?? [];
  const offersReplay = hasEnded && !isAtStart;
  if (label === undefined && !offersReplay) return null;
  return (
    <div className="headline-actions scenario-buttons">
      {passed > 0 && !hasEnded && (
        <span className="note">{buttons.stop(passed, stops.length)}</span>
      )}
      {offersReplay && (
        <button type="button" onClick={() => openScenario(raftarium, name, false)}>
          <RotateCcw size="1.1em" aria-hidden="true" /> {buttons.replay}
        </button>
      )}
      {label !== undefined && (
        <button type="button" className="primary" aria-label={label} onClick={act}>
          <span data-brief={briefLabel}>
            <span>{label}</span>
          </span>{' '}
          <ArrowRight size="1.1em" aria-hidden="true" />
        </button>
      )}
    </div>
  );
}

/** A scenario pauses at its stops by itself. If it is playing already, this skips the rest of the way. */
function goToStop(raftarium: Raftarium, time: number): void {
  if (raftarium.store.getState().playing) raftarium.seekBy(time - raftarium.playhead().time);
  else raftarium.play();
}

function openSequel(raftarium: Raftarium, sequel: WatchNextSuggestion): void {
  if (sequel.kind === 'comparison') return raftarium.setComparison(sequel.name);
  openRelatedScenario(raftarium, sequel.name, false);
  if (sequel.kind === 'next') return;
  // Both endings are the same up to (c).
  const { c = 0 } = raftarium.store.getState().subject?.marks ?? {};
  raftarium.advanceTowards(c);
  raftarium.play();
}
