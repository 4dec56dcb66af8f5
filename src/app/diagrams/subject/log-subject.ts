import { factTrait } from '../../../core/history/fact-traits.js';
import type { NodeId } from '../../../core/raft/node.js';
import {
  isTargetReferencedByText,
  type Annotation,
  type Highlight,
} from '../../../teaching/annotations/annotation-types.js';
import type { AppState } from '../../store/state/app-state.js';
import { visibleCausalChain } from '../../ui/use-causal-chain.js';
import { annotatedIndexesOf } from './annotation-places.js';
import { discussedIndexOf, type TextSubject } from './headline-subject.js';

/** The parts of the logs that a text is about. */
export interface LogSubject {
  /** The indexes that the highlight marks, and those of the highlighted causes. */
  readonly indexes: readonly number[];
  /** The indexes of the entries under discussion, whose commands must be readable. The most important is first. */
  readonly discussed: readonly number[];
  /** The followers for which the leader's nextIndex and matchIndex are the subject. */
  readonly marked: Readonly<Record<'nextIndex' | 'matchIndex', readonly NodeId[]>>;
  readonly hasVotes: boolean;
  readonly hasCommitIndex: boolean;
}

export function logSubjectOf(
  { discussed, marks }: TextSubject,
  highlight: Highlight | null,
  state: AppState,
): LogSubject {
  const { servers } = state.moment.world;
  const all = servers.map(({ id }) => id);
  return {
    indexes: [...(highlight ? annotatedIndexesOf(highlight) : []), ...indexesOfCauses(state)],
    discussed: [...new Set([...discussed, ...indexOfEvent(highlight)])],
    marked: {
      nextIndex: marks.includes('nextIndex') ? all : followersBeingRepaired(highlight),
      matchIndex: marks.includes('matchIndex') ? all : [],
    },
    hasVotes:
      marks.includes('votes') ||
      servers.some(({ status, node }) => status === 'up' && node.candidacy !== null),
    hasCommitIndex: marks.includes('commitIndex'),
  };
}

/** Returns the last index of the entries that the highlighted event is about, if there are any. */
function indexOfEvent(highlight: Highlight | null): readonly number[] {
  const fact = highlight?.latest.fact;
  if (fact === undefined) return [];
  if (isTargetReferencedByText(fact)) return fact.kind === 'entry-named' ? [fact.index] : [];
  return discussedIndexOf(fact);
}

/** Returns the first and last index of each range of entries that a highlighted cause refers to. */
function indexesOfCauses(state: AppState): readonly number[] {
  const facts = visibleCausalChain(state)?.steps.flatMap((step) => step.facts) ?? [];
  const ranges = facts.flatMap((fact) => factTrait(fact, 'entries') ?? []);
  return ranges.flatMap(({ from, to }) => [from, to]);
}

/** Returns the followers whose nextIndex the highlight lowers, or shows to be too high. */
const followersBeingRepaired = (highlight: Highlight | null): readonly NodeId[] =>
  highlight?.events
    .flatMap(({ annotations }) => annotations)
    .filter((one) => one.kind === 'next-index' || isFailedConsistencyCheck(one))
    .map(({ node }) => node) ?? [];

const isFailedConsistencyCheck = (annotation: Annotation): boolean =>
  annotation.kind === 'compare' &&
  annotation.passes === false &&
  typeof annotation.column === 'number' &&
  annotation.logEnds === undefined;
