import { Check } from 'lucide-react';
import { Suspense, useMemo, type ReactNode } from 'react';
import { firstRerunDifference } from '../../../../core/history/corrected-rerun.js';
import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import { useApp, useWords, useAppState } from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';
import { useViolationProofWords } from './words.js';
import { MenuButton } from '../../../ui/menu.js';
import { BranchComparison } from '../../controls/branches/branch-comparison.js';

interface Props {
  readonly originalBranch: number;
  /** Says where the rerun of a recording differs from that recording. */
  readonly recordingDifference: ReactNode;
}

/** Shows the result of rerunning a branch without its bug, including where the two branches first differ. */
export function RerunWithoutBugResult({ originalBranch, recordingDifference }: Props) {
  const words = useViolationProofWords().rerun;
  const { raftarium } = useApp();
  const endTime = useAppState((state) => state.branch.tip.world.time);
  const { isRecorded } = raftarium.run();

  function playFromFork(): void {
    raftarium.seekEvent(raftarium.branch().fork);
    raftarium.play();
  }

  return (
    <section className="rerun-result" role="status">
      <p className="line">
        <Check size={16} strokeWidth={3} aria-hidden="true" /> {words.title}
      </p>
      <h2 className="section-title">{words.holds(formatMs(endTime))}</h2>
      <Suspense>
        {isRecorded ? recordingDifference : <FirstDifference originalBranch={originalBranch} />}
      </Suspense>
      <div className="choices row">
        <button type="button" className="primary" onClick={playFromFork}>
          {words.watch}
        </button>
        <MenuButton label={words.compare} button={words.compare}>
          {() => <BranchComparison otherBranchId={originalBranch} />}
        </MenuButton>
      </div>
    </section>
  );
}

/** The first event that only one of the two branches has. */
function FirstDifference({ originalBranch }: { readonly originalBranch: number }) {
  const words = useViolationProofWords().rerun;
  const { facts } = useWords();
  const { raftarium } = useApp();
  const branch = useAppState((state) => state.branch.id);
  const difference = useMemo(
    () => firstRerunDifference(raftarium.run(), originalBranch, branch),
    [branch, raftarium, originalBranch],
  );
  if (difference === null) return null;
  const { isInRerun, timedFact } = difference;
  const time = formatMs(timedFact.at);
  return (
    <p>
      {isInRerun ? words.instead(time) : words.not(time)}{' '}
      <q>{formatFactTitle(facts, timedFact.fact)}</q>
    </p>
  );
}
