import { Suspense, type ReactNode } from 'react';
import { presentingWords } from '../../../i18n/catalogs/presenting.js';
import { isAside } from '../../store/detour.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';
import { placeOf } from '../lesson/places.js';
import { useWording } from '../lesson/words.js';
import { SubjectCard } from '../scenarios/card.js';
import { ClassOrder, NextItem } from './class-order.js';
import { lessonProgressOf } from '../../store/state.js';

/** Notes on the current scenario or lesson step, and on what follows in the lecture. */
export function Notes() {
  const { desk } = useWordsOf(presentingWords);
  const isLesson = useSlice((state) => state.subject?.lesson !== undefined);
  const isOwn = useSlice((state) => state.subject === null);
  const isAway = useSlice(isAside);
  return (
    <section className="notes" aria-label={desk.notes}>
      {isLesson ? !isAway && <StepNotes /> : !isOwn && <SubjectCard />}
      <Suspense>
        <ClassOrder />
      </Suspense>
    </section>
  );
}

/** The answer to the current question, what the class will see, and the next step. */
function StepNotes() {
  const { desk } = useWordsOf(presentingWords);
  const say = useWording();
  const lesson = useSlice((state) => state.subject?.lesson);
  const at = useSlice((state) => lessonProgressOf(state.tool)?.step ?? 0);
  const isClass = useSlice((state) => state.lecture !== null);
  if (lesson === undefined) return null;
  const step = placeOf(lesson, at)?.step;
  const next = placeOf(lesson, at + 1)?.step;
  const coming = next?.say ?? next?.ask;
  const right = step?.answers?.find((answer) => answer.right);
  return (
    <dl>
      {step?.say !== undefined && <Note name={desk.now}>{say(step.say)}</Note>}
      {step?.ask !== undefined && <Note name={desk.question}>{say(step.ask)}</Note>}
      {right !== undefined && (
        <Note name={desk.answer}>
          <b>{say(right.say)}</b> {say(right.reply)}
        </Note>
      )}
      {step?.seen !== undefined && <Note name={desk.seen}>{say(step.seen)}</Note>}
      {coming !== undefined && <Note name={desk.next}>{say(coming)}</Note>}
      {next === undefined && isClass && (
        <Note name={desk.next}>
          <Suspense>
            <NextItem />
          </Suspense>
        </Note>
      )}
    </dl>
  );
}

function Note({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
