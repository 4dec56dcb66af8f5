/*
 * Places the stage's stationary labels, such as captions, clients and vote tallies, in two passes.
 *
 * The first pass is greedy. Captions and ballots have fixed places. Each other label in turn takes the form and position with the lowest cost, which grows with the
 * distance from its owner, with shortening, and with overlapping earlier labels. Absent labels reserve a position too,
 * so that nothing moves when they appear. The second pass resolves the remaining overlaps: it hides the label with the
 * lower priority, or cuts a caption down to its first line.
 */
import { sum } from 'd3';
import {
  boxesCollide,
  type Box,
  type LabelBox,
  type Size,
  type StageGeometry,
} from '../geometry.js';
import { candidateLabelPositions, type LabelAnchor } from './label-candidates.js';

/**
 * The placement parameters of each kind of label. Labels are placed in order of `turn`. If two labels overlap, the
 * higher `priority` is shown.
 *
 * The other fields are costs, where 1 equals 1 em of distance. `shorter` is charged for each step to a shorter form,
 * and `shortest` is added for the last form. `covering` is charged to another label that covers this kind.
 */
const LABEL_KINDS = {
  caption: { turn: 0, priority: 2, shorter: 0, shortest: 0, covering: 25 },
  tally: { turn: 1, priority: 5, shorter: 0, shortest: 0, covering: 4 },
  client: { turn: 2, priority: 4, shorter: 1.2, shortest: 8, covering: 40 },
  clock: { turn: 3, priority: 1, shorter: 0, shortest: 0, covering: 25 },
  group: { turn: 4, priority: 3, shorter: 1.5, shortest: 3, covering: 50 },
  link: { turn: 5, priority: 0, shorter: 1, shortest: 8, covering: 20 },
  'joint-tally': { turn: 6, priority: 5, shorter: 1.5, shortest: 5, covering: 50 },
} as const;

/**
 * The costs of covering a countdown, of touching the text of other servers, of a tally and a client of
 * one server sharing a place, and of a group's note hiding a leader's role.
 */
const COSTS = { countdown: 5.5, touching: 6, sharing: 1.5, leader: 100 } as const;
/** The space between two labels, and the distance below which they read as one. */
const [GAP_EM, TOUCHING_EM] = [0.1, 1.1];

export interface LabelForm extends Size {
  /** A cost in addition to that of being shorter, for a form that loses something important. */
  readonly cost?: number;
}

interface LabelArea {
  readonly box: LabelBox;
  /** The part of the box that remains if another label needs the rest. */
  readonly minBox: LabelBox;
}

export interface LabelToPlace {
  readonly kind: keyof typeof LABEL_KINDS;
  readonly owner: LabelAnchor;
  /**
   * The sizes of the label's variants, from long to short. They must not change while the label is shown, or it would
   * move.
   */
  readonly forms: readonly LabelForm[];
  /** True if the label is hidden but reserves its position, so that nothing moves when it appears. */
  readonly isAbsent?: boolean;
  /** The place of a label that is not searched for. */
  readonly fixed?: LabelArea;
  /** The part of its place that it fills now. The rest is reserved in the same way. */
  readonly shownBox?: LabelBox;
  /** True for the caption of a competing timer, which only a tally may hide. */
  readonly isCompeting?: boolean;
  /** True for a leader's caption. A group's note moves away rather than hide it. */
  readonly isOfLeader?: boolean;
}

export type PlacedLabel<Label extends LabelToPlace> = Label & {
  /** The label's box in px. */
  readonly box: LabelBox;
  readonly formIndex: number;
};

interface Place extends LabelArea {
  readonly formIndex: number;
}

interface Choice<Label = LabelToPlace> extends Place {
  readonly label: Label;
}

/**
 * A cache of search results, as a trie keyed by the sequence of labels. A position depends only on its label and those
 * before it, so nearly every event hits the cache.
 */
type Searches = Map<string, { readonly place: Place | null; readonly next: Searches }>;
const searchesByGeometry = new WeakMap<StageGeometry, Searches>();

/**
 * Places all stationary labels of the stage. Each is nearer to its owner than to any other, and overlaps nothing, or else
 * it is shortened or left out. A label that appears can hide another, but never moves it, unless it is a leader's role.
 */
