import { use } from 'react';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { useApp, useMessages } from '../../ui/app-context.js';
import { CheckResults } from './check.js';
import { takeUp } from './open.js';
import { stepsIn } from './places.js';
import { progressIn, nameOf } from './progress.js';
import { courseOf, dueOf, isOptional, isTaken, nextOf, testsOf } from './syllabus.js';
import { useLessonWords, useWording } from './words.js';

/** The lessons of the course with the learner's progress, and the tests. The next lesson has the start button. */
export function LessonsSheet() {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const { sheets } = useMessages();
  const due = dueOf(use(courseOf()), use(testsOf()));
  return (
    <div className="lesson-list">
      <Lessons optional={false} />
      <Tests due={due} />
      <section>
        <h3>{words.optional}</h3>
        <Lessons optional />
      </section>
      <p>
        <button type="button" onClick={() => raftarium.unfold('make')}>
          {words.make.open}
        </button>{' '}
        <button type="button" onClick={() => raftarium.unfold('class')}>
          {sheets.class}
        </button>
      </p>
      <CheckResults />
    </div>
  );
}

function Lessons({ optional }: { readonly optional: boolean }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const say = useWording();
  const all = use(courseOf());
  const next = nextOf(all);
  return (
    <ul>
      {all.map(
        (subject, i) =>
          isOptional(subject) === optional && (
            <li key={nameOf(subject)}>
              <button
                type="button"
                className={subject === next ? 'next' : undefined}
                onClick={() => takeUp(raftarium, subject)}
              >
                {subject === next && (
                  <em>{progressIn(subject).step > 0 ? words.goOn : words.start}</em>
                )}
                <b>
                  {i + 1}. {say(subject.title ?? '')}
                </b>{' '}
                <span>
                  {subject.watch !== null && say(subject.watch)} <Progress subject={subject} />
                </span>
              </button>
            </li>
          ),
      )}
    </ul>
  );
}

function Tests({ due }: { readonly due: Subject | undefined }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const say = useWording();
  return (
    <section>
      <h3>{words.tests}</h3>
      <p className="row">
        {use(testsOf()).map((subject) => (
          <button
            key={nameOf(subject)}
            type="button"
            className={subject === due ? 'primary' : undefined}
            onClick={() => takeUp(raftarium, subject)}
          >
            {say(subject.title ?? '')} <Progress subject={subject} />
          </button>
        ))}
      </p>
    </section>
  );
}

function Progress({ subject }: { readonly subject: Subject }) {
  const words = useLessonWords();
  const last = progressIn(subject).step;
  if (subject.lesson === undefined || last === 0) return null;
  return <i>({isTaken(subject) ? words.done : words.left(last + 1, stepsIn(subject.lesson))})</i>;
}
