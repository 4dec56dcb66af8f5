import { PanicPanel, ViolationPanel } from '../../features/panels/violations/lazy.js';
import { CausesPanel } from '../../features/controls/why/lazy.js';
import { LinkInspector } from '../../features/controls/faults/lazy.js';
import { Inspector } from '../../features/panels/inspect/lazy.js';
import { ReplacedWrongStepNotice } from '../../features/real-systems/recordings/lazy.js';
import { useAppState, useIsRecorded } from '../../ui/app-context.js';
import { revealedViolations } from '../../ui/use-story-items.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';

/**
 * The Inspect tab. It shows an event's causes if the user has asked for them, and otherwise the selected element or the
 * current step. The evidence for a safety violation, or the bug behind a crash, appears above the causes.
 */
export function InspectTab() {
  const chain = useCausalChain();
  const isExplaining = chain !== null;
  const selection = useAppState((state) => state.selection);
  const isRecorded = useIsRecorded();
  // Skip a recording's violations here, because the Story tab already reports them.
  const hasVerdict = useAppState(
    (state) =>
      state.branch.parent !== null || (!isRecorded && revealedViolations(state).length > 0),
  );
  if (!isExplaining && selection?.kind === 'link')
    return <LinkInspector from={selection.from} to={selection.to} />;
  return (
    <>
      {chain?.fact?.kind === 'panicked' ? (
        <PanicPanel event={chain.effect} />
      ) : (
        hasVerdict &&
        (isExplaining || selection === null) && (
          <ViolationPanel recordingDifference={<ReplacedWrongStepNotice />} />
        )
      )}
      {isExplaining ? <CausesPanel /> : <Inspector />}
    </>
  );
}
