import { Suspense, useState, type ReactNode } from 'react';
import { goToWords } from '../../../i18n/catalogs/go-to.js';
import { formatSpeed, SPEEDS } from '../../store/speeds.js';
import { BranchesFields } from '../branches/branches.js';
import { Compare } from '../branches/compare.js';
import { useApp, useMessages, useSlice, useWatched, useWordsOf } from '../../ui/app-context.js';
import { toggleHand } from '../faults/tools.js';
import { useFaultWords } from '../faults/words.js';
import { GoTo } from './go-to.js';
import '../../ui/check.css';
import './time-sheet.css';

/** Speed, jumps, branches and stepping options. */
export function TimeSheet() {
  const words = useWordsOf(goToWords);
  const watched = useWatched();
  const hasBranches = useSlice((state) => state.branches.length > 1 || state.deleted !== null);

  return (
    <>
      <SpeedSlider />
      {hasBranches && <Branches />}
      <GoTo />
      <Check choice="skipQuiet">{words.skipQuiet}</Check>
      <Check choice="everyEvent">{words.everyEvent}</Check>
      <div className="row">{!watched && <HandButton />}</div>
    </>
  );
}

/** The slider's positions are the indexes of `SPEEDS`, from 1/1000 to 20. */
function SpeedSlider() {
  const words = useMessages().transport;
  const { raftarium } = useApp();
  const speed = useSlice((state) => state.speed);
  const value = words.speedValue(formatSpeed(speed));
  return (
    <label className="speed">
      <span>{words.speed}</span>
      <input
        type="range"
        min={0}
        max={SPEEDS.length - 1}
        value={SPEEDS.findIndex((known) => known === speed)}
        aria-valuetext={value}
        onChange={(event) => raftarium.setSpeed(SPEEDS[event.target.valueAsNumber] ?? speed)}
      />
      <b aria-hidden="true">{value}</b>
    </label>
  );
}

function Check({
  choice,
  children,
}: {
  readonly choice: 'skipQuiet' | 'everyEvent';
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  const checked = useSlice((state) => state.preferences[choice]);
  return (
    <label className="check">
      <input
        type="checkbox"
        checked={checked}
        onChange={(event) => raftarium.prefer({ [choice]: event.target.checked })}
      />
      {children}
    </label>
  );
}

/** In manual mode, the user chooses the next event. */
function HandButton() {
  const words = useFaultWords().breakIt;
  const { raftarium } = useApp();
  const held = useSlice((state) => state.tool?.name === 'by-hand');
  return (
    <button
      type="button"
      title={words.handNote}
      aria-pressed={held}
      onClick={() => toggleHand(raftarium)}
    >
      {words.hand}
    </button>
  );
}

/** Shown once the run has several branches. */
function Branches() {
  const words = useMessages();
  const [compared, setCompared] = useState<number | null>(null);
  return (
    <section>
      <h3>{words.branches.title}</h3>
      <BranchesFields onCompare={setCompared} />
      <Suspense>
        {compared !== null && <Compare with={compared} onClose={() => setCompared(null)} />}
      </Suspense>
    </section>
  );
}
