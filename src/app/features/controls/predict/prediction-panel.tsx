import { Check, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import {
  OUTCOMES_BY_DECISION,
  type DecisionOutcome,
  type PredictionQuestion,
} from '../../../../teaching/explain/predictions/prediction-question.js';
import { refutePrediction } from '../../../../teaching/explain/predictions/prediction-refutation.js';
import { suggestSituation } from '../../../../teaching/explain/predictions/question-selection.js';
import { isRightAnswer } from '../../../../teaching/explain/predictions/right-answers.js';
import type { PredictWords } from '../../../../i18n/en/predict.js';
import { PAPER_SECTION_BY_RULE } from '../../../../core/raft/facts.js';
import { predictionStateOf, type PredictionQuestionState } from '../../../store/state/app-state.js';
import { formatFactHeadline } from '../../../ui/fact-headline.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useApp, useWords, useAppState } from '../../../ui/app-context.js';
import { decidingValuesOf } from '../../../../teaching/explain/predictions/deciding-values.js';
import { predictionAtPlayhead } from '../../../store/state/prediction-at-playhead.js';
import { masteredInRun, submitPrediction } from './prediction-mode.js';
import { usePredictWords } from './words.js';
import './predict.css';

/** The question before the next decision, the last result, and the score. */
export function PredictionPanel() {
  const words = usePredictWords();
  const { raftarium } = useApp();
  const pending = useAppState(predictionAtPlayhead);
  const section = useRef<HTMLElement>(null);
  const text = useAnnouncedRef<HTMLDivElement>();
  const question = pending?.answer === null ? pending.question : null;
  useEffect(() => {
    if (question === null) return;
    const { exchange, node: id } = question;
    raftarium.select(
      exchange === null ? { kind: 'node', id } : { kind: 'message', exchange, hasEnded: false },
    );
    // Focus the question that paused the run, unless the user has focused another control.
    if (document.activeElement?.matches('body, main, .panel') === true) section.current?.focus();
  }, [question, raftarium]);
  return (
    <section className="predict-panel" aria-label={words.title} ref={section} tabIndex={-1}>
      <div ref={text}>
        {pending?.answer === null && (
          <>
            {/* This copy of the question is for screen readers. The headline displays it. */}
            <p className="in-words">
              {words.ask(pending.question)}{' '}
              {words.decidingValues(decidingValuesOf(pending.question, pending.moment.world))}
            </p>
            <OutcomeButtons question={pending.question} />
          </>
        )}
        {pending === null && <WaitingNote />}
        {pending?.answer != null && (
          <>
            <p className="answered-question muted">{words.ask(pending.question)}</p>
            <PredictionResult pending={pending} />
          </>
        )}
      </div>
      <PredictionFooter pending={pending} />
    </section>
  );
}

/** Says what the user can do to get the next question. */
function WaitingNote() {
  const words = usePredictWords();
  const { raftarium } = useApp();
  const situation = useAppState(({ tool, moment }) => {
    const prediction = predictionStateOf(tool);
    // Every suggestion takes one server away, and needs the others to form a majority.
    if (prediction === undefined || moment.world.servers.length < 3) return null;
    return suggestSituation(masteredInRun(prediction, raftarium));
  });
  return (
    <p className="note">
      {situation === null ? words.waits : words.suggest(words.situations[situation])}
    </p>
  );
}

/** The possible outcomes, each with its number as a shortcut. */
function OutcomeButtons({ question: { decision } }: { readonly question: PredictionQuestion }) {
  const { raftarium } = useApp();
  const words = useOutcomeWords(decision);
  return (
    <ol className="tiles">
      {OUTCOMES_BY_DECISION[decision].map((outcome, i) => (
        <li key={outcome}>
          <button
            className="text-button"
            type="button"
            onClick={() => submitPrediction(raftarium, outcome)}
          >
            <i className="muted" aria-hidden="true">
              {i + 1}
            </i>{' '}
            <span>{words[outcome]}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Focuses a button without scrolling, which would hide the result above it. */
const focusInPlace = (button: HTMLButtonElement | null): void =>
  button?.focus({ preventScroll: true });

function PredictionFooter({ pending }: { readonly pending: PredictionQuestionState | null }) {
  const words = usePredictWords();
  const { raftarium } = useApp();
  const score = useAppState((state) => predictionStateOf(state.tool));
  const playing = useAppState((state) => state.playing);
  return (
    <footer className="line">
      {pending?.answer === null && (
        <button type="button" onClick={() => submitPrediction(raftarium, 'shown')}>
          {words.show}
        </button>
      )}
      {pending?.answer !== null && !playing && (
        <button
          type="button"
          className="primary"
          ref={pending === null ? undefined : focusInPlace}
          onClick={() => raftarium.play()}
        >
          {words.goOn}
        </button>
      )}
      {score !== undefined && score.answerCount > 0 && (
        <span className="score muted">{words.score(score.correctCount, score.answerCount)}</span>
      )}
    </footer>
  );
}

function useOutcomeWords(
  decision: PredictionQuestion['decision'],
): Readonly<Partial<Record<DecisionOutcome, string>>> {
  return usePredictWords().outcomes[decision];
}

/** The actual outcome, the user's prediction, and the reason. */
function PredictionResult({ pending }: { readonly pending: PredictionQuestionState }) {
  const { question, moment } = pending;
  const words = usePredictWords();
  const outcomes = useOutcomeWords(question.decision);
  const { facts, sections, bugNames } = useWords();
  const { node, outcome, byPaper, fact } = question;
  const bug = moment.world.oddities.mistakes[node];
  const { title, why } = formatFactHeadline(facts, fact, moment);
  const isBuggy = byPaper !== outcome && bug !== undefined;
  const because = isBuggy ? undefined : words.because[outcome];
  return (
    <>
      <ul>
        <DifferentPrediction pending={pending} />
        <li className="with-icon">
          <Check size={16} strokeWidth={3} role="img" aria-label={words.happens} />
          {outcomes[outcome]}
        </li>
      </ul>
      <p>
        <b>{verdictText(pending, words)}</b> {because ?? title}
      </p>
      {isBuggy && (
        <p>{words.correctRaft(byPaper === null ? undefined : outcomes[byPaper], bugNames[bug])}</p>
      )}
      {because === undefined && !isBuggy && why !== undefined && (
        <p className="note">
          {why}{' '}
          {'rule' in fact && (
            <span className="cite">{sections(PAPER_SECTION_BY_RULE[fact.rule])}</span>
          )}
        </p>
      )}
    </>
  );
}

/**
 * Shows a prediction that differs from the outcome. It gets a check mark if it is right too. Otherwise it is struck
 * out, with the reason.
 */
function DifferentPrediction({
  pending: { question, answer, moment },
}: {
  readonly pending: PredictionQuestionState;
}) {
  const words = usePredictWords();
  const outcomes = useOutcomeWords(question.decision);
  const { outcome, byPaper } = question;
  if (answer === null || answer === 'shown' || answer === outcome) return null;
  if (isRightAnswer(question, moment.world, answer)) {
    return (
      <li className="with-icon">
        <Check size={16} strokeWidth={1.5} role="img" aria-label={words.yours} />
        <span>
          {outcomes[answer]} {byPaper === outcome && <em>{words.alsoHolds}</em>}
        </span>
      </li>
    );
  }
  const refutation = byPaper === outcome ? refutePrediction(question, moment.world, answer) : null;
  return (
    <li className="with-icon">
      <X size={16} strokeWidth={3} role="img" aria-label={words.yours} />
      <span>
        <s>{outcomes[answer]}</s>{' '}
        {refutation !== null && <em>{words.whyWrong(question, refutation)}</em>}
      </span>
    </li>
  );
}

function verdictText(
  { question, answer, moment }: PredictionQuestionState,
  words: PredictWords,
): string {
  if (answer === null || answer === 'shown') return words.shown;
  if (!isRightAnswer(question, moment.world, answer)) return words.wrong;
  const { outcome, byPaper } = question;
  return answer === outcome || byPaper === outcome ? words.right : words.trueOfCorrectRaft;
}
