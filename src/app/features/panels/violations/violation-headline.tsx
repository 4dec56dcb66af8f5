import { Suspense, useEffect, type ReactNode } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { PAPER_SECTION_BY_PROPERTY } from '../../../../teaching/explain/violations/violation-proof.js';
import { PAPER_SAFETY_PROPERTIES } from '../../../../core/safety/check-safety.js';
import { isBuiltInChallenge } from '../../../../teaching/scenarios/challenge-names.js';
import { useApp, useWords, useAppState } from '../../../ui/app-context.js';
import { useHeadlineContent } from '../../../diagrams/headline/use-headline-content.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { usePrimaryViolation } from './use-primary-violation.js';
import { PresentedBugName } from './presented-bug-name.js';
import { RerunWithoutBugButton } from './rerun-button.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { HarmHeadline } from './harm-headline.js';
import { violationNoticeOf } from './violation-notice.js';

interface Props {
  /** In a challenge, this is shown instead of the usual button, which it gets as its child. */
  readonly ChallengeGoalButton: (props: { readonly children: ReactNode }) => Markup;
}

/**
 * Reports a violated safety property. At the violating event, the headline explains the violation. At later events, a
 * notice appears beside the normal headline. The "Why?" button shows the steps that led to the violation. If no
 * property is violated, the run is broken because a bug has crashed a server or held up the cluster.
 */
export function ViolationHeadline({ ChallengeGoalButton }: Props) {
  const words = useWords();
  const moment = useAppState((state) => state.moment);
  const headline = useHeadlineContent();
  const isInChallenge = useAppState(
    ({ runDescription }) =>
      runDescription !== null &&
      (isBuiltInChallenge(runDescription.name) || runDescription.challenge !== undefined),
  );
  const { violations } = moment.safety;
  const [first] = violations;
  const primary = usePrimaryViolation(violations);
  const notice = useAppState(
    (state) => primary && violationNoticeOf(state, primary, words),
    shallow,
  );
  const current = notice?.violation.event === moment.world.events ? notice.violation : undefined;
  const name = notice?.name;
  const { announcer } = useApp();
  // Announce the violated property, because the event's own announcement has only the headline.
  useEffect(() => {
    if (current !== undefined) announcer.announceNow(name ?? '');
  }, [announcer, current, name]);
  if (first === undefined || notice === undefined)
    return <HarmHeadline event={moment.world.events} />;
  const { violation, text } = notice;
  const rerunButton = <RerunWithoutBugButton event={first.event} />;
  const section = words.sections(PAPER_SECTION_BY_PROPERTY[violation.property]);
  const isInFigure3 = PAPER_SAFETY_PROPERTIES.some((one) => one === violation.property);
  return (
    <>
      <HeadlineText
        title={headline.title}
        why={text}
        cite={isInFigure3 ? `${section}, Figure 3` : section}
      >
        <PresentedBugName />
        <WhyButton />
      </HeadlineText>
      <div className="headline-actions">
        <Suspense>
          {' '}
          {isInChallenge ? <ChallengeGoalButton>{rerunButton}</ChallengeGoalButton> : rerunButton}
        </Suspense>
      </div>
    </>
  );
}
