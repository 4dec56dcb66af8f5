import { useEffect, type ReactNode } from 'react';
import {
  electablePhrases,
  entryVerdictPhrases,
  logHeadlinePhrases,
  possibilityPhrases,
} from '../../../../i18n/describe/log-answers.js';
import { entryRangesOf } from '../../../../teaching/log-questions/entry-ranges.js';
import {
  needsConfirmation,
  type LogInputProblem,
  type LogQuestion,
} from '../../../../teaching/log-questions/log-question.js';
import { userEnteredServerName } from '../../../../teaching/log-questions/term-logs.js';
import {
  LOG_ANSWER_NAMES,
  type LogAnswerName,
  type LogSheet,
} from '../../../../teaching/log-questions/log-sheet.js';
import { showsLogsOfClass } from '../../../store/modes/class-item.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';
import { AnswerSection } from './answer-section.js';
import { markOf } from './cell-marks.js';
import { BlankVoteTable, ElectableServersAnswer } from './elect-answer.js';
import { ExerciseButtons } from './exercise-buttons.js';
import { LogEditor } from './log-editor.js';
import { findInputProblem, withQuestion } from './log-input.js';
import { LogSlide } from './log-slide.js';
import { DiscardLogsButton, useLogEditorState } from './logs-draft.js';
import { CanLogsOccurAnswer } from './occur-answer.js';
import { continueFromLogs } from './open-witness.js';
import { SafeEntriesAnswer } from './safe-answer.js';
import type { QuestionWithPossibleLogs } from './show-how-button.js';
import { ConfirmLogsButton, UnreadTextQuestion } from './unread-text.js';
import { useLogAnswer, type AnsweredQuestion } from './use-log-answer.js';
import { useLogAnswerFormatter, useLogSheetWords } from './words.js';
import { settingsLostOnContinue, freePlayWorldOf } from './continued-setup.js';
import './log-question-sheet.css';

/** The sheet "Ask about any logs". */
export function LogQuestionSheet() {
  const sheet = useAppState(({ logSheet }) => logSheet);
  const hasLeftClass = useAppState(
    (state) => state.activeClass !== null && !showsLogsOfClass(state),
  );
  if (sheet?.slide !== undefined && !hasLeftClass)
    return <LogSlide sheet={sheet} text={sheet.slide} />;
  return sheet && <QuestionAndAnswers sheet={sheet} />;
}

function QuestionAndAnswers({ sheet }: { readonly sheet: LogSheet }) {
  const { question, hidden } = sheet;
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  const { raftarium } = useApp();
  const [input, setInput] = useLogEditorState(sheet);
  const problem = findInputProblem(input);
  const latest = useLogAnswer(question);
  const asks = problem === null && question.unread !== undefined;
  // An answer that lags behind may be for a question that was still open.
  const isOpen = (question.unread ?? latest?.question.unread) !== undefined;
  const answered = problem === null && !isOpen ? latest : null;
  const lacksLogs = (question.added ?? answered?.question.added) !== undefined;
  const possible: QuestionWithPossibleLogs | null =
    answered?.answer.possible === true && !lacksLogs
      ? { ...answered, answer: answered.answer }
      : null;
  const pending = problem === null ? words.working : words.correctFirst;
  const noAnswer =
    answered === null ? pending : answered.answer.possible ? words.added.withheld : words.withheld;
  const change = (next: LogQuestion): void => setInput(withQuestion(input, next));
  const withheld = <p>{noAnswer}</p>;
  const section = (name: LogAnswerName) => ({
    name,
    isHidden: hidden.includes(name),
    onReveal: () =>
      raftarium.showLogSheet({ question, hidden: hidden.filter((one) => one !== name) }),
  });
  return (
    <div
      className="log-sheet"
      style={{ '--servers': question.logs.length }}
      aria-busy={latest?.question !== question}
    >
      <SheetHeadline sheet={sheet} answered={answered} problem={problem}>
        {problem === null && needsConfirmation(question) && (
          <ConfirmLogsButton question={question} onChange={change} />
        )}
      </SheetHeadline>
      <LogEditor
        input={input}
        markCell={(cell) =>
          answered === null || (lacksLogs && answered.answer.possible)
            ? ''
            : markOf(cell, sheet, answered)
        }
        onChange={setInput}
      />
      {asks ? (
        <UnreadTextQuestion question={question} onChange={change} />
      ) : (
        <>
          <AnswerSection
            {...section('occur')}
            summary={
              answered ? say(...possibilityPhrases(answered.question, answered.answer)) : noAnswer
            }
          >
            {answered ? <CanLogsOccurAnswer {...answered} /> : withheld}
          </AnswerSection>
          <AnswerSection
            {...section('elect')}
            summary={
              possible ? say(...electablePhrases(possible.question, possible.answer)) : noAnswer
            }
            placeholder={<BlankVoteTable question={question} />}
          >
            {possible ? <ElectableServersAnswer {...possible} /> : withheld}
          </AnswerSection>
          <AnswerSection
            {...section('safe')}
            summary={possible ? say(...safetyPhrases(possible)) : noAnswer}
          >
            {possible ? <SafeEntriesAnswer {...possible} /> : withheld}
          </AnswerSection>
        </>
      )}
      {/*
       * Do not offer "Continue from here" while "Can these logs occur?" is unrevealed, because the button would give
       * away the answer.
       */}
      <SheetFooter sheet={sheet} possible={hidden.includes('occur') ? null : possible} />
    </div>
  );
}

