import { line } from 'd3';
import { useMemo } from 'react';
import {
  isSameNodeSet,
  type VoterChange,
  type NodeIds,
} from '../../../teaching/explain/members/voter-change.js';
import { quorumProgressIn } from '../../../teaching/explain/members/quorum-progress.js';
import type { Moment } from '../../../core/history/moment.js';
import type { MembershipChangeWords } from '../../../i18n/en/membership-change.js';
import { configurationOf } from '../../../core/raft/node.js';
import { tallyVoterSet } from '../../../core/raft/quorum.js';
import { findLeader } from '../../../core/simulation/world.js';
import { useUnrecordedFields } from '../../ui/app-context.js';
import type { NodePlacement, StageGeometry } from '../../diagrams/stage/geometry.js';
import type { MemberSelection } from './member-selection.js';
import { useDeepEqualSlice, useMembershipChangeWords } from './hooks.js';
import { placeVoterCountLabels, type VoterCountBox } from './voter-count-placement.js';
import './voter-set-highlights.css';

interface Props {
  readonly geometry: StageGeometry;
  readonly change: VoterChange;
  /** The user's draft or guess, which the counts are about instead of the run. */
  readonly choice: MemberSelection;
}

const SET_NAMES = ['old', 'new'] as const;

/** How far the lower and the upper band reach beyond a server's ring, in em. Both show where they overlap. */
const BAND_MARGINS_EM = [0.5, 0.1];

/** The old and the new set of voters, each as a tinted band under the ring, with one count. */
export function VoterSetHighlights({ geometry, change, choice }: Props) {
  const { width, height, em, spots, outerRadius } = geometry;
  const boxes = useMemo(() => placeVoterCountLabels(geometry, change), [geometry, change]);
  const sets = SET_NAMES.map((name, i) => ({ name, set: change[i] ?? [], box: boxes[i] }));
  const bandOf = (set: NodeIds) =>
    line<NodePlacement>(
      ({ x }) => x,
      ({ y }) => y,
    ).defined(({ id }) => set.includes(id))([...spots, ...spots.slice(0, 1)]) ?? '';
  return (
    <div className="voter-sets">
      <svg width={width} height={height} aria-hidden="true">
        {sets
          .toSorted((a, b) => b.set.length - a.set.length)
          .map(({ name, set }, i) => (
            <path
              key={name}
              className={`set-band of-${name}`}
              d={bandOf(set)}
              strokeWidth={2 * (outerRadius + (BAND_MARGINS_EM[i] ?? 0) * em)}
            />
          ))}
      </svg>
      {sets.map(
        ({ name, set, box }) => box && <SetCount key={name} {...{ name, set, box, choice }} />,
      )}
    </div>
  );
}

/** The count of a set and the words after it. If nobody is counting, it is the size of a majority, unless the leader does not use the set. */
export function describeVoterSetCount(
  set: NodeIds,
  choice: MemberSelection,
  moment: Moment,
  knowsCopies: boolean,
  { count, counts: words }: MembershipChangeWords,
): readonly [count: string, ending: string] {
  const progress = choice === null ? quorumProgressIn(set, moment) : null;
  const leader = choice === null && progress === null ? findLeader(moment.world) : null;
  if (leader && !configurationOf(leader.node).voters.some((used) => isSameNodeSet(used, set)))
    return words.unusedBy(leader.id);
  const isKnown = progress !== null && (knowsCopies || progress.index === null);
  const ids = choice?.kind === 'guess' ? choice.chosen : isKnown ? progress.ids : null;
  const tally = tallyVoterSet(set, ids ?? []);
  if (ids === null) return [words.majority(tally.needed, tally.size), ''];
  const counted = count(tally.count, tally.size);
  // The ending would give away the quiz's answer.
  if (choice?.kind === 'guess' && !choice.isChecked) return [counted, ''];
  if (progress?.index === null) return [counted, words.votesFor(progress.by)];
  return [counted, tally.count >= tally.needed ? words.enough : words.needs(tally.needed)];
}

function SetCount({
  name,
  set,
  box: { x, y, width, height, isSmall },
  choice,
}: {
  readonly name: (typeof SET_NAMES)[number];
  readonly set: NodeIds;
  readonly box: VoterCountBox;
  readonly choice: MemberSelection;
}) {
  const words = useMembershipChangeWords();
  const knowsCopies = !useUnrecordedFields().has('matchIndex');
  const [count, ending] = useDeepEqualSlice(({ moment }) =>
    describeVoterSetCount(set, choice, moment, knowsCopies, words),
  );
  const detailClass = isSmall ? 'in-words' : undefined;
  return (
    <p
      className={`set-count of-${name} ${isSmall ? 'small' : ''}`}
      style={{ left: x, top: y, width, height }}
    >
      <span>
        {words.sets[name]}
        <span className={detailClass}>{words.counts.servers(set)}</span>
      </span>{' '}
      <span>
        <b>{count}</b> <span className={detailClass}>{ending}</span>
      </span>
    </p>
  );
}
