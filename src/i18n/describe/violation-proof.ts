import type { ProofGap } from '../../teaching/explain/violations/proof-gap.js';
import type { EvidenceStep } from '../../teaching/explain/violations/evidence-steps.js';
import type { Entry } from '../../core/raft/node.js';
import type { SafetyProperty } from '../../core/safety/check-safety.js';
import type { Fact } from '../../core/simulation/facts.js';
import { shortCommand } from '../short-command-formats.js';
import { phrase, type Phrase, type PhrasesReturnedBy } from '../phrases.js';
import { factTitle } from './fact-titles.js';
import { diskLossPhrase } from './node-processes.js';

type StepOf<Kind extends EvidenceStep['kind']> = Extract<EvidenceStep, { kind: Kind }>;

const formatEntry = ({ command, term }: Entry) => `${shortCommand(command)} t${term}`;

/** Maps each kind of step that can lead to a violation to its phrases. */
const byStepKind = {
  bug: (step: StepOf<'bug'>) => {
    const values = { ...step, mistake: phrase(step.mistake) };
    return step.node === null
      ? [phrase('all-get-bug', values)]
      : [phrase('gets-bug', { ...values, node: step.node })];
  },
  vote: (step: StepOf<'vote'>) => [phrase(step.before === null ? 'votes' : 'votes-again', step)],
  leader: (step: StepOf<'leader'>) => [
    phrase(step.votes === step.voters ? 'wins' : 'counts-too-many', step),
  ],
  timeout: (step: StepOf<'timeout'>) => [
    step.isShortened
      ? phrase('shortened-timeout', step)
      : phrase(step.by === 'you' ? 'you-forced-timeout' : 'forced-timeout', step),
  ],
  crash: (step: StepOf<'crash'>) =>
    step.loses.length === 0
      ? [phrase('crashes', step)]
      : [phrase('crashes', step), diskLossPhrase(step.node, step.loses)],
  restart: (step: StepOf<'restart'>) => [
    phrase(step.snapshot > 0 ? 'restarts-with-snapshot' : 'restarts', {
      ...step,
      votedFor: step.votedFor ?? 'null',
    }),
  ],
  snapshot: (step: StepOf<'snapshot'>) => [phrase('compacts', step)],
  answer: ({ result, ...step }: StepOf<'answer'>) => [
    result === null ? phrase('answers-nothing', step) : phrase('answers', { ...step, result }),
  ],
  entry: ({ instead, ...step }: StepOf<'entry'>) => {
    const values = { ...step, named: formatEntry(step.entry) };
    return instead === null
      ? [phrase('stores', values)]
      : [phrase('replaces', { ...values, instead, old: formatEntry(instead) })];
  },
  kept: (step: StepOf<'kept'>) => [phrase('keeps', { ...step, named: formatEntry(step.entry) })],
  loss: (step: StepOf<'loss'>) => [phrase('deletes', { ...step, named: formatEntry(step.entry) })],
  commit: (step: StepOf<'commit'>) => [
    phrase('commits', { ...step, named: formatEntry(step.entry) }),
  ],
  apply: ({ entry, ...step }: StepOf<'apply'>) =>
    entry === null
      ? [phrase('applies-nothing', step)]
      : [phrase('applies', { ...step, entry, named: formatEntry(entry) })],
};

/**
 * Describes the paper's argument for a safety property, and where it fails in this run. `fixedSize` is the number of
 * nodes, or null if the members can change.
 */
export const safetyArgumentPhrases = (
  property: SafetyProperty,
  gap: ProofGap,
  fixedSize: number | null,
) => {
  const size = fixedSize ?? 0;
  switch (property) {
    case 'election-safety':
      return [
        phrase(fixedSize === null ? 'majorities-overlap' : 'majorities-share', { size }),
        ...electionGapPhrases(gap),
      ];
    case 'leader-completeness':
      return [phrase('voters-have-it', { size }), ...logGapPhrases(gap)];
    case 'log-matching':
      return [phrase('previous-matches')];
    case 'state-machine-safety':
      return [phrase(gap.kind === 'other-state' ? 'state-follows' : 'applies-confirmed')];
    case 'fresh-reads':
      return [phrase('reads-are-confirmed'), ...readGapPhrases(gap)];
    case 'exactly-once':
      return [phrase('sessions-are-state')];
    case 'leader-append-only':
      return [phrase('accepts-from-none')];
  }
};

type GapPhrase<F> = F extends ProofGap ? Phrase<F['kind'], F> : never;

const gapPhrase = <F extends ProofGap>(gap: F) => phrase(gap.kind, gap) as unknown as GapPhrase<F>;

const electionGapPhrases = (gap: ProofGap) => {
  switch (gap.kind) {
    case 'voted-twice':
    case 'counted-late':
    case 'too-few-voters':
    case 'miscounted':
    case 'other-voters':
      return [gapPhrase(gap)];
    default:
      return [];
  }
};

const logGapPhrases = (gap: ProofGap) => {
  switch (gap.kind) {
    case 'too-few-copies':
    case 'old-term':
    case 'lost':
    case 'voted-behind':
    case 'miscounted':
    case 'other-voters':
      return [gapPhrase(gap)];
    default:
      return [];
  }
};

const readGapPhrases = (gap: ProofGap) => {
  switch (gap.kind) {
    case 'by-lease':
    case 'unconfirmed':
    case 'read-early':
      return [phrase(gap.kind, gap)];
    case 'lease-cut-short':
      return [phrase('by-lease', gap), phrase(gap.kind, { ...gap, count: gap.nodes.length })];
    default:
      return [];
  }
};

export type ProofStepPhrase = PhrasesReturnedBy<typeof byStepKind>;
export type SafetyArgumentPhrase = PhrasesReturnedBy<{ argument: typeof safetyArgumentPhrases }>;

/**
 * Returns true if the step includes its fact. Such a step is described by the fact's headline, so formatting it needs
 * the headline texts.
 */
export const evidenceStepHasFact = (
  step: EvidenceStep,
): step is EvidenceStep & { readonly fact: Fact } => 'fact' in step && step.fact !== undefined;

export const proofStepPhrases = (step: EvidenceStep): readonly Phrase[] =>
  evidenceStepHasFact(step)
    ? [factTitle(step.fact)]
    : (byStepKind[step.kind] as (step: EvidenceStep) => readonly Phrase[])(step);
