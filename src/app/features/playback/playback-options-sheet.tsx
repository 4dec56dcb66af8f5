import { Suspense, useState, type ReactNode } from 'react';
import { playbackWords } from '../../../i18n/catalogs/playback.js';
import { formatSpeed, PLAYBACK_SPEEDS } from '../../store/playback-speeds.js';
import { BranchList } from '../branches/branch-list.js';
import { BranchComparisonDialog } from '../branches/branch-comparison-dialog.js';
import { useApp, useWords, useAppState, useIsLive, useCatalogWords } from '../../ui/app-context.js';
import { toggleManualMode } from '../faults/fault-tools.js';
import { useFaultWords } from '../faults/words.js';
import { JumpToEventButtons } from './jump-buttons.js';
import '../../ui/check.css';
import './playback-options-sheet.css';

/** Speed, jumps, branches and stepping options. */
export function PlaybackOptionsSheet() {
  const words = useCatalogWords(playbackWords);
  const isLive = useIsLive();
  const hasBranches = useAppState(
    (state) => state.branches.length > 1 || state.lastDeletedBranch !== null,
  );

  return (
    <>
      <SpeedSlider />
      {hasBranches && <BranchesSection />}
      <JumpToEventButtons />
      <PreferenceCheckbox preference="skipQuiet">{words.skipQuiet}</PreferenceCheckbox>
      <PreferenceCheckbox preference="everyEvent">{words.everyEvent}</PreferenceCheckbox>
      <div className="row">{!isLive && <ManualModeButton />}</div>
    </>
  );
}

/** The slider's positions are the indexes of `PLAYBACK_SPEEDS`, from 1/1000 to 20. */
function SpeedSlider() {
  const words = useWords().playback;
  const { raftarium } = useApp();
  const speed = useAppState((state) => state.speed);
  const value = words.speedValue(formatSpeed(speed));
  return (
    <label className="speed">
      <span>{words.speed}</span>
      <input
        type="range"
        min={0}
        max={PLAYBACK_SPEEDS.length - 1}
        value={PLAYBACK_SPEEDS.findIndex((option) => option === speed)}
        aria-valuetext={value}
        onChange={(event) =>
          raftarium.setSpeed(PLAYBACK_SPEEDS[event.target.valueAsNumber] ?? speed)
        }
      />
      <b aria-hidden="true">{value}</b>
    </label>
  );
}

function PreferenceCheckbox({
  preference,
  children,
}: {
  readonly preference: 'skipQuiet' | 'everyEvent';
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  const checked = useAppState((state) => state.preferences[preference]);
  return (
    <label className="check">
      <input
        type="checkbox"
        checked={checked}
        onChange={(event) => raftarium.updatePreferences({ [preference]: event.target.checked })}
      />
      {children}
    </label>
  );
}

/** In manual mode, the user chooses the next event. */
function ManualModeButton() {
  const words = useFaultWords().breakIt;
  const { raftarium } = useApp();
  const isOn = useAppState((state) => state.tool?.name === 'by-hand');
  return (
    <button
      type="button"
      title={words.handNote}
      aria-pressed={isOn}
      onClick={() => toggleManualMode(raftarium)}
    >
      {words.hand}
    </button>
  );
}

/** Shown once the run has several branches. */
function BranchesSection() {
  const words = useWords();
  const [compared, setCompared] = useState<number | null>(null);
  return (
    <section>
      <h3>{words.branches.title}</h3>
      <BranchList onCompare={setCompared} />
      <Suspense>
        {compared !== null && (
          <BranchComparisonDialog otherBranchId={compared} onClose={() => setCompared(null)} />
        )}
      </Suspense>
    </section>
  );
}
