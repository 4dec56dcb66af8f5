import { ViolationPanel } from '../../features/bug-lab/lazy.js';
import { CausesPanel } from '../../features/causes/lazy.js';
import { LinkInspector } from '../../features/faults/lazy.js';
import { MessageInspector, NodeInspector } from '../../features/inspector/lazy.js';
import type { DiagramSelection } from '../../store/app-state.js';
import { useAppState, useIsRecorded, useWords } from '../../ui/app-context.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';

/** The causes of the explained event, or else the selected element. A violation's evidence precedes the causes. */
export function InspectTab() {
  const { tabs } = useWords();
  const isExplaining = useCausalChain() !== null;
  const selection = useAppState((state) => state.selection);
  const isRecorded = useIsRecorded();
  // The wrong steps of a recorded run are in its Story.
  const hasVerdict = useAppState(
    ({ branch }) =>
      branch.parent !== null || (!isRecorded && branch.tip.safety.violations.length > 0),
  );
  if (!isExplaining && selection !== null) return <SelectionInspector selection={selection} />;
  return (
    <>
      {hasVerdict && <ViolationPanel />}
      {isExplaining ? <CausesPanel /> : <p className="empty">{tabs.nothingSelected}</p>}
    </>
  );
}

function SelectionInspector({ selection }: { readonly selection: DiagramSelection }) {
  switch (selection.kind) {
    case 'link':
      return <LinkInspector from={selection.from} to={selection.to} />;
    case 'message':
      return <MessageInspector exchange={selection.exchange} />;
    case 'node':
      return <NodeInspector id={selection.id} />;
  }
}
