import type { ReactNode } from 'react';
import { membersIn, stepOf } from '../../../teaching/explain/members/change.js';
import { leaderOf, rulesOf } from '../../../core/simulation/world.js';
import { useIsSeen, useStill, useWatched } from '../../ui/app-context.js';
import { zonesOf } from './columns.js';
import { changeIn, useData, useMemberWords } from './hooks.js';
import { Sketch } from './sketch.js';
import './cards.css';

const HEIGHT = 8.5;

/**
 * The steps of a change, with the current one highlighted. Without a change or enough `room` in em, this shows its
 * children.
 */
export function ChangeSteps({
  room,
  children,
}: {
  readonly room: number;
  readonly children: ReactNode;
}): ReactNode {
  const { three, steps: names } = useMemberWords();
  const world = useStill();
  const change = useData(changeIn);
  const [isSeen, isWatched] = [useIsSeen(), useWatched()];
  if (change === null || room < HEIGHT) return children;
  const rules = rulesOf(world, (leaderOf(world) ?? world.servers[0])?.id);
  const now = stepOf(membersIn(world), change);
  const [leaving, , joining] = zonesOf(change);
  const changed = leaving.length + joining.length;
  // Other systems may skip the joint step for a single server.
  if ((isSeen || isWatched) && now !== 'joint') return children;
  const isJoint =
    now === 'joint' || (rules.changesVoters() === 'joint' && rules.needsJoint(changed));
  const voters = { old: change[0], joint: change.flat(), new: change[1] };
  const steps = isJoint ? (['old', 'joint', 'new'] as const) : (['old', 'new'] as const);
  return (
    <section className="change-steps">
      <h2>{isJoint ? three.title : three.direct}</h2>
      <ol>
        {steps.map((step, i) => (
          <li key={step} aria-current={step === now && 'step'}>
            <p>
              <b>
                {i + 1}. {names[step]}
              </b>{' '}
              {step === now && <small>{three.now(leaderOf(world)?.id)}</small>}
            </p>
            <Sketch change={change} ids={voters[step]} step={step} />
            <small>{step === 'joint' ? three.agree : three.decide(voters[step])}</small>
          </li>
        ))}
      </ol>
    </section>
  );
}
