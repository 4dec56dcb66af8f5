import type { ReactNode } from 'react';
import { findOriginalOfRerun } from '../../../../core/history/corrected-rerun.js';
import { useCausalChain } from '../../../ui/use-causal-chain.js';
import { useApp, useWords, useAppState, useIsLive } from '../../../ui/app-context.js';
import { revealedViolations } from '../../../ui/use-story-items.js';
import { formatMs } from '../../../ui/formatting.js';
import { usePrimaryViolation } from './use-primary-violation.js';
import { ViolationEvidencePanel } from './violation-evidence.js';
import { RerunWithoutBugResult } from './rerun-result.js';
import { violationHeadline } from './violation-notice.js';
import './violation-panel.css';

/**
 * The violation that the user asked about, with its evidence. On a rerun without the bug, shows that result instead.
 */
export function ViolationPanel({
  recordingDifference,
}: {
  readonly recordingDifference: ReactNode;
}) {
  const words = useWords();
  const { raftarium } = useApp();
  const branch = useAppState((state) => state.branch.id);
  const isLive = useIsLive();
  const violations = useAppState(revealedViolations);
  const primary = usePrimaryViolation(violations);
  const chain = useCausalChain();
  const explainedEvent = chain?.violationEvent ?? chain?.effect;
  const violation = violations.findLast(({ event }) => event === explainedEvent) ?? primary;
  if (violation === undefined) {
    const originalBranch = isLive ? null : findOriginalOfRerun(raftarium.run(), branch);
    return originalBranch === null ? null : (
      <RerunWithoutBugResult
        key={branch}
        originalBranch={originalBranch}
        recordingDifference={recordingDifference}
      />
    );
  }
  const name = words.safety.violatedAt(words.safety.properties[violation.property]);
  return (
    <section className="violation-panel" aria-label={name}>
      <p className="violated">
        {name} <span>{words.safety.at(formatMs(violation.at))}</span>
      </p>
      <h2 className="section-title">{violationHeadline(words.facts, violation).title}</h2>
      <ViolationEvidencePanel key={`${branch} ${violation.event}`} violation={violation} />
    </section>
  );
}