export function placeLabels<Label extends LabelToPlace>(
  labels: readonly Label[],
  geometry: StageGeometry,
): readonly PlacedLabel<Label>[] {
  const choices = choosePlaces(labels, geometry).map((choice) => ({
    ...choice,
    box: choice.label.shownBox ?? choice.box,
  }));
  // During an election, a leader's role outranks a group's note, because the tally already counts the votes.
  const hasTally = labels.some(({ kind, isAbsent }) => kind === 'tally' && !isAbsent);
  function priorityOf({ label }: Choice): number {
    if (label.isCompeting) return LABEL_KINDS.client.priority + 0.5;
    if (hasTally && label.isOfLeader) return LABEL_KINDS.group.priority + 0.5;
    return LABEL_KINDS[label.kind].priority;
  }
  const shown: Choice<Label>[] = [];
  for (const choice of choices.toSorted((a, b) => priorityOf(b) - priorityOf(a))) {
    if (!choice.label.isAbsent && !shown.some(({ minBox }) => boxesCollide(minBox, choice.minBox)))
      shown.push(choice);
  }
  return shown.map(({ label, box, minBox, formIndex }) => {
    const isFree = shown.every((other) => other.label === label || !boxesCollide(other.box, box));
    return { ...label, formIndex, box: isFree ? box : minBox };
  });
}

function choosePlaces<Label extends LabelToPlace>(
  labels: readonly Label[],
  geometry: StageGeometry,
): readonly Choice<Label>[] {
  const inTurn = labels.toSorted((a, b) => LABEL_KINDS[a.kind].turn - LABEL_KINDS[b.kind].turn);
  const choices: Choice<Label>[] = [];
  let searches: Searches = searchesByGeometry.get(geometry) ?? (new Map() as Searches);
  searchesByGeometry.set(geometry, searches);
  const leaders = labels
    .flatMap(({ isOfLeader, owner }) => (isOfLeader ? owner.ids : []))
    .join(' ');
  // Skip absent labels after the last visible label, because their reserved positions could affect no visible label.
  for (const label of inTurn.slice(0, inTurn.findLastIndex(({ isAbsent }) => !isAbsent) + 1)) {
    const { kind, owner, forms, fixed } = label;
    const key = [
      kind,
      owner.at,
      owner.ids,
      kind === 'group' ? leaders : '',
      fixed ? Object.values(fixed.box) : forms.map(({ width, height }) => `${width}×${height}`),
    ].join();
    const search = searches.get(key) ?? {
      place: fixed ? { ...fixed, formIndex: 0 } : cheapestPlace(label, choices, geometry),
      next: new Map() as Searches,
    };
    searches.set(key, search);
    searches = search.next;
    if (search.place !== null) choices.push({ label, ...search.place });
  }
  return choices;
}

function cheapestPlace(
  label: LabelToPlace,
  earlier: readonly Choice[],
  geometry: StageGeometry,
): Place | null {
  const { shorter, shortest } = LABEL_KINDS[label.kind];
  let [best, lowestCost]: [Place | null, number] = [null, Infinity];
  for (const [formIndex, form] of label.forms.entries()) {
    const formCost =
      formIndex * shorter + (form.cost ?? 0) + (form === label.forms.at(-1) ? shortest : 0);
    if (formCost >= lowestCost) break;
    for (const candidate of candidateLabelPositions(label.owner, form, geometry)) {
      const { box } = candidate;
      if (formCost + candidate.cost >= lowestCost) break;
      const cost =
        formCost +
        candidate.cost +
        sum(earlier, (other) => costOfMeeting(label, box, other, geometry.em));
      if (cost < lowestCost) [best, lowestCost] = [{ box, minBox: box, formIndex }, cost];
    }
  }
  return best;
}

function costOfMeeting(label: LabelToPlace, box: Box, other: Choice, em: number): number {
  if (!boxesCollide(box, other.box, TOUCHING_EM * em)) return 0;
  const { kind, owner } = other.label;
  const isSameOwner = owner.ids.some((id) => label.owner.ids.includes(id));
  // Next to another server's caption or to another group's note, a note would look like their next line.
  const isMisleading =
    label.kind !== 'client' && (kind === 'caption' || kind === 'group') && !isSameOwner;
  const touchingCost = isMisleading ? COSTS.touching : 0;
  if (!boxesCollide(box, other.box, GAP_EM * em)) return touchingCost;
  // A candidate has either a row of ballots or a joint tally.
  if (label.kind === 'joint-tally' && kind === 'tally') return 0;
  // This overlap is cheap, because a candidate rarely has clients.
  const kinds = [label.kind, kind];
  const hasTally = kinds.includes('tally') || kinds.includes('joint-tally');
  if (isSameOwner && hasTally && kinds.includes('client')) return COSTS.sharing;
  const hidesIt = boxesCollide(box, other.minBox, GAP_EM * em);
  if (hidesIt && label.kind === 'group' && other.label.isOfLeader) return COSTS.leader;
  return touchingCost + (hidesIt ? LABEL_KINDS[kind].covering : COSTS.countdown);
}
