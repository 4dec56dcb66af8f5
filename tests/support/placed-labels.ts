import { chooseCaptionDetail } from '../../src/app/diagrams/stage/caption-detail.js';
import type { StageGeometry } from '../../src/app/diagrams/stage/geometry.js';
import {
  placeLabels,
  type PlacedLabel,
} from '../../src/app/diagrams/stage/labels/label-placement.js';
import { serverGroupsOfPartition } from '../../src/app/diagrams/stage/server-groups.js';
import {
  stageLabelsOf,
  type StageLabel,
  type StageLabelInputs,
} from '../../src/app/diagrams/stage/labels/stage-labels.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import { en, type Words } from '../../src/i18n/en/words.js';
import { findNetworkSides } from '../../src/teaching/annotations/network-sides.js';
import { visibleTallies } from '../../src/teaching/annotations/server-annotations.js';

/** The labels that the stage shows for a world. */
export function placedLabelsOf(
  world: World,
  geometry: StageGeometry,
  { inFocus = [], ...changes }: Partial<StageLabelInputs> & { inFocus?: readonly string[] } = {},
  words: Words = en,
): readonly PlacedLabel<StageLabel>[] {
  const competing = changes.competing ?? [];
  const scene: StageLabelInputs = {
    world,
    highlight: null,
    groups: serverGroupsOfPartition(findNetworkSides(world), words),
    tallies: visibleTallies(world, changes.highlight ?? null, null),
    serversWithClients: [],
    captionDetailOf: (id) =>
      chooseCaptionDetail(findServer(world, id)!, geometry, {
        inFocus,
        competing,
        highlighted: [],
      }),
    competing,
    hasCaptionNotes: false,
    ...changes,
  };
  return placeLabels(stageLabelsOf(scene, geometry, words), geometry);
}
