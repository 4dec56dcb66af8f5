import { ArrowRight } from 'lucide-react';
import { shortPathSummaryWords } from '../../../../i18n/catalogs/short-path-summary.js';
import { SHORT_PATH } from '../../../../teaching/scenarios/short-path.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { openLessonByName } from './resume-lesson.js';
import './short-path-summary.css';

/** The last screen of the short path: what the learner now knows, and where to go next. */
export function ShortPathSummarySheet(): Markup {
  const { raftarium } = useApp();
  const words = useLocalizedCatalog(shortPathSummaryWords);
  function playFreely(): void {
    raftarium.toggleSheet(null);
    raftarium.returnToFreePlay();
  }
  return (
    <div className="short-path-summary stack reading-column">
      <h1>{words.title}</h1>
      <ol className="tiles">
        {SHORT_PATH.map(({ lesson }) => (
          <li key={lesson}>
            <h2 className="panel-title">{words.points[lesson].topic}</h2>
            <p className="muted">{words.points[lesson].text}</p>
          </li>
        ))}
      </ol>
      <p>{words.leftOut}</p>
      <footer className="row">
        <button type="button" className="primary" onClick={() => raftarium.toggleSheet('lessons')}>
          {words.course} <ArrowRight size="1em" aria-hidden="true" />
        </button>
        <button type="button" onClick={playFreely}>
          {words.freePlay}
        </button>
        <button type="button" onClick={() => void openLessonByName(raftarium, 'test-a')}>
          {words.test}
        </button>
      </footer>
    </div>
  );
}
