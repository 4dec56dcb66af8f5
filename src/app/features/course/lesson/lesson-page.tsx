import { Suspense, type ReactNode } from 'react';
import { partsHiddenByLesson } from '../../../store/modes/lesson-view.js';
import { lessonGoalOf } from '../../../store/state/app-state.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { PlaybackBar } from '../../controls/playback/playback-bar.js';
import { GoalCard, useRequestedGoal } from './goal-loader.js';
import { LessonCard } from './lesson-card.js';
import { answerByPress, leaveStepIfItWaits } from './lesson-runner.js';
import { QuestionLogsFigure } from './question-logs-figure.js';
import { figureMarksOf, pictureOfStep, showsRun } from './step-picture.js';
import { useActiveStep } from './use-active-step.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { logViewOf, mainViewOf } from '../../../store/modes/authored-picture.js';
import { lessonAidsOf } from '../../../diagrams/log/lesson-aids.js';

/** From this number of servers on, a phone has too little room for both diagrams at a readable size. */
const CROWDED_SERVERS = 5;

interface Props {
  readonly isCovered: boolean;
  /** The page's headline, which the reading column shows when it has something to add to the step. */
  readonly headline: ReactNode;
  /** The diagrams and the actions. */
  readonly children: ReactNode;
  /** The panel with its tabs, or false while it is hidden. */
  readonly panel: ReactNode;
}

/** The page of a lesson: a reading column, and the picture that its text is about. */
export function LessonPage({ isCovered, headline, children, panel }: Props): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const current = useActiveStep();
  const runDescription = useAppState((state) => state.runDescription);
  const hiddenParts = useAppState((state) => partsHiddenByLesson(state).join(' '));
  const nodes = useAppState((state) => state.moment.world.servers.length);
  const view = useAppState(mainViewOf);
  const hasDiskRow = useAppState((state) => lessonAidsOf(state).hasDiskRow);
  const logView = useAppState(logViewOf);
  const isExperimentOpen = useAppState((state) => state.isExperimentOpen);
  const goal = useAppState((state) => lessonGoalOf(state.tool));
  useRequestedGoal();
  const picture = goal && hiddenParts.includes('log') ? 'only-cluster' : pictureOfStep(current);
  const followsStep = current !== null && current.phase !== 'other-branch';
  const showsTools = !goal && (!followsStep || isExperimentOpen);
  const isCrowded = nodes >= CROWDED_SERVERS;
  const showsDiagrams =
    picture === 'diagrams' && view === 'cluster' && logView === 'logs' && panel === false;
  const neededDiagram = goal?.isStepwise === false ? 'logs' : current?.step.picture?.diagram;
  const soleDiagram = showsDiagrams && !showsTools ? neededDiagram : undefined;
  return (
    <main
      className="lesson-page"
      style={{ '--nodes': nodes }}
      inert={isCovered}
      data-step-picture={picture}
      data-crowded={isCrowded ? '' : undefined}
      data-sole-diagram={soleDiagram}
      data-disk-row={hasDiskRow || undefined}
      data-goal={goal && ''}
      data-view={view}
      data-log-view={logView}
      data-unexplained={hiddenParts}
      data-tools={showsTools}
      data-has-panel={panel !== false}
      data-can-hide-panel=""
    >
      {goal ? (
        <Suspense>
          <GoalCard attempt={goal} headline={headline} />
        </Suspense>
      ) : (
        <LessonCard headline={headline}>
          {followsStep && showsRun(picture) && !hiddenParts.includes('acts') && (
            <button
              type="button"
              className="plain experiment"
              aria-expanded={showsTools}
              onClick={() => raftarium.setExperimentOpen(!isExperimentOpen)}
            >
              {words.experiment}
            </button>
          )}
        </LessonCard>
      )}
      {picture === 'figure' && (
        // Screen readers get the figure within the step's text.
        <div className="step-figure" aria-hidden="true">
          <QuestionLogsFigure
            rows={current?.step.figure ?? []}
            marks={current && runDescription ? figureMarksOf(current, runDescription) : []}
            onPress={(pressed) => answerByPress(raftarium, pressed)}
          />
        </div>
      )}
      {children}
      {panel}
      {showsTools && (
        <PlaybackBar
          onBeforeAdvance={followsStep ? () => leaveStepIfItWaits(raftarium) : undefined}
        />
      )}
    </main>
  );
}
