import { sum } from 'd3';
import { electablePhrases } from '../../../../i18n/describe/log-answers.js';
import { answerOnSlide, type LogSheet } from '../../../../teaching/log-questions/log-sheet.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { presentedClass } from '../../../store/modes/class-item.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { textWidth } from '../../../ui/text-width.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useDeepEqualValue } from '../../../ui/use-deep-equal-slice.js';
import { markOf } from './cell-marks.js';
import { ElectableServersAnswer } from './elect-answer.js';
import { LogRows } from './log-rows.js';
import { CanLogsOccurAnswer } from './occur-answer.js';
import { continueFromLogs } from './open-witness.js';
import { SafeEntriesAnswer } from './safe-answer.js';
import type { QuestionWithPossibleLogs } from './show-how-button.js';
import { useLogAnswer } from './use-log-answer.js';
import { useLogAnswerFormatter, useLogSheetWords } from './words.js';
import './log-slide.css';

const MAX_PROJECTED_REASONS = 3;
/** The width of a projected line in em, and the number of lines for which the logs always leave room. */
const USUAL_TEXT = { width: 50, lines: 3 } as const;

const isLongText = (text: string): boolean =>
  sum(text.split('\n'), (line) => Math.ceil(textWidth(`${line} `, 1) / USUAL_TEXT.width)) >
  USUAL_TEXT.lines;

/** Typed logs as an item of a class: first the logs alone, and then one answer on each page. */
export function LogSlide({
  sheet,
  text,
}: {
  readonly sheet: LogSheet;
  readonly text: NonNullable<LogSheet['slide']>;
}): Markup {
  const words = useLogSheetWords();
  const say = useLogAnswerFormatter();
  const presenting = useAppState((state) => state.presenting);
  const question = useDeepEqualValue(sheet.question);
  const latest = useLogAnswer(question);
  const answered = latest?.question === question ? latest : null;
  const possible =
    answered?.answer.possible === true ? { question, answer: answered.answer } : null;
  const isImpossible = answered !== null && possible === null;
  const revealed = answerOnSlide(sheet);
  const name = revealed !== null && isImpossible ? 'occur' : revealed;
  const answer = useAnnouncedRef<HTMLElement>(name === 'occur' || name === 'safe');
  const summary =
    name === 'elect' && possible ? say(...electablePhrases(question, possible.answer)) : '';
  return (
    <div
      className="log-slide"
      style={{ '--servers': question.logs.length }}
      data-impossible={isImpossible || undefined}
      data-long-text={(name === null && isLongText(text.why)) || undefined}
      aria-busy={answered === null}
    >
      <header className="headline-bar" key={`${text.title} ${name}`} ref={scrollToTop}>
        <HeadlineText
          {...(name === null ? text : { title: words.questions[name], why: summary })}
          isAnnounced
        />
      </header>
      <LogRows
        question={question}
        hasRoomToGrow={false}
        markCell={(cell) => (answered === null ? '' : markOf(cell, sheet, answered))}
      />
      {name !== null && (
        <section className="log-answer" data-answer="shown" ref={answer}>
          {name === 'occur' && answered && <CanLogsOccurAnswer {...answered} />}
          {name === 'elect' && possible && <ElectableServersAnswer {...possible} />}
          {name === 'safe' && possible && (
            <SafeEntriesAnswer
              {...possible}
              maxReasons={presenting ? MAX_PROJECTED_REASONS : Infinity}
            />
          )}
        </section>
      )}
      {/* On the first page, "Continue from here" would give away that the logs can occur. */}
      <SlideButtons sheet={sheet} possible={name === null ? null : possible} />
    </div>
  );
}

function scrollToTop(header: HTMLElement | null): void {
  header?.closest('.sheet')?.scrollTo({ top: 0, behavior: 'instant' });
}

function SlideButtons({
  sheet: { question, hidden },
  possible,
}: {
  readonly sheet: LogSheet;
  readonly possible: QuestionWithPossibleLogs | null;
}): Markup {
  const words = useLogSheetWords();
  const { raftarium } = useApp();
  const activeClass = useAppState(presentedClass);
  if (activeClass === null) return null;
  return (
    <footer className="row">
      {/* The copy of the question makes this a detour, from which Exit returns to the slide. */}
      <button
        type="button"
        onClick={() => raftarium.showLogSheet({ question: { ...question }, hidden })}
      >
        {words.slide.change}
      </button>
      {possible && (
        <button
          type="button"
          onClick={() => void continueFromLogs(raftarium, question, possible.answer)}
        >
          {words.continueFromHere}
        </button>
      )}
      <div className="line">
        <button type="button" onClick={() => activeClass.stepToItem(-1)}>
          {words.slide.back}
        </button>
        <button type="button" className="primary" onClick={() => activeClass.stepToItem(1)}>
          {words.slide.next}
        </button>
      </div>
    </footer>
  );
}
