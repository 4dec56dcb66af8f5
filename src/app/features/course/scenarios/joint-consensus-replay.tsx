import { Fragment, Suspense } from 'react';
import { findOriginalOfRerun } from '../../../../core/history/corrected-rerun.js';
import { findMissingJointQuorums } from '../../../../teaching/scenarios/missing-joint-quorums.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { loadViolations } from '../../panels/violations/lazy.js';
import { useScenarioWords } from './words.js';
import { VoterSetTallies } from '../../controls/members/lazy.js';

/**
 * If the current branch is a replay with joint consensus, returns the id of the original branch. Otherwise, returns
 * null.
 */
export function useReplaySourceBranchId(): number | null {
  const { raftarium } = useApp();
  return findOriginalOfRerun(
    raftarium.run(),
    useAppState(({ branch }) => branch.id),
  );
}

/** Replays the actions that solved the membership challenge, this time with joint consensus. */
export function JointConsensusReplayButton({ solvedAt }: { readonly solvedAt: number }) {
  const { raftarium } = useApp();
  const { joint } = useScenarioWords();
  async function replay(): Promise<void> {
    raftarium.seekEvent(solvedAt);
    const { openRerunWithoutBug } = await loadViolations();
    await openRerunWithoutBug(raftarium, raftarium.playhead().moment, joint.title);
    raftarium.selectTab('story');
  }
  return (
    <div className="subject-actions row">
      <button type="button" className="primary" onClick={() => void replay()}>
        {joint.replay}
      </button>
    </div>
  );
}

const focus = (element: HTMLElement | null) => element?.focus();

/**
 * Shows the result of the replay with joint consensus: which set of voters lacks a majority. The component takes the
 * focus, because it replaces the replay button.
 */
export function JointConsensusReplayResult({
  originalBranch,
}: {
  readonly originalBranch: number;
}) {
  const { raftarium } = useApp();
  const { joint } = useScenarioWords();
  const missingQuorums = findMissingJointQuorums(useAppState(({ moment }) => moment.world));
  return (
    <div className="joint-replay" tabIndex={-1} ref={focus}>
      <h3 className="spread">{joint.title}</h3>
      {missingQuorums.map((missing) => (
        <Fragment key={`${missing.node} ${missing.set}`}>
          <p>
            <b>{joint.missing[missing.set]}</b> {joint[missing.of](missing)}
          </p>
          <Suspense>
            <VoterSetTallies voters={[missing.voters]} ids={missing.supporters} />
          </Suspense>
        </Fragment>
      ))}
      {missingQuorums.length === 0 && <p>{joint.none}</p>}
      <div className="subject-actions row">
        <button type="button" onClick={() => raftarium.goToBranch(originalBranch)}>
          {joint.back}
        </button>
      </div>
    </div>
  );
}
