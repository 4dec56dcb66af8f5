import { ArrowLeft, ArrowRight, Pause, Play, RotateCcw } from 'lucide-react';
import { Suspense } from 'react';
import { isOnDetour } from '../../../store/modes/detour.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useTogglePlayback } from '../../controls/playback/use-toggle-playback.js';
import { ignoreDoubleClick } from './ignore-double-click.js';
import { resumeLesson } from './resume-lesson.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import { continuesIntroduction } from '../progress/syllabus.js';
import { openGoalWhenLoaded } from './goal-loader.js';
import { goalOfferedBy } from './offered-goal.js';
import { NextLessonButton } from './next-lesson-button.js';
import {
  answerLessonQuestion,
  canGoToPreviousStep,
  earlierTestAnswer,
  goToNextStep,
  replayLessonStep,
  performLessonAction,
  openAdjacentStep,
  type ActiveLessonStep,
} from './lesson-runner.js';
import type { StepProps } from './use-active-step.js';
import { useLessonFocus } from './use-lesson-focus.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';

/** The buttons after a step's text: the one that leads forward, and then Back, Replay and Pause. */
export function LessonControls({
  current,
  runDescription,
}: {
  readonly current: ActiveLessonStep | null;
  readonly runDescription: RunDescription;
}): Markup {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const isDetour = useAppState(isOnDetour);
  if (current === null || current.phase === 'other-branch')
    return (
      <div className="lesson-controls step-controls">
        <div className="forward-buttons">
          <button
            type="button"
            onClick={() =>
              isDetour ? raftarium.endDetour() : resumeLesson(raftarium, runDescription)
            }
          >
            {words.resume}
          </button>
        </div>
      </div>
    );
  const { progress, lesson } = current;
  return (
    <div className="lesson-controls step-controls">
      {/* An exercise gets a new button, so that the focus does not stay on the way past it. */}
      <div key={current.step.bet === true ? progress.step : 'forward'} className="forward-buttons">
        <ForwardButton current={current} runDescription={runDescription} />
      </div>
      <div className={lesson.test ? 'quiet-buttons' : 'quiet-buttons with-motion'}>
        <button
          type="button"
          className="step-playback"
          disabled={progress.step === 0 || !canGoToPreviousStep(current)}
          onClick={() => void openAdjacentStep(raftarium, runDescription, progress.step, -1)}
        >
          <ArrowLeft size="1.3em" aria-hidden="true" /> {words.back}
        </button>
        {!lesson.test && <MotionButtons current={current} />}
      </div>
    </div>
  );
}

/** Replay and Pause. Neither can be used while the step has nothing to play, so they never reveal an answer. */
function MotionButtons({ current: { phase, hasPlayedOn } }: Pick<StepProps, 'current'>): Markup {
  const { replay } = useLessonWords();
  const { play, pause } = useWords().playback;
  const { raftarium } = useApp();
  const playing = useAppState((state) => state.playing);
  const toggle = useTogglePlayback();
  const canResume = phase === 'running' && !playing;
  const Icon = canResume ? Play : Pause;
  // Pause can disappear while it has the focus.
  useLessonFocus();
  return (
    <>
      <button
        type="button"
        className="step-playback"
        disabled={!hasPlayedOn || phase === 'awaiting-action'}
        onClick={() => replayLessonStep(raftarium)}
      >
        <RotateCcw size="1.3em" aria-hidden="true" /> {replay}
      </button>
      {(playing || canResume) && (
        <button type="button" className="step-playback pause" onClick={toggle}>
          <Icon size="1.3em" aria-hidden="true" /> {canResume ? play : pause}
        </button>
      )}
    </>
  );
}

/** The step's action, or the way to the next step. While a question is open, its answers take this place. */
function ForwardButton({
  current: { step, progress, lesson, phase, isOutcomeShown },
  runDescription,
}: StepProps): Markup {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const localize = useLocalizer();
  if (phase === 'awaiting-action' && step.do !== undefined)
    return (
      <button
        type="button"
        className="primary"
        data-acts
        onClick={ignoreDoubleClick(() => performLessonAction(raftarium))}
      >
        {localize(step.do)}
      </button>
    );
  if (phase === 'awaiting-answer' && step.points !== undefined)
    return (
      <button
        key="compare"
        type="button"
        onClick={ignoreDoubleClick(() => answerLessonQuestion(raftarium, 0))}
      >
        {words.compare}
      </button>
    );
  const isComplete = phase === 'complete';
  if (isComplete && progress.step === countLessonSteps(lesson) - 1)
    return <LessonEndButtons runDescription={runDescription} />;
  const keepsAnswer = earlierTestAnswer({ lesson, progress, phase }, runDescription) !== undefined;
  if (!isComplete && phase !== 'running' && !keepsAnswer) return null;
  const nextLabel = localize(step.nextLabel ?? '') || words.next;
  return (
    <button
      type="button"
      className={isComplete && step.bet !== true ? 'forward primary' : 'forward'}
      onClick={ignoreDoubleClick(() => goToNextStep(raftarium, runDescription))}
    >
      {phase === 'running' && !isOutcomeShown ? words.skip : nextLabel}{' '}
      <ArrowRight size="1em" aria-hidden="true" />
    </button>
  );
}

/** Your turn takes the place of Next step, and Next lesson skips it. After the introduction, they change places. */
function LessonEndButtons({ runDescription }: Pick<StepProps, 'runDescription'>): Markup {
  const { raftarium } = useApp();
  const { yourTurn } = useLessonWords();
  const goal = useAppState(goalOfferedBy);
  const isGoalNext = goal !== undefined && !continuesIntroduction(runDescription);
  const goalButton = goal !== undefined && (
    <button
      type="button"
      className={isGoalNext ? 'your-turn primary' : 'your-turn'}
      onClick={ignoreDoubleClick(() => void openGoalWhenLoaded(raftarium, goal))}
    >
      {yourTurn}
    </button>
  );
  return (
    <>
      {!isGoalNext && goalButton}
      <Suspense>
        <NextLessonButton runDescription={runDescription} isPrimary={!isGoalNext} />
      </Suspense>
      {isGoalNext && goalButton}
    </>
  );
}
