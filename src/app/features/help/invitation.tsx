import type { Room } from '../../diagrams/log/log.js';
import { X } from 'lucide-react';
import { Suspense } from 'react';
import { guideWords } from '../../../i18n/catalogs/guide.js';
import { courseNames } from '../../../teaching/scenarios/lessons.js';
import { topics } from '../../../teaching/scenarios/names.js';
import { useApp, useMessages, useWordsOf } from '../../ui/app-context.js';
import { takeCourse } from '../lesson/course.js';
import { hasBegun } from '../lesson/progress.js';
import { Showcase } from './showcase.js';
import './invitation.css';

/** Offers lessons to a newcomer and scenarios to a lecturer. Once it is closed, it never returns. */
export function Invitation({ room }: { readonly room: Room }) {
  const { raftarium } = useApp();
  const words = useWordsOf(guideWords).invitation;
  return (
    <section className="invitation" aria-label={words.label}>
      <div>
        <p>
          <b>{words.title}</b> <span>{words.text(courseNames.length)}</span>
        </p>
        <button type="button" onClick={() => takeCourse(raftarium)}>
          {hasBegun() ? words.goOn : words.take}
        </button>
        <button
          type="button"
          className="icon"
          aria-label={words.decline}
          title={words.decline}
          onClick={() => raftarium.prefer({ newcomer: false })}
        >
          <X size="1.2em" aria-hidden="true" />
        </button>
      </div>
      {room > 1 && <Teaching />}
      {room > 2 && (
        <Suspense fallback={<ul className="showcase" />}>
          <Showcase />
        </Suspense>
      )}
    </section>
  );
}

function Teaching() {
  const { raftarium } = useApp();
  const { top } = useMessages();
  const words = useWordsOf(guideWords).teaching;
  return (
    <div>
      <p>
        <b>{words.title}</b> <span>{words.text(Object.values(topics).flat().length)}</span>
      </p>
      <button type="button" onClick={() => raftarium.unfold('scenarios')}>
        {words.all}
      </button>
      <button type="button" onClick={() => raftarium.present(true)}>
        {top.presentWord}
      </button>
    </div>
  );
}
