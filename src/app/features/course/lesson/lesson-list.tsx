import { ArrowRight, Check, Flag } from 'lucide-react';
import { use, useId, useState } from 'react';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { isGoalReached } from '../../../../teaching/scenarios/scenario-names.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { loadBestChallengeScores } from '../scenarios/challenge-scores.js';
import { openGoalWhenLoaded } from './goal-loader.js';
import { estimateLessonMinutes } from './lesson-duration.js';
import { goalOfferedBy } from './offered-goal.js';
import { openChosenLesson, resumeLessonStep } from './open-lesson.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import { lessonIdOf } from '../progress/lesson-id.js';
import { loadLessonPlace } from '../progress/load-progress.js';
import {
  loadBuiltInLessons,
  findEndOfCourseTest,
  isOptionalLesson,
  isLessonFinished,
  isRevision,
  findNextLesson,
  loadCourseTests,
} from '../progress/syllabus.js';
import { IntroductionCard } from './introduction-card.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import '../../../ui/gallery.css';
import './lesson.css';
import './lesson-list.css';

const GROUPS = ['course', 'optional', 'tests'] as const;

type LessonGroup = (typeof GROUPS)[number];

const TEACHER_SHEETS = ['class', 'make', 'assign', 'results'] as const;

/** The introduction, the lessons and the tests with the learner's progress, and the sheets for teachers. */
export function LessonListSheet() {
  const words = useLessonWords();
  const id = useId();
  const [chosenGroup, setChosenGroup] = useState<LessonGroup>('course');
  const [introduction, ...lessons] = use(loadBuiltInLessons());
  const tests = use(loadCourseTests());
  const nextLesson = findNextLesson(lessons);
  const next = nextLesson ?? findEndOfCourseTest(lessons, tests);
  const lessonsByGroup: Readonly<Record<LessonGroup, readonly RunDescription[]>> = {
    course: lessons.filter((runDescription) => !isOptionalLesson(runDescription)),
    optional: lessons.filter(isOptionalLesson),
    tests,
  };
  return (
    <div className="gallery lesson-list">
      <div className="gallery-index column scrolling">
        {GROUPS.map((group) => (
          <button
            key={group}
            type="button"
            className="index-item to-group"
            aria-current={group === chosenGroup}
            onClick={({ currentTarget }) => {
              setChosenGroup(group);
              const section = currentTarget.ownerDocument.getElementById(`${id}${group}`);
              section?.scrollIntoView();
              section?.querySelector('button')?.focus({ preventScroll: true });
            }}
          >
            {words.groups[group].title}{' '}
            <small className="caption">{lessonsByGroup[group].length}</small>
          </button>
        ))}
        <TeacherLinks />
      </div>
      <div className="gallery-sections scrolling" data-opens-lesson>
        <IntroductionCard runDescription={introduction} next={nextLesson} />
        {GROUPS.map((group) => (
          <section key={group} id={`${id}${group}`}>
            <header>
              <h2 className="section-title">{words.groups[group].title}</h2>
              <p className="note">{words.groups[group].note}</p>
            </header>
            <ul className="cards">
              {lessonsByGroup[group].map((runDescription) => (
                <li key={lessonIdOf(runDescription)}>
                  <LessonButton
                    runDescription={runDescription}
                    number={group === 'tests' ? null : lessons.indexOf(runDescription) + 1}
                    isNext={runDescription === next}
                  />
                  <GoalButton runDescription={runDescription} />
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </div>
  );
}

function TeacherLinks() {
  const { raftarium } = useApp();
  const { sheets } = useWords();
  return (
    <>
      {/* This is not a heading, so that a screen reader's first heading leads to the lessons. */}
      <p className="subheading">{useLessonWords().forTeachers}</p>
      {TEACHER_SHEETS.map((sheet) => (
        <button
          key={sheet}
          type="button"
          className="index-item"
          onClick={() => raftarium.toggleSheet(sheet)}
        >
          {sheets[sheet]} <ArrowRight size="1em" aria-hidden="true" />
        </button>
      ))}
    </>
  );
}

function LessonButton({
  runDescription,
  number,
  isNext,
}: {
  readonly runDescription: RunDescription;
  /** The lesson's number in the list, or null for a test. */
  readonly number: number | null;
  readonly isNext: boolean;
}) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const localize = useLocalizer();
  const { step } = loadLessonPlace(runDescription);
  const isFinished = isLessonFinished(runDescription);
  const additions: Readonly<Record<string, string>> = words.revision.additions;
  const addition = isRevision(runDescription) ? additions[lessonIdOf(runDescription)] : undefined;
  const isInProgress = step > 0 && !isFinished;
  return (
    <button
      type="button"
      className={isNext ? 'card next' : 'card'}
      onClick={() => openChosenLesson(raftarium, runDescription)}
    >
      {isFinished ? (
        <i className="counter finished">
          <Check size="1em" role="img" aria-label={words.done} />
        </i>
      ) : (
        number !== null && <i className="counter">{number}</i>
      )}{' '}
      <b>{localize(runDescription.title ?? '')}</b>{' '}
      {isNext && <em>{step > 0 ? words.goOn : words.start}</em>}{' '}
      <span>
        {addition === undefined ? (
          localize(runDescription.watch ?? '')
        ) : (
          <>
            <strong>{words.revision.label}</strong> {addition}
          </>
        )}{' '}
        {runDescription.lesson?.test === false &&
          words.duration(estimateLessonMinutes(runDescription.lesson))}{' '}
        {isInProgress &&
          runDescription.lesson &&
          words.stoppedAt(step + 1, countLessonSteps(runDescription.lesson))}
      </span>
    </button>
  );
}

/** Opens a lesson's goal, and shows whether it has been reached. The progress in the lesson stays as it is. */
function GoalButton({ runDescription }: { readonly runDescription: RunDescription }): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const localize = useLocalizer();
  const goal = useAppState((state) => goalOfferedBy(state, runDescription));
  if (goal === undefined) return null;
  const isReached = isGoalReached(goal, loadBestChallengeScores());
  const Icon = isReached ? Check : Flag;
  return (
    <button
      type="button"
      className="open-goal quiet-link"
      title={localize(runDescription.title ?? '')}
      onClick={() => {
        resumeLessonStep(raftarium, runDescription);
        void openGoalWhenLoaded(raftarium, goal);
      }}
    >
      <Icon size="1em" aria-hidden="true" /> {isReached ? words.goalReached : words.yourTurn}
    </button>
  );
}
