import { PartitionHeadline } from '../../features/controls/faults/lazy.js';
import { ViolationHeadline } from '../../features/panels/violations/lazy.js';
import { ChallengeGoalButton, ScenarioHeadline } from '../../features/course/scenarios/lazy.js';
import { CurrentEventHeadline } from '../../diagrams/headline/event-headline.js';
import { MembershipHeadline } from '../../features/controls/members/lazy.js';
import { SenderNoteHeadline } from '../../features/sharing/share/lazy.js';
import {
  LoadProblemsBanner,
  LoadProgressBanner,
  LoadWarningsBanner,
} from '../../navigation/lazy.js';
import { PredictionHeadline } from '../../features/controls/predict/lazy.js';
import { NodeViewHeadline } from '../../features/panels/server-knowledge/lazy.js';
import { ClickedEntryHeadline } from '../../features/controls/why/lazy.js';
import { ClassSlideHeadline } from '../../features/presenting/class/lazy.js';
import type { HeadlineKind } from '../../diagrams/headline/headline-source.js';
import { NewcomerGreeting } from './newcomer-greeting.js';

const HEADLINE_COMPONENTS = {
  'load-progress': LoadProgressBanner,
  'load-problems': LoadProblemsBanner,
  'load-warnings': LoadWarningsBanner,
  'sender-note': SenderNoteHeadline,
  broken: () => <ViolationHeadline ChallengeGoalButton={ChallengeGoalButton} />,
  tool: PartitionHeadline,
  question: PredictionHeadline,
  'node-view': NodeViewHeadline,
  entry: ClickedEntryHeadline,
  description: ScenarioHeadline,
  stop: ScenarioHeadline,
  'class-slide': ClassSlideHeadline,
  members: MembershipHeadline,
  // The reading column has the step's text.
  lesson: () => null,
  greeting: NewcomerGreeting,
  run: CurrentEventHeadline,
};

/** Shows the headline of the given kind. */
export function HeadlineOfKind({ kind }: { readonly kind: HeadlineKind }) {
  const Component = HEADLINE_COMPONENTS[kind];
  return <Component />;
}
