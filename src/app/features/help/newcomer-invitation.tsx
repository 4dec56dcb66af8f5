import type { WelcomeRowCount } from '../../diagrams/log/log-panel.js';
import { X } from 'lucide-react';
import { Suspense } from 'react';
import { helpWords } from '../../../i18n/catalogs/help.js';
import { CORE_LESSON_NAMES } from '../../../teaching/scenarios/lessons.js';
import { SCENARIOS_BY_TOPIC } from '../../../teaching/scenarios/scenario-names.js';
import { useApp, useWords, useCatalogWords } from '../../ui/app-context.js';
import { loadAndContinueCourse } from '../lesson/start-course.js';
import { hasStartedAnyLesson } from '../lesson/progress-storage.js';
import { FeaturedScenarios } from './featured-scenarios.js';
import './newcomer-invitation.css';

/** Offers lessons to a newcomer and scenarios to a lecturer. Once it is closed, it never returns. */
export function NewcomerInvitation({ room }: { readonly room: WelcomeRowCount }) {
  const { raftarium } = useApp();
  const words = useCatalogWords(helpWords).invitation;
  return (
    <section className="invitation" aria-label={words.label}>
      <div>
        <p>
          <b>{words.title}</b> <span>{words.text(CORE_LESSON_NAMES.length)}</span>
        </p>
        <button type="button" onClick={() => loadAndContinueCourse(raftarium)}>
          {hasStartedAnyLesson() ? words.continueLessons : words.take}
        </button>
        <button
          type="button"
          className="icon"
          aria-label={words.decline}
          title={words.decline}
          onClick={() => raftarium.updatePreferences({ newcomer: false })}
        >
          <X size="1.2em" aria-hidden="true" />
        </button>
      </div>
      {room > 1 && <LecturerOffer />}
      {room > 2 && (
        <Suspense fallback={<ul className="showcase" />}>
          <FeaturedScenarios />
        </Suspense>
      )}
    </section>
  );
}

function LecturerOffer() {
  const { raftarium } = useApp();
  const { top } = useWords();
  const words = useCatalogWords(helpWords).teaching;
  return (
    <div>
      <p>
        <b>{words.title}</b>{' '}
        <span>{words.text(Object.values(SCENARIOS_BY_TOPIC).flat().length)}</span>
      </p>
      <button type="button" onClick={() => raftarium.toggleSheet('scenarios')}>
        {words.all}
      </button>
      <button type="button" onClick={() => raftarium.setPresenting(true)}>
        {top.presentWord}
      </button>
    </div>
  );
}
