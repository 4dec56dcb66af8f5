import { use } from 'react';
import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import { useApp, useWords } from '../../ui/app-context.js';
import { StudentResultsChecker } from './results-checker.js';
import { continueOrRestartLesson } from './open-lesson.js';
import { countLessonSteps } from './step-lookup.js';
import { loadLessonProgress, lessonIdOf } from './progress-storage.js';
import {
  loadCourseLessons,
  findDueTest,
  isOptionalLesson,
  isLessonFinished,
  firstUnfinishedLesson,
  loadCourseTests,
} from './syllabus.js';
import { useLessonWords, useLocalizer } from './words.js';

/** The lessons of the course with the learner's progress, and the tests. The next lesson has the start button. */
export function LessonListSheet() {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const { sheets } = useWords();
  const dueTest = findDueTest(use(loadCourseLessons()), use(loadCourseTests()));
  return (
    <div className="lesson-list">
      <LessonButtons optional={false} />
      <TestButtons dueTest={dueTest} />
      <section>
        <h3>{words.optional}</h3>
        <LessonButtons optional />
      </section>
      <p>
        <button type="button" onClick={() => raftarium.toggleSheet('make')}>
          {words.make.open}
        </button>{' '}
        <button type="button" onClick={() => raftarium.toggleSheet('class')}>
          {sheets.class}
        </button>
      </p>
      <StudentResultsChecker />
    </div>
  );
}

function LessonButtons({ optional }: { readonly optional: boolean }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const localize = useLocalizer();
  const lessons = use(loadCourseLessons());
  const next = firstUnfinishedLesson(lessons);
  return (
    <ul>
      {lessons.map(
        (subject, i) =>
          isOptionalLesson(subject) === optional && (
            <li key={lessonIdOf(subject)}>
              <button
                type="button"
                className={subject === next ? 'next' : undefined}
                onClick={() => continueOrRestartLesson(raftarium, subject)}
              >
                {subject === next && (
                  <em>{loadLessonProgress(subject).step > 0 ? words.goOn : words.start}</em>
                )}
                <b>
                  {i + 1}. {localize(subject.title ?? '')}
                </b>{' '}
                <span>
                  {subject.watch !== null && localize(subject.watch)}{' '}
                  <ProgressNote subject={subject} />
                </span>
              </button>
            </li>
          ),
      )}
    </ul>
  );
}

function TestButtons({ dueTest }: { readonly dueTest: RunSubject | undefined }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const localize = useLocalizer();
  return (
    <section>
      <h3>{words.tests}</h3>
      <p className="row">
        {use(loadCourseTests()).map((subject) => (
          <button
            key={lessonIdOf(subject)}
            type="button"
            className={subject === dueTest ? 'primary' : undefined}
            onClick={() => continueOrRestartLesson(raftarium, subject)}
          >
            {localize(subject.title ?? '')} <ProgressNote subject={subject} />
          </button>
        ))}
      </p>
    </section>
  );
}

function ProgressNote({ subject }: { readonly subject: RunSubject }) {
  const words = useLessonWords();
  const lastStep = loadLessonProgress(subject).step;
  if (subject.lesson === undefined || lastStep === 0) return null;
  return (
    <i>
      (
      {isLessonFinished(subject)
        ? words.done
        : words.left(lastStep + 1, countLessonSteps(subject.lesson))}
      )
    </i>
  );
}
