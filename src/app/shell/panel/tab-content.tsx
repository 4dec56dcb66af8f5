import type { ReactNode } from 'react';
import type { PanelTab } from '../../store/app-state.js';
import { useActiveToolTab, useIsRecorded, useAppState } from '../../ui/app-context.js';
import { findLeader } from '../../../core/simulation/world.js';
import { ManualModePanel, LinkInspector } from '../../features/faults/lazy.js';
import { EventFeed, VotesByTerm } from '../../features/feed/lazy.js';
import { ViolationPanel } from '../../features/bug-lab/lazy.js';
import { LessonCard } from '../../features/lesson/lazy.js';
import { PredictionPanel } from '../../features/predict/lazy.js';
import { TraceReportPanel } from '../../features/trace-report/lazy.js';
import { RunDescriptionCard } from '../../features/scenarios/lazy.js';
import { MembershipPanel } from '../../features/members/lazy.js';
import { MessageInspector, NodeInspector } from '../../features/inspector/lazy.js';
import { PseudocodePanel } from '../../features/pseudocode/lazy.js';
import { CausesPanel } from '../../features/causes/lazy.js';

const CONTENT_BY_TAB: Readonly<Record<PanelTab, () => ReactNode>> = {
  story: StoryTab,
  inspect: InspectTab,
  votes: () => <VotesByTerm />,
  rules: PseudocodePanel,
};

/** The content of a tab. */
export function PanelTabContent({ tab }: { readonly tab: keyof typeof CONTENT_BY_TAB }) {
  const Component = CONTENT_BY_TAB[tab];
  return <Component />;
}

function StoryTab() {
  const hasSubject = useAppState((state) => state.subject !== null);
  if (useActiveToolTab() !== null) return <ToolTab />;
  return hasSubject ? <SubjectTab /> : <EventFeed />;
}

function InspectTab() {
  return useAppState((state) => state.causalChain !== null) ? <CausesTab /> : <SelectionTab />;
}

/** The description of the run or, for a recorded run, its judgement. */
function SubjectTab() {
  const isLesson = useAppState((state) => state.subject?.lesson !== undefined);
  if (useIsRecorded()) return <TraceReportPanel />;
  return isLesson ? <LessonCard /> : <RunDescriptionCard />;
}

/** The choices of the current tool: the next event, a prediction, or the members. */
function ToolTab() {
  const toolTab = useActiveToolTab();
  if (toolTab === 'members') return <MembershipPanel />;
  return toolTab === 'predict' ? <PredictionPanel /> : <ManualModePanel />;
}

/** The causes of an event. If a safety property is violated, its causes come first. */
function CausesTab() {
  const isRecorded = useIsRecorded();
  // In a recorded run, wrong steps have their own tab.
  const hasVerdict = useAppState(
    ({ branch }) =>
      branch.parent !== null || (!isRecorded && branch.tip.safety.violations.length > 0),
  );
  return (
    <>
      {hasVerdict && <ViolationPanel />}
      <CausesPanel />
    </>
  );
}

/** The selected element or, by default, the leader or the first node. */
function SelectionTab() {
  const selection = useAppState((state) => state.selection);
  const defaultNodeId = useAppState(
    ({ moment: { world } }) => findLeader(world)?.id ?? world.servers[0]?.id,
  );
  switch (selection?.kind) {
    case 'link':
      return <LinkInspector from={selection.from} to={selection.to} />;
    case 'message':
      return <MessageInspector exchange={selection.exchange} />;
    case 'node':
      return <NodeInspector id={selection.id} />;
    default:
      return defaultNodeId === undefined ? null : <NodeInspector id={defaultNodeId} />;
  }
}
