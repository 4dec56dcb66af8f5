import { useEffect, useId, useRef, type ReactNode } from 'react';
import type { LogAnswerName } from '../../../../teaching/log-questions/log-sheet.js';
import { useApp } from '../../../ui/app-context.js';
import { scrollToAnswer } from './answer-paging.js';
import { useLogSheetWords } from './words.js';
import './log-answers.css';

/**
 * Shows one of the three questions about the logs, such as "Who can be elected?", with its answer or a button that
 * reveals the answer.
 */
export function AnswerSection({
  name,
  isHidden,
  onReveal,
  summary,
  placeholder,
  children,
}: {
  readonly name: LogAnswerName;
  readonly isHidden: boolean;
  readonly onReveal: () => void;
  /** Announced when the answer is revealed. */
  readonly summary: string;
  /** Shown while the answer is hidden. */
  readonly placeholder?: ReactNode;
  readonly children: ReactNode;
}) {
  const words = useLogSheetWords();
  const { announcer } = useApp();
  const id = useId();
  const section = useRef<HTMLElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const wasHidden = useRef(isHidden);
  useEffect(() => {
    if (wasHidden.current && !isHidden) {
      announcer.announceNow(summary);
      if (section.current !== null) scrollToAnswer(section.current);
    }
    wasHidden.current = isHidden;
  }, [announcer, isHidden, summary]);
  function reveal(): void {
    // Move the focus to the heading, because the button is about to disappear.
    heading.current?.focus({ preventScroll: true });
    onReveal();
  }
  return (
    <section
      className={`column answer-${name}`}
      data-answer={isHidden ? 'hidden' : 'shown'}
      ref={section}
    >
      <header className="row">
        <h2 className="section-title" id={id} ref={heading} tabIndex={-1}>
          {words.questions[name]}
        </h2>
        {isHidden && (
          <button type="button" aria-describedby={id} onClick={reveal}>
            {words.showAnswer}
          </button>
        )}
      </header>
      {isHidden ? placeholder : <div className="log-answer">{children}</div>}
    </section>
  );
}
