import type { ReactNode } from 'react';
import type { Tab } from '../../store/state.js';
import { useChoosing, useIsSeen, useSlice } from '../../ui/app-context.js';
import { leaderOf } from '../../../core/simulation/world.js';
import { HandPanel, LinkInspector } from '../../features/faults/lazy.js';
import { Feed, VotesByTerm } from '../../features/feed/lazy.js';
import { Verdict } from '../../features/bug-lab/lazy.js';
import { LessonCard } from '../../features/lesson/lazy.js';
import { PredictPanel } from '../../features/predict/lazy.js';
import { RecordedVerdict } from '../../features/trace-report/lazy.js';
import { SubjectCard } from '../../features/scenarios/lazy.js';
import { MembersPanel } from '../../features/members/lazy.js';
import { MessageInspector, NodeInspector } from '../../features/inspector/lazy.js';
import { CodePanel } from '../../features/pseudocode/lazy.js';
import { CausesPanel } from '../../features/causes/lazy.js';

const CONTENT: Readonly<Record<Exclude<Tab, 'log'>, () => ReactNode>> = {
  subject: AboutRun,
  tool: Tool,
  state: Selected,
  causes: Causes,
  votes: () => <VotesByTerm />,
  events: Feed,
  code: CodePanel,
};

/** The content of a tab. */
export function Content({ tab }: { readonly tab: keyof typeof CONTENT }) {
  const Shown = CONTENT[tab];
  return <Shown />;
}

/** The description of the run or, for a recorded run, its judgement. */
function AboutRun() {
  const isLesson = useSlice((state) => state.subject?.lesson !== undefined);
  if (useIsSeen()) return <RecordedVerdict />;
  return isLesson ? <LessonCard /> : <SubjectCard />;
}

/** The choices of the current tool: the next event, a prediction, or the members. */
function Tool() {
  const choosing = useChoosing();
  if (choosing === 'members') return <MembersPanel />;
  return choosing === 'predict' ? <PredictPanel /> : <HandPanel />;
}

/** The causes of an event. If a safety property is violated, its causes come first. */
function Causes() {
  const isSeen = useIsSeen();
  // In a recorded run, wrong steps have their own tab.
  const judged = useSlice(
    ({ branch }) => branch.parent !== null || (!isSeen && branch.tip.safety.violations.length > 0),
  );
  return (
    <>
      {judged && <Verdict />}
      <CausesPanel />
    </>
  );
}

/** The selected element or, by default, the leader or the first node. */
function Selected() {
  const selection = useSlice((state) => state.selection);
  const first = useSlice(({ moment: { world } }) => leaderOf(world)?.id ?? world.servers[0]?.id);
  switch (selection?.kind) {
    case 'link':
      return <LinkInspector from={selection.from} to={selection.to} />;
    case 'message':
      return <MessageInspector exchange={selection.exchange} />;
    case 'node':
      return <NodeInspector id={selection.id} />;
    default:
      return first === undefined ? null : <NodeInspector id={first} />;
  }
}
