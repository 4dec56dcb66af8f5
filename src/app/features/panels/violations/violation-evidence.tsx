import { useMemo } from 'react';
import {
  collectViolationEvidence,
  type ViolationEvidence,
} from '../../../../teaching/explain/violations/violation-evidence.js';
import { findProofGap } from '../../../../teaching/explain/violations/proof-gap.js';
import { buildViolationProof } from '../../../../teaching/explain/violations/violation-proof.js';
import { activeBugsAt } from '../../../../core/history/corrected-rerun.js';
import {
  diffAgainstCorrectLines,
  BUG_DIFFS,
  MEMORY_ONLY_DIFF,
} from '../../../../teaching/bug-lab/bug-diffs.js';
import type { Moment } from '../../../../core/history/moment.js';
import { hasFixedMembers } from '../../../../core/raft/node.js';
import type { SafetyViolation } from '../../../../core/safety/check-safety.js';
import { useApp, useWords, useAppState } from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';
import { PseudocodeDiff } from './pseudocode-diff.js';
import { useBugLabWords, useViolationProofWords } from './words.js';

/** The steps that led to a violation, the bug behind it, and the proof. */
export function ViolationEvidencePanel({ violation }: { readonly violation: SafetyViolation }) {
  const words = useViolationProofWords();
  const { raftarium } = useApp();
  const branch = useAppState((state) => state.branch.id);
  const { violationMoment, evidence, argument } = useMemo(() => {
    const run = raftarium.runSource();
    const moment = run.at(branch, violation.event);
    const steps = collectViolationEvidence(run, branch, violation);
    const proofGap = findProofGap(violation, buildViolationProof(moment, violation), steps);
    const { servers } = moment.world;
    const size = servers.every(({ node }) => hasFixedMembers(node)) ? servers.length : null;
    const why = words.why(violation.property, proofGap, size);
    return { violationMoment: moment, evidence: steps, argument: why };
  }, [branch, raftarium, violation, words]);
  const currentEvent = useAppState((state) => state.moment.world.events);
  const firstWrongStep = evidence.find((item) => item.wrong) ?? evidence.at(-1);
  const { safety } = useWords();
  // Count the violating event as a cause only if it is the first wrong step. After an earlier wrong step, a node can
  // violate the property while following every rule.
  const isCause = ({ event }: ViolationEvidence) =>
    event < violation.event || firstWrongStep?.event === event;
  const effects = evidence.filter((item) => item.wrong && !isCause(item));
  const violatingStep = effects.find(({ step }) => step.kind === 'leader') ?? effects.at(-1);
  return (
    <section className="proof" aria-label={words.title}>
      <h3 className="spread">
        {words.evidence} <span className="note">{words.goThere}</span>
      </h3>
      <ol className="evidence">
        {evidence.map((item) => {
          const { at, event, step } = item;
          const isWrong = item.wrong && isCause(item);
          const isViolatingStep = item === violatingStep;
          const sentence = words.step(step);
          const effectClass = isViolatingStep ? 'violating-step' : '';
          return (
            <li key={`${event} ${sentence}`} className={isWrong ? 'wrong' : effectClass}>
              <button
                className="list-button"
                type="button"
                ref={item === firstWrongStep && event === currentEvent ? revealStep : undefined}
                aria-current={event === currentEvent ? 'step' : undefined}
                onClick={() => raftarium.seekKeepingCauses(event)}
              >
                <time className="note">{formatMs(at)}</time>
                <i aria-hidden="true" />
                <span>
                  {isWrong && <span className="in-words">{words.wrongStep}: </span>}
                  {sentence}
                  {isViolatingStep && (
                    <b> {safety.violatedAt(safety.properties[violation.property])}</b>
                  )}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
      {evidence.some(({ step }) => step.kind === 'timeout') ? (
        <p>{words.noBugWithForcedTimer}</p>
      ) : (
        <RootCause violationMoment={violationMoment} />
      )}
      <EvidenceButtons violation={violation} firstWrongStep={firstWrongStep} />
      <h3 className="spread">{argument.title}</h3>
      <p className="argument muted">{argument.text}</p>
    </section>
  );
}

function revealStep(button: HTMLElement | null): void {
  button?.scrollIntoView({ block: 'nearest' });
}

/** The cause of the violation: an active bug, edited lines, or a cluster without a disk. */
export function RootCause({ violationMoment }: { readonly violationMoment: Moment }) {
  const words = useViolationProofWords();
  const labWords = useBugLabWords();
  const bugNames = useWords().bugNames;
  const activeBugs = activeBugsAt(violationMoment);
  if (activeBugs.length > 0) {
    return activeBugs.map(({ mistake, node }) => (
      <section className="row" key={`${mistake} ${node}`}>
        <h3 className="spread">
          {words.bug(bugNames[mistake])}{' '}
          {node !== null && (
            <span translate="no" className="note">
              {node}
            </span>
          )}
        </h3>
        <PseudocodeDiff lines={BUG_DIFFS[mistake]} />
        <p>{labWords.descriptions[mistake]}</p>
      </section>
    ));
  }
  const diff = diffAgainstCorrectLines(violationMoment.world.edits);
  if (diff.length > 0) {
    return (
      <section className="row">
        <h3 className="spread">{words.edited}</h3>
        <PseudocodeDiff lines={diff} />
      </section>
    );
  }
  const { world, safety } = violationMoment;
  if (world.preset === 'memory-only') {
    return (
      <section className="row">
        <h3 className="spread">{words.memoryOnly}</h3>
        <PseudocodeDiff lines={MEMORY_ONLY_DIFF} />
      </section>
    );
  }
  if (safety.hasImpossibleDisks) return <p>{words.noBugWithImpossibleDisks}</p>;
  return <p>{world.capabilities.includes('lease-reads') ? words.noBugWithLeases : words.noBug}</p>;
}

interface EvidenceButtonsProps {
  readonly violation: SafetyViolation;
  readonly firstWrongStep: { readonly at: number; readonly event: number } | undefined;
}

/** Buttons to jump to the first wrong step or to the violation. */
function EvidenceButtons({ violation, firstWrongStep }: EvidenceButtonsProps) {
  const words = useViolationProofWords();
  const { raftarium } = useApp();
  const currentEvent = useAppState((state) => state.moment.world.events);
  const { event, at } = violation;
  // While the clock stands still, the time cannot tell the two buttons apart.
  const isSameTime = firstWrongStep?.at === at && firstWrongStep.event !== event;
  return (
    <div className="choices row">
      {firstWrongStep !== undefined && firstWrongStep.event !== event && (
        <button type="button" onClick={() => raftarium.seekKeepingCauses(firstWrongStep.event)}>
          {isSameTime ? words.goToCause : words.goTo(formatMs(firstWrongStep.at))}
        </button>
      )}
      {currentEvent !== event && (
        <button type="button" onClick={() => raftarium.seekKeepingCauses(event)}>
          {isSameTime ? words.goToViolation : words.goTo(formatMs(at))}
        </button>
      )}
    </div>
  );
}
