import type { EndingLink } from '../../../../teaching/scenarios/lesson-ending.js';
import { ENDING_STEP } from '../../../../teaching/scenarios/run-description.js';
import { isInClass } from '../../../store/modes/class-item.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import { loadScenarios } from '../scenarios/lazy.js';
import { openLessonStep } from './lesson-runner.js';
import { listMissedQuestions } from './missed-questions.js';
import { openLessonByName } from './resume-lesson.js';
import type { StepProps } from './use-active-step.js';
import './lesson-ending.css';

async function openLink(raftarium: Raftarium, link: EndingLink): Promise<void> {
  if ('lesson' in link) await openLessonByName(raftarium, link.lesson);
  else (await loadScenarios()).openScenarioByName(raftarium, link.scenario);
}

/** On a lesson's last screen, below the result: what the lesson has taught, and where to go next. */
export function LessonEndingContent({
  current: { lesson, step },
  runDescription,
}: StepProps): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().ending;
  const localize = useLocalizer();
  const inClass = useAppState(isInClass);
  if (lesson.ending === undefined || step !== ENDING_STEP) return null;
  const { points, note, links } = lesson.ending;
  return (
    <div className="lesson-ending stack" data-opens-lesson>
      <MissedQuestions runDescription={runDescription} />
      {points.length > 0 && (
        <>
          <h2 className="panel-title">{words.points}</h2>
          <ul className="stack">
            {points.map(localize).map((point, i) => (
              <li key={[i, point].join(' ')}>{withNonBreakingPhrases(point)}</li>
            ))}
          </ul>
        </>
      )}
      {note !== undefined && <EndingNote text={localize(note)} />}
      <div className="row">
        {links.map((link) => (
          <button
            key={JSON.stringify(link)}
            type="button"
            onClick={() => void openLink(raftarium, link)}
          >
            {localize(link.say)}
          </button>
        ))}
        {!inClass && (
          <button type="button" onClick={() => raftarium.returnToFreePlay()}>
            {words.freePlay}
          </button>
        )}
      </div>
    </div>
  );
}

/** The only address that becomes a link, so that a lesson cannot lead its learners to any other site. */
const PAPER_ADDRESS = 'raft.github.io/raft.pdf';

function EndingNote({ text }: { readonly text: string }): Markup {
  const [before = '', ...rest] = text.split(PAPER_ADDRESS);
  return (
    <p className="muted">
      {withNonBreakingPhrases(before)}
      {rest.length > 0 && (
        <a href={`https://${PAPER_ADDRESS}`} target="_blank" rel="noreferrer">
          {PAPER_ADDRESS}
        </a>
      )}
      {withNonBreakingPhrases(rest.join(PAPER_ADDRESS))}
    </p>
  );
}

/** Each missed question, with a link to the chapter that teaches it. The saved answers stay as they are. */
function MissedQuestions({ runDescription }: Pick<StepProps, 'runDescription'>): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().ending;
  const localize = useLocalizer();
  const missed = listMissedQuestions(runDescription);
  if (missed.length === 0) return null;
  return (
    <>
      <h2 className="panel-title">{words.missed}</h2>
      <ol className="missed-questions">
        {missed.map(({ number, ask, chapter }) => (
          <li key={number} value={number}>
            {withNonBreakingPhrases(localize(ask))}{' '}
            <button
              type="button"
              className="quiet-link"
              onClick={() => openLessonStep(raftarium, runDescription, chapter.start)}
            >
              {words.toChapter(chapter.number, localize(chapter.name))}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
