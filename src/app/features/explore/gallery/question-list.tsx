import { ArrowRight, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { questionWords } from '../../../../i18n/catalogs/questions.js';
import {
  SCENARIO_STOP_BY_QUESTION,
  QUESTION_NAMES,
  type QuestionName,
} from '../../../../teaching/scenarios/learner-questions.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { openFromGallery } from './lazy-destinations.js';

/** The questions that are listed at first. Any more would push the scenarios below the first screen. */
const COMMON_QUESTIONS = QUESTION_NAMES.slice(0, 8);

/** Lists the most common questions, or all of them on request. Only one answer is open at a time. */
export function QuestionList() {
  const words = useLocalizedCatalog(questionWords);
  const isOtherOpen = useAppState(
    ({ openQuestion }) => openQuestion !== null && !COMMON_QUESTIONS.includes(openQuestion),
  );
  const [showsAll, setShowsAll] = useState(false);
  if (isOtherOpen && !showsAll) setShowsAll(true);
  return (
    <>
      <ul className="questions">
        {(showsAll ? QUESTION_NAMES : COMMON_QUESTIONS).map((name) => (
          <Question key={name} name={name} />
        ))}
      </ul>
      {!isOtherOpen && (
        <button
          type="button"
          className="all-questions"
          aria-expanded={showsAll}
          onClick={() => setShowsAll(!showsAll)}
        >
          {showsAll ? words.fewer : words.all(QUESTION_NAMES.length)}
        </button>
      )}
    </>
  );
}

function reveal(answer: HTMLElement | null): void {
  answer?.parentElement?.scrollIntoView({ block: 'nearest' });
}

function Question({ name }: { readonly name: QuestionName }) {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(questionWords);
  const isOpen = useAppState(({ openQuestion }) => openQuestion === name);
  const { question, answer } = words.questions[name];
  return (
    <li>
      <button
        className="list-button"
        type="button"
        aria-expanded={isOpen}
        onClick={() => raftarium.showQuestion(isOpen ? null : name)}
      >
        <ChevronRight size="1em" aria-hidden="true" /> {question}
      </button>
      {isOpen && (
        <div className="answer stack" ref={reveal}>
          <p>{withNonBreakingPhrases(answer)}</p>
          {SCENARIO_STOP_BY_QUESTION[name] !== null && (
            <button
              type="button"
              className="primary"
              onClick={() => void openFromGallery(raftarium, { question: name })}
            >
              {words.showMe} <ArrowRight size="1.1em" aria-hidden="true" />
            </button>
          )}
        </div>
      )}
    </li>
  );
}
