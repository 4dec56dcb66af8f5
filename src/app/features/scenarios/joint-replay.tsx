import { Fragment, Suspense } from 'react';
import { repeatedBy } from '../../../core/history/rerun.js';
import { shortfallsIn } from '../../../teaching/scenarios/missing-quorums.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { loadBugLab } from '../bug-lab/lazy.js';
import { useScenarioWords } from './words.js';
import { Tallies } from '../members/lazy.js';

/** The id of the branch that the current one replays with joint consensus; null if it replays none. */
export function useRepeated(): number | null {
  const { raftarium } = useApp();
  return repeatedBy(
    raftarium.run(),
    useSlice(({ branch }) => branch.id),
  );
}

/** Replays the actions that solved the membership challenge, this time with joint consensus. */
export function ReplayButton({ solvedAt }: { readonly solvedAt: number }) {
  const { raftarium } = useApp();
  const { joint } = useScenarioWords();
  async function replay(): Promise<void> {
    raftarium.seek(solvedAt);
    const { mend } = await loadBugLab();
    await mend(raftarium, raftarium.playhead().moment, joint.title);
    raftarium.turnTo('subject');
  }
  return (
    <div className="subject-actions">
      <button type="button" className="primary" onClick={() => void replay()}>
        {joint.replay}
      </button>
    </div>
  );
}

const focus = (element: HTMLElement | null) => element?.focus();

/**
 * Names the missing majority that stops the replayed actions. It takes the focus, because it replaces the replay
 * button.
 */
export function JointReplay({ repeated }: { readonly repeated: number }) {
  const { raftarium } = useApp();
  const { joint } = useScenarioWords();
  const shortfalls = shortfallsIn(useSlice(({ moment }) => moment.world));
  return (
    <div className="joint-replay" tabIndex={-1} ref={focus}>
      <h3>{joint.title}</h3>
      {shortfalls.map((one) => (
        <Fragment key={`${one.node} ${one.set}`}>
          <p>
            <b>{joint.missing[one.set]}</b> {joint[one.of](one)}
          </p>
          <Suspense>
            <Tallies voters={[one.voters]} ids={one.supporters} />
          </Suspense>
        </Fragment>
      ))}
      {shortfalls.length === 0 && <p>{joint.none}</p>}
      <div className="subject-actions">
        <button type="button" onClick={() => raftarium.goToBranch(repeated)}>
          {joint.back}
        </button>
      </div>
    </div>
  );
}
