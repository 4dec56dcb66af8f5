import { Suspense } from 'react';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { useHeadlineContent } from '../../../diagrams/headline/use-headline-content.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { PresentedBugName } from './presented-bug-name.js';
import { RerunWithoutBugButton } from './rerun-button.js';

/** Explains how a bug has crashed a server or held up the cluster, and offers to run again without the bug. */
export function HarmHeadline({ event }: { readonly event: number }) {
  const { title, why } = useHeadlineContent();
  return (
    <>
      <HeadlineText title={title} why={why}>
        <PresentedBugName />
        <WhyButton />
      </HeadlineText>
      <div className="headline-actions">
        <Suspense>
          <RerunWithoutBugButton event={event} />
        </Suspense>
      </div>
    </>
  );
}
