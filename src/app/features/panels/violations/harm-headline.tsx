import { Suspense } from 'react';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { useHeadlineContent } from '../../../diagrams/headline/use-headline-content.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { useAppState, useWords } from '../../../ui/app-context.js';
import { RerunWithoutBugButton } from './rerun-button.js';
import { withBugName } from './violation-notice.js';

/** Explains how a bug has crashed a server or held up the cluster, and offers to run again without the bug. */
export function HarmHeadline({ event }: { readonly event: number }) {
  const words = useWords();
  const { title, why: reason = '' } = useHeadlineContent();
  const why = useAppState((state) => withBugName(reason, state, words));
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