const safetyPhrases = ({ question, answer }: QuestionWithPossibleLogs) =>
  entryRangesOf(answer.entries).map((range) => entryVerdictPhrases(question, answer, range)[0]);

function SheetHeadline({
  sheet,
  answered,
  problem,
  children,
}: {
  readonly sheet: LogSheet;
  readonly answered: AnsweredQuestion | null;
  readonly problem: LogInputProblem | null;
  readonly children: ReactNode;
}) {
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  const { announcer } = useApp();
  const phrases = answered === null ? [] : logHeadlinePhrases(answered.question, answered.answer);
  const verdict = problem === null ? say(...phrases.slice(0, 1)) : words.refused;
  const answerText =
    sheet.hidden.length > 0
      ? { title: words.task(sheet.question.logs.length), why: words.taskHint }
      : { title: verdict, why: say(...phrases.slice(1)) };
  const { title, why } = problem === null && sheet.question.unread ? words.unread : answerText;
  useEffect(() => announcer.announceNow(`${title} ${why}`.trim(), 'logs'), [announcer, title, why]);
  return (
    <header>
      {title !== '' && <h1 className="section-title">{withNonBreakingPhrases(title)}</h1>}
      <p className="muted">{withNonBreakingPhrases(why)}</p>
      {children}
    </header>
  );
}

function SheetFooter({
  sheet,
  possible,
}: {
  readonly sheet: LogSheet;
  readonly possible: QuestionWithPossibleLogs | null;
}) {
  const words = useLogSheetWords();
  const { raftarium } = useApp();
  const presenting = useAppState((state) => state.presenting);
  const { leader, crashed = [] } = sheet.question;
  const dropped = settingsLostOnContinue(freePlayWorldOf(raftarium)).map(
    (part) => words.setupParts[part],
  );
  return (
    <footer className="row">
      {!presenting && <ExerciseButtons />}
      <ToggleSwitch
        checked={sheet.hidden.length > 0}
        onChange={(hides) =>
          raftarium.showLogSheet({ ...sheet, hidden: hides ? LOG_ANSWER_NAMES : [] })
        }
      >
        {words.hideAnswers}
      </ToggleSwitch>
      <p className="note">
        {needsConfirmation(sheet.question) ? words.unread.notShared : words.shareHint}
      </p>
      <DiscardLogsButton sheet={sheet} />
      <button
        type="button"
        aria-disabled={possible === null}
        onClick={() =>
          possible && void continueFromLogs(raftarium, possible.question, possible.answer)
        }
      >
        {words.continueFromHere}
      </button>
      {possible && leader !== undefined && crashed.includes(leader) && (
        <p className="muted">
          {words.leaderCrashed(userEnteredServerName(sheet.question, leader))}
        </p>
      )}
      {possible && dropped.length > 0 && <p className="muted">{words.notKept(dropped)}</p>}
    </footer>
  );
}
