import { Suspense } from 'react';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { useHeadlineContent } from '../../../diagrams/headline/use-headline-content.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { RerunWithoutBugButton } from './rerun-button.js';

/** Explains the event in which a bug crashes a server, and offers to run again without the bug. */
export function PanicHeadline({ event }: { readonly event: number }) {
  const { title, why } = useHeadlineContent();
  return (
    <>
      <HeadlineText title={title} why={why}>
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
