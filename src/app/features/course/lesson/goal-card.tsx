import { ArrowLeft, Check, Eye, Lightbulb, RotateCcw } from 'lucide-react';
import { Suspense, useState, type ReactNode } from 'react';
import { lessonGoalWords } from '../../../../i18n/catalogs/lesson-goals.js';
import { scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import { commandInSentence } from '../../../../i18n/short-command-formats.js';
import { listTurnNews } from '../../../../teaching/episodes/goal-turn-news.js';
import { endOfTurn, nextWriteOf, type GoalTurn } from '../../../../teaching/scenarios/goal-turn.js';
import { LESSON_GOALS, type GoalMove } from '../../../../teaching/scenarios/lesson-goals.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { headlineKindOf } from '../../../diagrams/headline/headline-source.js';
import type { GoalAttempt } from '../../../store/state/app-state.js';
import { useApp, useAppState, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { followNewText } from './follow-new-text.js';
import { GoalMoves } from './goal-moves.js';
import {
  continueSolution,
  explainDisabledMove,
  goBackInGoal,
  nextSolutionMove,
  nextWriteLabel,
  openGoal,
} from './goal-runner.js';
import { ignoreDoubleClick } from './ignore-double-click.js';
import { LessonProse } from './lesson-prose.js';
import { LessonSummary } from './lesson-step.js';
import { NextLessonButton } from './next-lesson-button.js';
import { loadLessonProgress } from '../progress/load-progress.js';
import { useLessonFocus } from './use-lesson-focus.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './goal-card.css';

interface Props {
  readonly attempt: GoalAttempt;
  /** The page's headline, which is shown only if it reports a problem. */
  readonly headline: ReactNode;
}

/** On a small phone, the goal fills the text's box, so a reason or a hint below it would be out of view. */
function scrollIntoView(element: Element | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** Like `useState`, but the value returns to null when the attempt changes. */
function useStateUntilNextMove<Value>(
  attempt: GoalAttempt,
): readonly [Value | null, (value: Value | null) => void] {
  const [state, setState] = useState<{ attempt: GoalAttempt; value: Value | null }>();
  return [state?.attempt === attempt ? state.value : null, (value) => setState({ attempt, value })];
}

/** The reading column while a lesson's goal is open: the goal, the last turn, and the moves. */
export function GoalCard({ attempt, headline }: Props): Markup {
  const { name, turn, solutionMoves } = attempt;
  const words = useLocalizedCatalog(lessonGoalWords);
  const { yourTurn } = useLessonWords();
  const { card, challengeDescriptions } = useLocalizedCatalog(scenarioWords);
  const runDescription = useAppState((state) => state.runDescription);
  const hasHeadline = useAppState((state) => headlineKindOf(state) !== 'lesson');
  const isTurnOver = useAppState(
    ({ moment }) => turn !== null && moment.world.events >= endOfTurn(turn).world.events,
  );
  const [showsHint, setShowsHint] = useStateUntilNextMove<boolean>(attempt);
  const [disabledMove, setDisabledMove] = useStateUntilNextMove<GoalMove>(attempt);
  const reason = useAppState(
    (state) => disabledMove && explainDisabledMove(attempt, disabledMove, state),
  );
  const text = useAnnouncedRef<HTMLDivElement>();
  useLessonFocus();
  if (runDescription === null) return null;
  const { goal, hint } = { ...challengeDescriptions[name], ...words.goals[name] };
  const { isStepwise, solution } = LESSON_GOALS[name];
  const hasEnded = isTurnOver && turn?.outcome != null;
  const endsLesson =
    hasEnded && turn.outcome?.why === 'solved' && loadLessonProgress(runDescription).done;
  return (
    <section className="lesson-card goal-card" aria-label={yourTurn} tabIndex={-1}>
      <div
        className="lesson-text scrolling"
        ref={showsHint || reason !== null ? undefined : followNewText}
      >
        <div className="stack" ref={text}>
          <h1>
            {solutionMoves === null ? yourTurn : words.solutionStep(solutionMoves, solution.length)}
          </h1>
          <p className="goal">
            <LessonProse text={goal} />
          </p>
          {reason !== null && (
            <p key={reason} className="goal-obstacle" ref={scrollIntoView}>
              <LessonProse text={reason} />
            </p>
          )}
          {showsHint && (
            <p className="goal-hint" ref={scrollIntoView}>
              <b>{card.hint}</b> <LessonProse text={hint} />
            </p>
          )}
          {turn === null ? (
            <p className="goal-waits muted">{isStepwise ? words.waitsForPlayOn : words.waits}</p>
          ) : (
            // The key makes a turn count as new text even if it reads like the one before.
            <TurnReport
              key={turn.moments[0].world.events}
              attempt={attempt}
              turn={turn}
              isOver={isTurnOver}
            />
          )}
          {hasHeadline && headline}
        </div>
        {endsLesson && <LessonSummary runDescription={runDescription} canSubmit />}
      </div>
      {!hasEnded && solutionMoves === null && (
        <GoalMoves attempt={attempt} onExplain={setDisabledMove} />
      )}
      <GoalControls attempt={attempt} hasEnded={hasEnded} runDescription={runDescription}>
        <button
          type="button"
          className="step-playback"
          aria-expanded={showsHint === true}
          onClick={() => {
            setDisabledMove(null);
            setShowsHint(!showsHint);
          }}
        >
          <Lightbulb size="1.3em" aria-hidden="true" /> {card.hint}
        </button>
      </GoalControls>
    </section>
  );
}

/** The last move, and then what came of it. */
function TurnReport({
  attempt,
  turn,
  isOver,
}: Pick<Props, 'attempt'> & { readonly turn: GoalTurn; readonly isOver: boolean }): Markup {
  const words = useLocalizedCatalog(lessonGoalWords);
  const { did, fullStop } = useLessonWords();
  const { gap } = useWords().facts.grammar;
  const { move, moments, outcome } = turn;
  const action =
    move.kind === 'playOn'
      ? words.playsOn
      : did(words.move(move, commandInSentence(nextWriteOf(moments[0])))) + fullStop;
  const news = listTurnNews(turn);
  if (!isOver || outcome === null) {
    // Separate paragraphs are announced separately, so the action is not read twice.
    return (
      <div className="seen goal-turn">
        <p>
          <LessonProse text={action} />
        </p>
        {gap}
        {isOver && (
          <p>
            <LessonProse text={news.map(words.news).join(gap)} />
          </p>
        )}
      </div>
    );
  }
  const isSolved = outcome.why === 'solved';
  const success = attempt.solutionMoves === null ? words.solved : words.shown;
  const deletions = news.filter(({ kind }) => kind === 'deleted').map(words.news);
  return (
    <p className={isSolved ? 'seen goal-reached' : 'seen goal-missed'}>
      <b>
        {isSolved && <Check size="1em" strokeWidth={3} aria-hidden="true" />}
        {isSolved ? success : words.failed}
      </b>{' '}
      <LessonProse
        text={
          isSolved
            ? [...deletions, words.goals[attempt.name].rule].join(gap)
            : words.failure(outcome)
        }
      />
    </p>
  );
}

interface ControlsProps extends Pick<Props, 'attempt'> {
  readonly hasEnded: boolean;
  readonly runDescription: RunDescription;
  /** The button for the hint. */
  readonly children: ReactNode;
}

function GoalControls({ attempt, hasEnded, runDescription, children }: ControlsProps): Markup {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(lessonGoalWords);
  const { back } = useLessonWords();
  const write = useAppState((state) => nextWriteLabel(attempt, state));
  const { name, turn } = attempt;
  const isSolved = hasEnded && turn?.outcome?.why === 'solved';
  const hasFailed = hasEnded && !isSolved;
  const solutionMove = nextSolutionMove(attempt);
  const tryAgain = () => openGoal(raftarium, name);
  return (
    <>
      {solutionMove !== undefined && (
        <div className="lesson-controls goal-next">
          <button type="button" className="primary" onClick={() => continueSolution(raftarium)}>
            {words.move(solutionMove, write)}
          </button>
        </div>
      )}
      {hasFailed && (
        <div className="lesson-controls goal-next">
          <button type="button" className="primary" onClick={ignoreDoubleClick(tryAgain)}>
            {words.again}
          </button>
        </div>
      )}
      <div className="lesson-controls">
        <button
          type="button"
          className="step-playback"
          onClick={() => goBackInGoal(raftarium, attempt)}
        >
          <ArrowLeft size="1.3em" aria-hidden="true" /> {back}
        </button>
        <button type="button" className="step-playback" disabled={turn === null} onClick={tryAgain}>
          <RotateCcw size="1.3em" aria-hidden="true" /> {words.reset}
        </button>
        {children}
        <button
          type="button"
          className="step-playback"
          onClick={() => openGoal(raftarium, name, true)}
        >
          <Eye size="1.3em" aria-hidden="true" /> {words.solution}
        </button>
        <Suspense>
          <NextLessonButton runDescription={runDescription} isPrimary={isSolved} />
        </Suspense>
      </div>
    </>
  );
}
