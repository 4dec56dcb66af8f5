import { Check, X } from 'lucide-react';
import { Suspense, useMemo, useState } from 'react';
import { firstRerunDifference } from '../../../core/history/corrected-rerun.js';
import { formatFact } from '../../../i18n/headlines.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { formatMs } from '../../ui/formatting.js';
import { useProofWords } from './words.js';
import { MenuButton } from '../../ui/menu.js';
import { BranchComparison } from '../branches/branch-comparison.js';
import { AvoidedWrongStepNote } from '../trace-report/lazy.js';

/** Shown on a branch that reruns another one without its bug: the first difference, and a link back. */
export function RerunWithoutBugResult({ originalBranch }: { readonly originalBranch: number }) {
  const words = useProofWords().rerun;
  const { close } = useWords();
  const { raftarium } = useApp();
  const [isOpen, setOpen] = useState(true);
  const endTime = useAppState((state) => state.branch.tip.world.time);
  const { isRecorded } = raftarium.run();
  if (!isOpen) return null;

  function goBack(): void {
    const { fork } = raftarium.branch();
    raftarium.goToBranch(originalBranch);
    if (!isRecorded) return;
    // In a recorded run, the first difference is the wrong step, which has its own tab.
    raftarium.seekEvent(fork + 1);
    raftarium.selectTab('story');
  }

  function playFromFork(): void {
    raftarium.seekEvent(raftarium.branch().fork);
    raftarium.play();
  }

  return (
    <section className="mended" role="status">
      <p>
        <Check size={16} strokeWidth={3} aria-hidden="true" /> {words.title}
        <button type="button" className="icon" aria-label={close} onClick={() => setOpen(false)}>
          <X size={18} />
        </button>
      </p>
      <h2>{words.holds(formatMs(endTime))}</h2>
      <Suspense>
        {isRecorded ? (
          <AvoidedWrongStepNote />
        ) : (
          <FirstDifference originalBranch={originalBranch} />
        )}
      </Suspense>
      <div className="choices">
        <button type="button" className="primary" onClick={playFromFork}>
          {words.watch}
        </button>
        <MenuButton label={words.compare} button={words.compare}>
          {() => <BranchComparison otherBranchId={originalBranch} />}
        </MenuButton>
        <button type="button" onClick={goBack}>
          {words.back}
        </button>
      </div>
    </section>
  );
}

/** The first event that only one of the two branches has. */
function FirstDifference({ originalBranch }: { readonly originalBranch: number }) {
  const words = useProofWords().rerun;
  const { facts } = useWords();
  const { raftarium } = useApp();
  const branch = useAppState((state) => state.branch.id);
  const difference = useMemo(
    () => firstRerunDifference(raftarium.run(), originalBranch, branch),
    [branch, raftarium, originalBranch],
  );
  if (difference === null) return null;
  const { isInRerun, timedFact } = difference;
  return (
    <p>
      {(isInRerun ? words.instead : words.not)(formatMs(timedFact.at))}{' '}
      <q>{formatFact(facts, timedFact.fact).title}</q>
    </p>
  );
}
