import { Suspense, type ReactNode } from 'react';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { isOnDetour } from '../../../store/modes/detour.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { locateLessonStep } from '../../course/progress/step-lookup.js';
import { useLocalizer } from '../../../ui/use-lesson-words.js';
import { RunDescriptionCard } from '../../course/scenarios/run-description-card.js';
import { ClassItemList, NextClassItemTitle } from '../class/class-menu.js';
import { lessonProgressOf } from '../../../store/state/app-state.js';

/** Notes on the current scenario or lesson step, and on what follows in the class. */
export function PresenterNotes() {
  const { presenterWindow } = useLocalizedCatalog(presenterWords);
  const isLesson = useAppState((state) => state.runDescription?.lesson !== undefined);
  const isUsersRun = useAppState((state) => state.runDescription === null);
  const isDetour = useAppState(isOnDetour);
  return (
    <section className="notes" aria-label={presenterWindow.notes}>
      {isLesson && !isDetour && <StepNotes />}
      {!isLesson && !isUsersRun && <RunDescriptionCard isNotes />}
      <Suspense>
        <ClassItemList />
      </Suspense>
    </section>
  );
}

/** The answer to the current question, what the class will see, and the next step. */
function StepNotes() {
  const { presenterWindow } = useLocalizedCatalog(presenterWords);
  const localize = useLocalizer();
  const lesson = useAppState((state) => state.runDescription?.lesson);
  const stepIndex = useAppState((state) => lessonProgressOf(state.tool)?.step ?? 0);
  const isInClass = useAppState((state) => state.activeClass !== null);
  if (lesson === undefined) return null;
  const step = locateLessonStep(lesson, stepIndex)?.step;
  const next = locateLessonStep(lesson, stepIndex + 1)?.step;
  const nextText = next?.say ?? next?.ask;
  const correct = step?.answers?.find((answer) => answer.right);
  return (
    <dl>
      {step?.say !== undefined && <Note name={presenterWindow.now}>{localize(step.say)}</Note>}
      {step?.ask !== undefined && <Note name={presenterWindow.question}>{localize(step.ask)}</Note>}
      {correct !== undefined && (
        <Note name={presenterWindow.answer}>
          <b>{localize(correct.say)}</b> {localize(correct.reply)}
        </Note>
      )}
      {step?.seen !== undefined && (
        <Note name={presenterWindow.whatItShows}>{localize(step.seen)}</Note>
      )}
      {nextText !== undefined && <Note name={presenterWindow.next}>{localize(nextText)}</Note>}
      {next === undefined && isInClass && (
        <Note name={presenterWindow.next}>
          <Suspense>
            <NextClassItemTitle />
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
