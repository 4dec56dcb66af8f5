import type { Change, Ids } from '../../../teaching/explain/members/change.js';
import { countingIn } from '../../../teaching/explain/members/counting.js';
import { answering } from '../../../teaching/explain/members/plan.js';
import type { Moment } from '../../../core/history/moment.js';
import type { MemberWords } from '../../../i18n/en/members.js';
import { hasQuorum, tallyIn } from '../../../core/raft/quorum.js';
import { leaderOf } from '../../../core/simulation/world.js';
import { useUntold } from '../../ui/app-context.js';
import type { Point } from '../../diagrams/stage/geometry.js';
import { direction, listed, onRing } from '../../diagrams/stage/lanes.js';
import { styleOf, type Arranged } from './arrange.js';
import type { Choice } from './choice.js';
import { useData, useMemberWords } from './hooks.js';
import { Fields, Reached, setName, type Counted } from './tallies.js';
import './sets.css';

interface Props {
  readonly layout: Arranged;
  readonly change: Change;
  /** The user's selection, which the tallies count instead of the run. */
  readonly choice: Choice;
}

/** The old set in a solid outline and the new one in a dashed one, or as brackets around their servers; each with its tally. */
export function Sets({ layout, change, choice }: Props) {
  const words = useMemberWords();
  const { width, height, em, sets, both, isLarge } = layout;
  return (
    <div className={`member-sets ${isLarge ? 'large' : ''}`}>
      <svg width={width} height={height} aria-hidden="true">
        {sets.map(({ outline }, i) => (
          <path
            key={setName(change, i)}
            className={`set-line of-${setName(change, i)} ${outline ? 'around' : ''}`}
            d={outline ? rounded(outline, 0.8 * em) : brackets(layout, change[i] ?? [], i)}
          />
        ))}
      </svg>
      {sets.map(({ head, outline }, i) => (
        <div
          key={setName(change, i)}
          className={`set-head ${outline ? '' : `keyed of-${setName(change, i)}`}`}
          style={styleOf(head)}
        >
          <Head
            name={words.sets[setName(change, i)]}
            set={change[i] ?? []}
            {...{ choice, isLarge }}
          />
        </div>
      ))}
      {both && (
        <div className="in-both" style={styleOf(both)} aria-hidden="true">
          {words.both}
        </div>
      )}
    </div>
  );
}

interface Tallied extends Counted {
  /** The text after the count; null while it would reveal the quiz's answer. */
  readonly ending: string | null;
  readonly index?: number;
}

function tallied(
  set: Ids,
  choice: Choice,
  moment: Moment,
  { tally: words }: MemberWords,
): Tallied | null {
  const { world } = moment;
  if (choice?.kind === 'guess') {
    const { chosen: ids, isChecked } = choice;
    return { ids, ending: isChecked ? words[hasQuorum([set], ids) ? 'enough' : 'tooFew'] : null };
  }
  if (choice !== null)
    return { ids: answering(world, leaderOf(world)?.id ?? ''), silent: set, ending: words.reply };
  const counting = countingIn(set, moment);
  if (counting === null) return null;
  const { by, index, ids, refused } = counting;
  const silent = world.servers.filter(({ status }) => status === 'down').map(({ id }) => id);
  return index === null
    ? { ids, refused, silent, ending: words.for(by) }
    : { ids, silent, index, ending: words[hasQuorum([set], ids) ? 'enough' : 'notYet'] };
}

function Head({
  name,
  set,
  choice,
  isLarge,
}: {
  readonly name: string;
  readonly set: Ids;
  readonly choice: Choice;
  readonly isLarge: boolean;
}) {
  const words = useMemberWords();
  const found = useData(({ moment }) => tallied(set, choice, moment, words));
  const isUntold = useUntold().has('matchIndex') && found?.index !== undefined;
  const tally = isUntold ? null : found;
  const { count, needed, size } = tallyIn(set, tally?.ids ?? []);
  // Without room for a third line, the entry replaces the ending, which the tick repeats.
  const entry = isLarge ? undefined : tally?.index;
  const said = tally
    ? words.count(count, size) + (entry === undefined ? (tally.ending ?? '') : '')
    : isUntold
      ? '?'
      : words.tally.idle;
  return (
    <>
      <p>
        {tally?.ending && <Reached isEnough={count >= needed} />}
        <span>
          {words.tally.title(entry === undefined ? name : words.tally.about(name, entry), said)}
        </span>
      </p>
      <Fields set={set} ids={[]} {...tally} />
      {isLarge && tally?.index !== undefined && <small>{words.tally.copies(tally.index)}</small>}
    </>
  );
}

/** A polygon with round corners, as SVG path data. */
function rounded(corners: readonly Point[], radius: number): string {
  const curves = corners.map((at, i) => {
    const towards = (to: Point = at) => {
      const by = Math.min(radius, Math.hypot(to.x - at.x, to.y - at.y) / 2);
      const { x, y } = direction(at, to);
      return { x: at.x + by * x, y: at.y + by * y };
    };
    return `${listed([towards(corners.at(i - 1))])}Q${listed([at, towards(corners[(i + 1) % corners.length])])}`;
  });
  return `M${curves.join('L')}Z`;
}

/** An arc on the left (0) or the right (1) of each server in a set. */
function brackets({ spots, reach, em }: Arranged, set: Ids, side: number): string {
  const radius = reach + 0.2 * em;
  const end = onRing(radius, side === 0 ? -25 : 25);
  return spots
    .filter(({ id }) => set.includes(id))
    .map(({ x, y }) => `M${x + end.x},${y + end.y}a${radius},${radius} 0 0 ${side} 0,${-2 * end.y}`)
    .join('');
}
