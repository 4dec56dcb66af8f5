import type { NodeId } from '../../../../core/raft/node.js';
import { roleOrStatusOf } from '../../../../core/server/raft-server.js';
import { rulesOf, type World } from '../../../../core/simulation/world.js';
import type { Words } from '../../../../i18n/en/words.js';
import type {
  Highlight,
  TallyAnnotation,
} from '../../../../teaching/annotations/annotation-types.js';
import { findNewestVoter } from '../../../../teaching/annotations/server-annotations.js';
import { termColorClass } from '../../../ui/formatting.js';
import type { CaptionDetail } from '../caption-detail.js';
import { CAPTION_SIZES_EM } from '../caption-layout.js';
import {
  CLIENT_SIZES_EM,
  LONG_CLIENT_SIZES_EM,
  SMALL_CLIENT_SIZES_EM,
} from '../clients/client-queues.js';
import { faultLabels } from './fault-labels.js';
import type { StageGeometry } from '../geometry.js';
import type { LabelToPlace } from './label-placement.js';
import { withCardPadding, type MultilineStageLabel } from './note-forms.js';
import type { ServerGroup } from '../server-groups.js';
import { voteTallyLayouts } from './tally-variants.js';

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
  return [
    ...geometry.spots.flatMap(({ id }): readonly StageLabel[] => [
      captionLabel(id, scene, geometry),
      {
        kind: 'client',
        owner: { at: 'server', ids: [id] },
        forms: hasLongRequests ? LONG_CLIENT_SIZES_EM : usualForms,
        isAbsent: !serversWithClients.includes(id),
      },
    ]),
    ...groups.map((group) => groupLabel(group, groups)),
    ...faultLabels(world, words),
    ...tallyLabels(scene, words),
  ];
}

function captionLabel(
  id: NodeId,
  { world, captionDetailOf, hasCaptionNotes }: StageLabelInputs,
  { captionSize }: StageGeometry,
): StageLabel {
  const { wide, narrow, flat, role } = CAPTION_SIZES_EM;
  const isOfLeader = world.servers.some((one) => one.id === id && roleOrStatusOf(one) === 'leader');
  const forms = {
    wide: [wide, narrow, role],
    narrow: [narrow, role],
    role: hasCaptionNotes ? [narrow, flat, role] : [role],
  }[captionSize];
  const detail = captionDetailOf(id);
  return {
    kind: 'caption',
    owner: { at: 'server', ids: [id] },
    forms,
    isAbsent: detail === 'none',
    hasOneLine: detail !== 'full',
    isOfLeader,
    ...(isOfLeader && forms.length === 1 && { growsTo: [flat, narrow] }),
  };
}

function groupLabel(
  { ids, tone, forms }: ServerGroup,
  all: readonly ServerGroup[],
): MultilineStageLabel {
  // Prefer servers that are only in this group, because a note beside a shared server could describe either group.
  const own = ids.filter((id) => all.filter((group) => group.ids.includes(id)).length === 1);
  return {
    kind: 'group',
    owner: { at: 'server', ids: own.length > 0 ? own : ids },
    forms: [...forms.map(withCardPadding), ...forms.slice(-1)],
    className: `group-note ${tone}`,
  };
}

/**
 * Returns a vote tally label for every server. A server without a tally gets a hidden label that reserves a position,
 * because the server may still become a candidate.
 */
function tallyLabels(
  { world, highlight, tallies }: StageLabelInputs,
  words: Words,
): readonly MultilineStageLabel[] {
  const hasPreVote = world.capabilities.includes('pre-vote');
  const forms = tallies.map((tally) =>
    voteTallyLayouts(tally, rulesOf(world, tally.node), hasPreVote, words),
  );
  return world.servers.map(({ id, node }) => {
    const index = tallies.findIndex((tally) => tally.node === id);
    return {
      kind: 'tally',
      owner: { at: 'server', ids: [id] },
      forms: forms[index] ?? forms[0] ?? [],
      isAbsent: index < 0,
      className: `tally ${termColorClass(node.currentTerm)} ${tallies[index]?.isPreVote ? 'pre-vote' : ''}`,
      newestVoter: findNewestVoter(highlight, id),
    };
  });
}
