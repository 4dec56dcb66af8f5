import type { VoterChange, NodeIds } from '../../../teaching/explain/members/voter-change.js';
import { quorumProgressIn } from '../../../teaching/explain/members/quorum-progress.js';
import { findResponsiveServers } from '../../../teaching/explain/members/membership-plan.js';
import type { Moment } from '../../../core/history/moment.js';
import type { MemberWords } from '../../../i18n/en/members.js';
import { hasQuorum, tallyVoterSet } from '../../../core/raft/quorum.js';
import { findLeader } from '../../../core/simulation/world.js';
import { useUnrecordedFields } from '../../ui/app-context.js';
import type { Point } from '../../diagrams/stage/geometry.js';
import { unitVector, formatSvgPoints, pointOnCircle } from '../../diagrams/stage/message-lanes.js';
import { boxToStyle, type MembershipLayout } from './membership-layout.js';
import type { MemberSelection } from './member-selection.js';
import { useDeepEqualSlice, useMemberWords } from './hooks.js';
import {
  QuorumTallyBar,
  QuorumReachedIcon,
  voterSetName,
  type TallyVotes,
} from './voter-set-tallies.js';
import './voter-set-outlines.css';

interface Props {
  readonly layout: MembershipLayout;
  readonly change: VoterChange;
  /** The user's selection, which the tallies count instead of the run. */
  readonly choice: MemberSelection;
}

/** The old set in a solid outline and the new one in a dashed one, or as brackets around their servers; each with its tally. */
export function VoterSetOutlines({ layout, change, choice }: Props) {
  const words = useMemberWords();
  const { width, height, em, sets, overlapLabel, isLarge } = layout;
  return (
    <div className={`member-sets ${isLarge ? 'large' : ''}`}>
      <svg width={width} height={height} aria-hidden="true">
        {sets.map(({ outline }, i) => (
          <path
            key={voterSetName(change, i)}
            className={`set-line of-${voterSetName(change, i)} ${outline ? 'around' : ''}`}
            d={
              outline
                ? roundedPolygonPath(outline, 0.8 * em)
                : bracketPaths(layout, change[i] ?? [], i)
            }
          />
        ))}
      </svg>
      {sets.map(({ head, outline }, i) => (
        <div
          key={voterSetName(change, i)}
          className={`set-head ${outline ? '' : `keyed of-${voterSetName(change, i)}`}`}
          style={boxToStyle(head)}
        >
          <SetHeading
            name={words.sets[voterSetName(change, i)]}
            set={change[i] ?? []}
            {...{ choice, isLarge }}
          />
        </div>
      ))}
      {overlapLabel && (
        <div className="in-both" style={boxToStyle(overlapLabel)} aria-hidden="true">
          {words.both}
        </div>
      )}
    </div>
  );
}

interface SetTally extends TallyVotes {
  /** The text after the count; null while it would reveal the quiz's answer. */
  readonly ending: string | null;
  readonly index?: number;
}

function tallyFor(
  set: NodeIds,
  choice: MemberSelection,
  moment: Moment,
  { tally: words }: MemberWords,
): SetTally | null {
  const { world } = moment;
  if (choice?.kind === 'guess') {
    const { chosen: ids, isChecked } = choice;
    return { ids, ending: isChecked ? words[hasQuorum([set], ids) ? 'enough' : 'tooFew'] : null };
  }
  if (choice !== null)
    return {
      ids: findResponsiveServers(world, findLeader(world)?.id ?? ''),
      silent: set,
      ending: words.reply,
    };
  const counting = quorumProgressIn(set, moment);
  if (counting === null) return null;
  const { by, index, ids, refused } = counting;
  const silent = world.servers.filter(({ status }) => status === 'down').map(({ id }) => id);
  return index === null
    ? { ids, refused, silent, ending: words.for(by) }
    : { ids, silent, index, ending: words[hasQuorum([set], ids) ? 'enough' : 'notYet'] };
}

function SetHeading({
  name,
  set,
  choice,
  isLarge,
}: {
  readonly name: string;
  readonly set: NodeIds;
  readonly choice: MemberSelection;
  readonly isLarge: boolean;
}) {
  const words = useMemberWords();
  const recordedTally = useDeepEqualSlice(({ moment }) => tallyFor(set, choice, moment, words));
  const isUnknown = useUnrecordedFields().has('matchIndex') && recordedTally?.index !== undefined;
  const tally = isUnknown ? null : recordedTally;
  const { count, needed, size } = tallyVoterSet(set, tally?.ids ?? []);
  // Without room for a third line, the entry replaces the ending, which the tick repeats.
  const entry = isLarge ? undefined : tally?.index;
  const countText = tally
    ? words.count(count, size) + (entry === undefined ? (tally.ending ?? '') : '')
    : isUnknown
      ? '?'
      : words.tally.idle;
  return (
    <>
      <p>
        {tally?.ending && <QuorumReachedIcon isEnough={count >= needed} />}
        <span>
          {words.tally.title(
            entry === undefined ? name : words.tally.about(name, entry),
            countText,
          )}
        </span>
      </p>
      <QuorumTallyBar set={set} ids={[]} {...tally} />
      {isLarge && tally?.index !== undefined && <small>{words.tally.copies(tally.index)}</small>}
    </>
  );
}

/** A polygon with round corners, as SVG path data. */
function roundedPolygonPath(corners: readonly Point[], radius: number): string {
  const curves = corners.map((corner, i) => {
    const towards = (to: Point = corner) => {
      const distance = Math.min(radius, Math.hypot(to.x - corner.x, to.y - corner.y) / 2);
      const { x, y } = unitVector(corner, to);
      return { x: corner.x + distance * x, y: corner.y + distance * y };
    };
    return `${formatSvgPoints([towards(corners.at(i - 1))])}Q${formatSvgPoints([corner, towards(corners[(i + 1) % corners.length])])}`;
  });
  return `M${curves.join('L')}Z`;
}

/** An arc on the left (0) or the right (1) of each server in a set. */
function bracketPaths(
  { spots, outerRadius, em }: MembershipLayout,
  set: NodeIds,
  side: number,
): string {
  const radius = outerRadius + 0.2 * em;
  const end = pointOnCircle(radius, side === 0 ? -25 : 25);
  return spots
    .filter(({ id }) => set.includes(id))
    .map(({ x, y }) => `M${x + end.x},${y + end.y}a${radius},${radius} 0 0 ${side} 0,${-2 * end.y}`)
    .join('');
}
