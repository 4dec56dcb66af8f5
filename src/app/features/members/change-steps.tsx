import type { ReactNode } from 'react';
import {
  displayedConfiguration,
  phaseOfConfiguration,
} from '../../../teaching/explain/members/voter-change.js';
import { findLeader, rulesOf } from '../../../core/simulation/world.js';
import { useIsRecorded, useWorldIgnoringTimers, useIsLive } from '../../ui/app-context.js';
import { leavingStayingJoining } from './change-columns-layout.js';
import { visibleMembershipChange, useDeepEqualSlice, useMemberWords } from './hooks.js';
import { MembershipChangeThumbnail } from './change-thumbnail.js';
import './cards.css';

const MIN_HEIGHT_EM = 8.5;

/**
 * The steps of a change, with the current one highlighted. Without a change or enough `room` in em, this shows its
 * children.
 */
export function MembershipChangeSteps({
  room,
  children,
}: {
  readonly room: number;
  readonly children: ReactNode;
}): ReactNode {
  const { three, steps: names } = useMemberWords();
  const world = useWorldIgnoringTimers();
  const change = useDeepEqualSlice(visibleMembershipChange);
  const [isRecorded, isLive] = [useIsRecorded(), useIsLive()];
  if (change === null || room < MIN_HEIGHT_EM) return children;
  const rules = rulesOf(world, (findLeader(world) ?? world.servers[0])?.id);
  const currentStep = phaseOfConfiguration(displayedConfiguration(world), change);
  const [leaving, , joining] = leavingStayingJoining(change);
  const changedCount = leaving.length + joining.length;
  // Other systems may skip the joint step for a single server.
  if ((isRecorded || isLive) && currentStep !== 'joint') return children;
  const isJoint =
    currentStep === 'joint' ||
    (rules.changesVoters() === 'joint' && rules.needsJoint(changedCount));
  const voters = { old: change[0], joint: change.flat(), new: change[1] };
  const steps = isJoint ? (['old', 'joint', 'new'] as const) : (['old', 'new'] as const);
  return (
    <section className="change-steps">
      <h2>{isJoint ? three.title : three.direct}</h2>
      <ol>
        {steps.map((step, i) => (
          <li key={step} aria-current={step === currentStep && 'step'}>
            <p>
              <b>
                {i + 1}. {names[step]}
              </b>{' '}
              {step === currentStep && <small>{three.now(findLeader(world)?.id)}</small>}
            </p>
            <MembershipChangeThumbnail change={change} ids={voters[step]} step={step} />
            <small>{step === 'joint' ? three.agree : three.decide(voters[step])}</small>
          </li>
        ))}
      </ol>
    </section>
  );
}
