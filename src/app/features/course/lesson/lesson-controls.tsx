import { ArrowLeft, ArrowRight, Pause, Play, RotateCcw } from 'lucide-react';
import { Suspense } from 'react';
import { isOnDetour } from '../../../store/modes/detour.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useTogglePlayback } from '../../controls/playback/use-toggle-playback.js';
import { ignoreDoubleClick } from './ignore-double-click.js';
import { resumeLesson } from './resume-lesson.js';
import { shortPathIndexOf } from '../progress/short-path-progress.js';
import { countLessonSteps } from '../progress/step-lookup.js';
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
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';

/** The bottom of the reading column: Back, Replay, Pause, and the one button that leads forward. */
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
      <div className="lesson-controls">
        <button
          type="button"
          onClick={() =>
            isDetour ? raftarium.endDetour() : resumeLesson(raftarium, runDescription)
          }
        >
          {words.resume}
        </button>
      </div>
    );
  const { progress, lesson } = current;
  const isFirstStep = progress.step === 0 && shortPathIndexOf(runDescription) <= 0;
  return (
    <div className="lesson-controls">
      <button
        key="back"
        type="button"
        className="step-playback"
        disabled={isFirstStep || !canGoToPreviousStep(current)}
        onClick={() => void openAdjacentStep(raftarium, runDescription, progress.step, -1)}
      >
        <ArrowLeft size="1.3em" aria-hidden="true" /> {words.back}
      </button>
      {!lesson.test && <MotionButtons current={current} />}
      <ForwardButton current={current} runDescription={runDescription} />
    </div>
  );
}

/** Replay and Pause. They are disabled while the step has nothing to play, so they never reveal an answer. */
function MotionButtons({ current: { phase, hasPlayedOn } }: Pick<StepProps, 'current'>): Markup {
  const { replay } = useLessonWords();
  const { play, pause } = useWords().playback;
  const { raftarium } = useApp();
  const playing = useAppState((state) => state.playing);
  const toggle = useTogglePlayback();
  const canResume = phase === 'running' && !playing;
  const Icon = canResume ? Play : Pause;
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
      <button
        type="button"
        className="step-playback pause"
        disabled={!playing && !canResume}
        onClick={toggle}
      >
        <Icon size="1.3em" aria-hidden="true" /> {canResume ? play : pause}
      </button>
    </>
  );
}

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
  return (
    <button
      type="button"
      className={isComplete && step.bet !== true ? 'forward primary' : 'forward'}
      aria-disabled={!isComplete && phase !== 'running' && !keepsAnswer}
      onClick={ignoreDoubleClick(() => goToNextStep(raftarium, runDescription))}
    >
      {phase === 'running' && !isOutcomeShown ? words.skip : words.next}{' '}
      <ArrowRight size="1em" aria-hidden="true" />
    </button>
  );
}

/** Your turn takes the place of Next step, and Next lesson skips it. */
function LessonEndButtons({ runDescription }: Pick<StepProps, 'runDescription'>): Markup {
  const { raftarium } = useApp();
  const { yourTurn } = useLessonWords();
  const goal = useAppState(goalOfferedBy);
  return (
    <>
      <Suspense>
        <NextLessonButton runDescription={runDescription} isPrimary={goal === undefined} />
      </Suspense>
      {goal !== undefined && (
        <button
          type="button"
          className="your-turn primary"
          onClick={ignoreDoubleClick(() => void openGoalWhenLoaded(raftarium, goal))}
        >
          {yourTurn}
        </button>
      )}
    </>
  );
}
