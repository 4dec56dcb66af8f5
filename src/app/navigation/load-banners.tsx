import {
  formatFileWarnings,
  formatFileProblem,
  fileProblemWords,
} from '../../i18n/catalogs/file-problems.js';
import { useAnnouncedRef } from '../ui/use-announced-ref.js';
import { useApp, useAppState, useLocalizedCatalog, useWords } from '../ui/app-context.js';
import { deleteSetAsideRun, readSetAsideRuns } from '../store/runs/set-aside-runs.js';
import type { SavedRun } from '../store/runs/saved-browser-tab.js';
import { downloadFile } from '../ui/download-file.js';
import { ignoreDoubleClick } from '../features/course/lesson/ignore-double-click.js';
import { hasUnfetchedFile } from './save-browser-tab.js';
import { offerSetAsideRuns, openSetAsideRun } from './set-aside-offer.js';

/** These problems do not mean that something failed to open, which the banner's title says. */
const UNTITLED_KINDS: ReadonlySet<string> = new Set([
  'no-room',
  'made-room',
  'outgrown',
  'earlier-version',
  'set-aside',
  'cut-class',
]);

/** The reasons why a link or file could not be opened. The previous run stays on the page. */
export function LoadProblemsBanner() {
  const words = useLocalizedCatalog(fileProblemWords);
  const { again } = useWords().missing;
  const { raftarium } = useApp();
  const problems = useAppState((state) => state.problems);
  const [offeredRun] = problems.some(({ kind }) => kind === 'set-aside') ? readSetAsideRuns() : [];
  return (
    <div className="banner" role="alert">
      <p>
        {!problems.some(({ kind }) => UNTITLED_KINDS.has(kind)) && <b>{words.title}. </b>}
        {problems.map((problem) => formatFileProblem(problem, words)).join(' ')}
      </p>
      {hasUnfetchedFile(raftarium) && (
        <button type="button" onClick={() => window.location.reload()}>
          {again}
        </button>
      )}
      {offeredRun === undefined ? (
        <button type="button" onClick={() => raftarium.showProblems([])}>
          {words.dismiss}
        </button>
      ) : (
        <SetAsideRunButtons run={offeredRun} />
      )}
    </div>
  );
}

function SetAsideRunButtons({ run }: { readonly run: SavedRun }) {
  const words = useLocalizedCatalog(fileProblemWords).setAside;
  const { raftarium } = useApp();
  function deleteRun(): void {
    deleteSetAsideRun(run);
    offerSetAsideRuns(raftarium);
  }
  return (
    <div className="row">
      <button type="button" onClick={() => void openSetAsideRun(raftarium, run)}>
        {words.open}
      </button>
      {typeof run === 'string' && (
        <button
          type="button"
          onClick={() =>
            downloadFile(new Blob([run], { type: 'application/json' }), 'raftarium-run.json')
          }
        >
          {words.save}
        </button>
      )}
      <button type="button" onClick={ignoreDoubleClick(deleteRun)}>
        {words.delete}
      </button>
      <button type="button" onClick={() => raftarium.showProblems([])}>
        {words.later}
      </button>
    </div>
  );
}

/** Warns that a reopened run differs from the saved run, or that fields in its file were ignored. */
export function LoadWarningsBanner() {
  const words = useLocalizedCatalog(fileProblemWords);
  const { raftarium } = useApp();
  const notes = useAppState((state) => state.loadNotes);
  const text = useAnnouncedRef<HTMLParagraphElement>();
  return (
    <div className="banner">
      <p ref={text}>{notes && formatFileWarnings(notes, words).join(' ')}</p>
      <button type="button" onClick={() => raftarium.setLoadNotes(null)}>
        {words.dismiss}
      </button>
    </div>
  );
}

/** The progress of a run that is being opened. The previous run stays until it is ready. */
export function LoadProgressBanner() {
  const words = useLocalizedCatalog(fileProblemWords);
  const { raftarium } = useApp();
  const percent = useAppState(({ loadProgress }) =>
    Math.floor((loadProgress?.fraction ?? 0) * 100),
  );
  const sentence = words.opening(percent);
  return (
    <div className="banner">
      <p>{sentence}</p>
      <progress value={percent} max={100} aria-label={sentence} />
      <button type="button" onClick={() => raftarium.setLoadProgress(null)}>
        {words.stop}
      </button>
    </div>
  );
}
