import { X } from 'lucide-react';
import { Suspense } from 'react';
import { ClassMenu } from '../features/presenting/class/lazy.js';
import { QuestionTitle } from '../features/course/scenarios/lazy.js';
import { questionAnsweredByRun } from '../store/modes/mode-stack.js';
import { currentPageMode, isRunCoveredBySheet, type PageMode } from '../store/modes/page-modes.js';
import {
  useApp,
  useAppState,
  useIsRecorded,
  useSimulationStartMs,
  useWords,
} from '../ui/app-context.js';
import { branchDisplayName } from '../ui/branch-name.js';
import { capitalizeName } from '../ui/formatting.js';
import { pageModeLabel } from '../ui/page-mode-label.js';
import { ActiveBugBadge } from './active-bug-badge.js';
import { RunTitle } from './run-title.js';
import { FaultBadge } from './fault-badge.js';
import { canExitPageMode, exitPageMode } from './exit-page-mode.js';

/** The middle of the top bar: the name of the sheet or mode, an active bug, and Exit. */
export function PageModeBar() {
  const words = useWords();
  const { raftarium } = useApp();
  const mode = useAppState(currentPageMode);
  const isInClass =
    useAppState(({ activeClass }) => activeClass !== null) &&
    (mode === 'presenting' || mode === 'comparison');
  const isRunVisible = useAppState(
    (state) => !isRunCoveredBySheet(state) && state.comparison === null,
  );
  const hasExit = useAppState(canExitPageMode);
  return (
    <div className={mode === null && !hasExit ? 'mode-bar' : 'mode-bar in-mode'}>
      <ModeName />
      <Suspense>{isInClass && <ClassMenu />}</Suspense>
      {isRunVisible && <ActiveBugBadge />}
      {isRunVisible && <FaultBadge />}
      {hasExit && (
        <button
          type="button"
          className="exit"
          aria-describedby="mode-name"
          onClick={() => exitPageMode(raftarium)}
        >
          <X size="1em" aria-hidden="true" /> {words.top.exit}
        </button>
      )}
    </div>
  );
}

const MODES_WITH_TITLE: ReadonlySet<PageMode> = new Set(['content', 'demonstration', 'presenting']);

function ModeName() {
  const words = useWords();
  const mode = useAppState(currentPageMode);
  const name = useAppState((state) => pageModeLabel(state, words));
  const hasRunDescription = useAppState(({ runDescription }) => runDescription !== null);
  const branchName = useAppState(({ branch }) => branchDisplayName(branch, words));
  const isRecorded = useIsRecorded();
  const isSimulated = useSimulationStartMs() !== null;
  const question = useAppState(questionAnsweredByRun);
  const bug = useAppState(({ moment }) => Object.values(moment.world.oddities.mistakes)[0]);
  if (mode === null) return null;
  if (mode === 'counterexample' && bug !== undefined) {
    return (
      <p className="mode-name truncated" id="mode-name">
        <span>{name} </span>
        <b>{capitalizeName(words.bugNames[bug])}</b>
      </p>
    );
  }
  if (mode === 'demonstration' && question !== null) {
    return (
      <p className="mode-name with-question" id="mode-name">
        <Suspense>
          <QuestionTitle name={question} />
        </Suspense>
      </p>
    );
  }
  // Show the title on a recording's branches too, because it tells the user that the branch is simulated.
  const isRecordingOrBranch = isRecorded && (mode === 'content' || mode === 'detour');
  const recordingKind = isSimulated ? branchName : words.modes.recording;
  const kind = isRecordingOrBranch ? recordingKind : name;
  const showsTitle = hasRunDescription && (MODES_WITH_TITLE.has(mode) || isRecordingOrBranch);
  return (
    <p className="mode-name truncated" id="mode-name">
      {showsTitle || mode === 'detour' ? <span>{kind} </span> : <b>{name}</b>}
      {mode === 'detour' && !showsTitle && <b>{branchName}</b>}
      {/* The title stays mounted in other modes, because it also names the browser's tab. */}
      <b hidden={!showsTitle}>{hasRunDescription && <RunTitle />}</b>
    </p>
  );
}
