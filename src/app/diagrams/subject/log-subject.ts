import { max } from 'd3';
import { factTrait } from '../../../core/history/fact-traits.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { World } from '../../../core/simulation/world.js';
import {
  isTargetReferencedByText,
  type Annotation,
  type Highlight,
} from '../../../teaching/annotations/annotation-types.js';
import type { AppState } from '../../store/state/app-state.js';
import { commandsBySpelling, recentEntries } from '../../ui/commands-in-text.js';
import { visibleCausalChain } from '../../ui/use-causal-chain.js';
import { annotatedIndexesOf } from '../log/annotation-geometry.js';

/** The parts of the logs that a text is about. */
export interface LogSubject {
  /** The indexes that the highlight marks, and those of the highlighted causes. */
  readonly indexes: readonly number[];
  /** The indexes of the entries under discussion, which keep their commands. The most important is first. */
  readonly discussed: readonly number[];
  /** The followers for which the leader's nextIndex and matchIndex are the subject. */
  readonly marked: Readonly<Record<'nextIndex' | 'matchIndex', readonly NodeId[]>>;
  readonly hasVotes: boolean;
  readonly hasCommitIndex: boolean;
}

/** How texts name the marks and columns. Lessons quote the labels of the marks before they introduce Figure 2. */
const NAMES = {
  nextIndex: /nextIndex|“next”|发送起点/,
  matchIndex: /matchIndex|“match”|匹配位置/,
  votes: /\bvot(?:e[ds]?|edFor|ing)\b|票/i,
  commitIndex: /commitIndex/,
} as const;

export function logSubjectOf(
  text: string,
  highlight: Highlight | null,
  state: AppState,
): LogSubject {
  const { moment } = state;
  const { world } = moment;
  const commands = [...new Set(commandsBySpelling(text, moment).values())];
  const entries = commands.length > 0 ? recentEntries(moment) : [];
  const named = commands.flatMap(
    (command) =>
      max(entries, ({ entry, index }) => (entry.command === command ? index : null)) ?? [],
  );
  const markedBy = (name: RegExp) => (name.test(text) ? followersNamedIn(text, world) : []);
  return {
    indexes: [...(highlight ? annotatedIndexesOf(highlight) : []), ...indexesOfCauses(state)],
    discussed: [...new Set([...named, ...indexOfEvent(highlight)])],
    marked: {
      nextIndex: [...followersBeingRepaired(highlight), ...markedBy(NAMES.nextIndex)],
      matchIndex: markedBy(NAMES.matchIndex),
    },
    hasVotes:
      NAMES.votes.test(text) ||
      world.servers.some(({ status, node }) => status === 'up' && node.candidacy !== null),
    hasCommitIndex: NAMES.commitIndex.test(text),
  };
}

/** Returns the last index of the entries that the highlighted event is about, if there are any. */
function indexOfEvent(highlight: Highlight | null): readonly number[] {
  const fact = highlight?.latest.fact;
  if (fact === undefined) return [];
  if (isTargetReferencedByText(fact)) return fact.kind === 'entry-named' ? [fact.index] : [];
  const entries = factTrait(fact, 'entries');
  return entries ? [entries.to] : [];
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

/** A text that names no follower is about all of them. */
function followersNamedIn(text: string, { servers }: World): readonly NodeId[] {
  const followers = servers.filter(({ node }) => node.leadership === null).map(({ id }) => id);
  const words = new Set(text.split(/[^\w-]+/));
  const named = followers.filter((id) => words.has(id));
  return named.length > 0 ? named : followers;
}
