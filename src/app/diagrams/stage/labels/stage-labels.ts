import type { NodeId } from '../../../../core/raft/node.js';
import { roleOrStatusOf } from '../../../../core/server/raft-server.js';
import type { World } from '../../../../core/simulation/world.js';
import type { Words } from '../../../../i18n/en/words.js';
import type {
  Highlight,
  TallyAnnotation,
} from '../../../../teaching/annotations/annotation-types.js';
import {
  findNewestVoter,
  highlightedSplitTallies,
} from '../../../../teaching/annotations/server-annotations.js';
import { termColorClass } from '../../../ui/formatting.js';
import type { CaptionDetail } from '../caption-detail.js';
import { firstLinesOf } from '../caption-layout.js';
import {
  CLIENT_SIZES_EM,
  LONG_CLIENT_SIZES_EM,
  SMALL_CLIENT_SIZES_EM,
} from '../clients/client-queues.js';
import { faultLabels } from './fault-labels.js';
import type { LabelBox, StageGeometry } from '../geometry.js';
import type { LabelToPlace } from './label-placement.js';
import { measureNoteLayout, withCardPadding, type MultilineStageLabel } from './note-forms.js';
import type { ServerGroup } from '../server-groups.js';
import { serverLabelPlacesOf, type ServerLabelPlaces } from './server-label-places.js';
import { ballotLineOf, jointTallyLayouts } from './tally-variants.js';

/** The state from which the stage's labels are derived. */
export interface StageLabelInputs {
  readonly world: World;
  readonly highlight: Highlight | null;
  readonly groups: readonly ServerGroup[];
  readonly tallies: readonly TallyAnnotation[];
  readonly serversWithClients: readonly NodeId[];
  /** True if one of those clients has a command that needs a large label. */
  readonly hasLongRequests?: boolean;
  readonly captionDetailOf: (id: NodeId) => CaptionDetail;
  /** The servers whose election timers compete, and show a number. */
  readonly competing: readonly NodeId[];
  /** True if a caption can say more than a countdown, such as the time left in a lease. */
  readonly hasCaptionNotes: boolean;
}

export type StageLabel =
  | MultilineStageLabel
  | (LabelToPlace & { readonly kind: 'caption' | 'client' });

/** Lists the labels of a scene, as input for `placeLabels`. */
export function stageLabelsOf(
  scene: StageLabelInputs,
  geometry: StageGeometry,
  words: Words,
): readonly StageLabel[] {
  const { world, groups, serversWithClients, hasLongRequests = false } = scene;
  const usualForms = geometry.captionSize === 'role' ? SMALL_CLIENT_SIZES_EM : CLIENT_SIZES_EM;
  const places = serverLabelPlacesOf(geometry, scene.hasCaptionNotes);
  return [
    ...geometry.spots.flatMap(({ id }): readonly StageLabel[] => [
      ...captionLabels(id, places.captions[id], scene, geometry.em),
      {
        kind: 'client',
        owner: { at: 'server', ids: [id] },
        forms: hasLongRequests ? LONG_CLIENT_SIZES_EM : usualForms,
        isAbsent: !serversWithClients.includes(id),
      },
    ]),
    ...groups.map((group) => groupLabel(group, groups)),
    ...faultLabels(world, words),
    ...tallyLabels(scene, places, geometry, words),
  ];
}

function captionLabels(
  id: NodeId,
  box: LabelBox | undefined,
  { world, captionDetailOf, competing }: StageLabelInputs,
  em: number,
): readonly StageLabel[] {
  if (box === undefined) return [];
  const server = world.servers.find((one) => one.id === id);
  const detail = captionDetailOf(id);
  const minBox = firstLinesOf(box, 1, em);
  const whole = server?.node.candidacy ? firstLinesOf(box, 2, em) : box;
  return [
    {
      kind: 'caption',
      owner: { at: 'server', ids: [id] },
      forms: [],
      fixed: { box, minBox },
      shownBox: detail === 'role' ? minBox : whole,
      isAbsent: detail === 'none',
      isCompeting: competing.includes(id),
      isOfLeader: server !== undefined && roleOrStatusOf(server) === 'leader',
    },
  ];
}

function groupLabel(
  { ids, tone, forms, leader }: ServerGroup,
  all: readonly ServerGroup[],
): MultilineStageLabel {
  // Prefer servers that are only in this group, because a note beside a shared server could describe either group.
  const own = ids.filter((id) => all.filter((group) => group.ids.includes(id)).length === 1);
  const near = own.length > 0 ? own : ids;
  return {
    kind: 'group',
    owner: { at: 'server', ids: leader === undefined ? near : [leader] },
    forms: [...forms.map(withCardPadding), ...forms.slice(-1)],
    className: `group-note ${tone}`,
  };
}

/**
 * Returns a row of ballots for every server. A server without a tally gets a hidden label that reserves its place,
 * because the server may still become a candidate. A tally in joint consensus is too large for that place.
 */
function tallyLabels(
  { highlight, tallies, world }: StageLabelInputs,
  { ballots, ballotShape }: ServerLabelPlaces,
  { spots }: StageGeometry,
  words: Words,
): readonly MultilineStageLabel[] {
  const anyJoint = tallies.find(({ voters }) => voters.length > 1);
  const highlighted = highlightedSplitTallies(tallies, highlight);
  return spots.flatMap(({ id }): readonly MultilineStageLabel[] => {
    const tally = tallies.find(({ node }) => node === id);
    const term = world.servers.find((one) => one.id === id)?.node.currentTerm ?? 0;
    const common = {
      owner: { at: 'server', ids: [id] },
      className: `tally ${termColorClass(term)} ${tally?.isPreVote ? 'pre-vote' : ''}`,
      newestVoter: findNewestVoter(highlight, id),
      isHighlighted: highlighted.some(({ node }) => node === id),
    } as const;
    const box = ballots[id];
    const isJoint = tally !== undefined && tally.voters.length > 1;
    const rows = tally?.voters.map((set) => ballotLineOf(set, tally, ballotShape)) ?? [];
    const row = box && {
      ...common,
      kind: 'tally' as const,
      forms: [measureNoteLayout(rows)],
      fixed: { box, minBox: box },
      isAbsent: tally === undefined || isJoint,
    };
    const joint = anyJoint && {
      ...common,
      kind: 'joint-tally' as const,
      forms: jointTallyLayouts(isJoint ? tally : anyJoint, ballotShape, words),
      isAbsent: !isJoint,
    };
    return [row, joint].filter((label) => label !== undefined);
  });
}
