import { Suspense } from 'react';
import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import type { StoryFilter } from '../../../teaching/story/story-filter.js';
import { ManualModePanel } from '../../features/controls/faults/lazy.js';
import { StoryList } from '../../features/panels/story/story-list.js';
import { MembershipPanel } from '../../features/controls/members/lazy.js';
import { PredictionPanel } from '../../features/controls/predict/lazy.js';
import { RunDescriptionCard } from '../../features/course/scenarios/lazy.js';
import { TraceReportPanel } from '../../features/real-systems/recordings/lazy.js';
import { activePanelToolName, type AppState } from '../../store/state/app-state.js';
import { useActivePanelToolName, useAppState, useIsRecorded } from '../../ui/app-context.js';

/** True if the Story asks the user to choose or to do something. */
export function storyNeedsUserInput(state: AppState): boolean {
  const { runDescription } = state;
  if (activePanelToolName(state) !== null) return true;
  return runDescription !== null && hasChallengeGoal(runDescription);
}

interface Props {
  readonly filter: StoryFilter;
  /** True if the user has chosen the filter, and so wants to see the rows. */
  readonly isFilterPicked: boolean;
  /** False while nobody can see the rows, so that they do not slow down playback. */
  readonly hasRows: boolean;
}

/** Shows the active tool, or else the run's description above its stops or events. */
export function StoryTab({ filter, isFilterPicked, hasRows }: Props) {
  const hasChoices = useAppState(storyNeedsUserInput);
  const isAmongStops = useAppState(({ lastStop }) => lastStop?.place === 'between');
  const showsVerdict = useIsRecorded() && !isAmongStops;
  const tool = useActivePanelToolName();
  if (tool === 'members') return <MembershipPanel />;
  if (tool === 'predict') return <PredictionPanel />;
  if (tool === 'by-hand') return <ManualModePanel />;
  return (
    <>
      <StoryCard />
      <Suspense>
        {hasRows && (
          <StoryList filter={filter} follows={isFilterPicked || !(hasChoices || showsVerdict)} />
        )}
      </Suspense>
    </>
  );
}

function StoryCard() {
  const runDescription = useAppState((state) => state.runDescription);
  const isRecorded = useIsRecorded();
  if (runDescription === null) return null;
  if (isRecorded) return <TraceReportPanel />;
  return runDescription.lesson === undefined && <RunDescriptionCard />;
}
