import { Suspense } from 'react';
import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import {
  LiveActionErrorNotice,
  LiveClusterButtons,
} from '../../features/real-systems/live-cluster/lazy.js';
import { ChallengeSolvedButton, ScenarioButtons } from '../../features/course/scenarios/lazy.js';
import { isInClass } from '../../store/modes/class-item.js';
import { useWords, useAppState, useIsLive, useIsRecorded } from '../../ui/app-context.js';
import { FastForwardNote } from '../../ui/fast-forward-note.js';
import { CurrentEventHeadline } from '../../diagrams/headline/event-headline.js';
import {
  headlineKindOf,
  showsFinding,
  type HeadlineKind,
} from '../../diagrams/headline/headline-source.js';
import { senderOfDroppableMessages } from '../../store/playback/drop-offer.js';
import { nextStop } from '../../store/playback/scenario-stops.js';
import { isSharedEnd } from '../../store/playback/shared-end.js';
import { WatchFromStartButton } from './watch-from-start-button.js';
import { CycleCureButton, offeredCureOf } from './cycle-cure-button.js';
import { DropMessagesButton } from './drop-messages-button.js';
import { ExtraShareContext } from '../../diagrams/headline/headline-contexts.js';
import { extraShareOf } from './extra-share.js';
import { HeadlineOfKind } from './headline-of-kind.js';
import { FirstLessonOffer } from './newcomer-greeting.js';
import { currentPageMode } from '../../store/modes/page-modes.js';

/**
 * While the code for these kinds of headline loads, the current event's headline is not shown as a placeholder. It is
 * unrelated to an author's text, and in one server's view it could reveal what that server cannot know.
 */
const KINDS_WITHOUT_PLACEHOLDER: ReadonlySet<HeadlineKind> = new Set<HeadlineKind>([
  'description',
  'stop',
  'class-slide',
  'node-view',
]);

/**
 * Shows what is happening now, and why. More urgent messages replace the headline temporarily instead of overlapping
 * it.
 */
export function HeadlineBar() {
  const { label } = useWords().headline;
  const kind = useAppState(headlineKindOf);
  const extraShare = useAppState(extraShareOf);
  const inClass = useAppState(isInClass);
  const followsScenario =
    useAppState(
      (state) => state.runDescription?.outline !== undefined || nextStop(state) !== null,
    ) &&
    (['description', 'stop', 'entry', 'run'].includes(kind) || (inClass && kind === 'broken'));
  const isChallenge = useAppState(
    ({ runDescription }) => runDescription !== null && hasChallengeGoal(runDescription),
  );
  const isBroken = useAppState(({ moment }) => moment.safety.violations.length > 0);
  const isFinding = useAppState(showsFinding);
  const isPresenting = useAppState((state) => state.presenting);
  const isLive = useIsLive();
  const isRecorded = useIsRecorded();
  const sender = useAppState((state) =>
    kind === 'run' ? senderOfDroppableMessages(state, isRecorded) : null,
  );
  const offersToWatch = useAppState(
    (state) => !state.playing && state.tool === null && isSharedEnd(state, state.moment),
  );
  const cure = useAppState((state) => (sender === null ? offeredCureOf(state) : null));
  const offersLesson =
    useAppState((state) => state.embedding === 'none' && currentPageMode(state) === null) &&
    kind === 'run' &&
    sender === null &&
    cure === null &&
    !offersToWatch;
  return (
    <section
      className={`headline-bar by-${(kind === 'stop' || isFinding) && isBroken ? 'broken' : kind}`}
      aria-label={label}
    >
      <ExtraShareContext value={extraShare}>
        <Suspense fallback={KINDS_WITHOUT_PLACEHOLDER.has(kind) ? null : <CurrentEventHeadline />}>
          <HeadlineOfKind kind={kind} />
        </Suspense>
      </ExtraShareContext>
      <FastForwardNote />
      {((kind === 'greeting' && !isPresenting) || offersLesson) && <FirstLessonOffer />}
      {cure !== null && !offersToWatch && <CycleCureButton cure={cure} />}
      {sender !== null && <DropMessagesButton sender={sender} />}
      {offersToWatch && sender === null && <WatchFromStartButton />}
      <Suspense>{followsScenario && sender === null && <ScenarioButtons />}</Suspense>
      <Suspense>
        {isChallenge && kind === 'run' && sender === null && !offersToWatch && (
          <ChallengeSolvedButton />
        )}
      </Suspense>
      <Suspense>{isLive && <LiveActionErrorNotice />}</Suspense>
      <Suspense>{isLive && <LiveClusterButtons />}</Suspense>
    </section>
  );
}
