import type { TrackedClientRequest } from '../../../../core/history/tracked-client-requests.js';
import type { NodeId } from '../../../../core/raft/node.js';
import type { NodePerspective } from '../../../../teaching/explain/knowledge/node-perspective.js';
import {
  findServerEvent,
  visibleTallies,
} from '../../../../teaching/annotations/server-annotations.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import type { AppState } from '../../../store/state/app-state.js';
import { isFollowingScenarioStops } from '../../../store/playback/scenario-stops.js';
import { useWords } from '../../../ui/app-context.js';
import { isLongCommand } from '../../../ui/shorten-command.js';
import { useDeepEqualSlice, useDeepEqualValue } from '../../../ui/use-deep-equal-slice.js';
import { layOutCaption } from '../caption-layout.js';
import type { Box, LabelBoxes, StageGeometry } from '../geometry.js';
import { placeLabels, type PlacedLabel } from './label-placement.js';
import type { MultilineStageLabel } from './note-forms.js';
import { stageLabelsOf, type StageLabel, type StageLabelInputs } from './stage-labels.js';
import { findTimersOutlastingScenario } from '../timer-display.js';
import { useVisibleClients } from '../clients/use-visible-clients.js';

interface StageLabels {
  readonly notes: readonly PlacedLabel<MultilineStageLabel>[];
  readonly clients: readonly TrackedClientRequest[];
  readonly clientBoxes: LabelBoxes;
  readonly captions: LabelBoxes;
  /** The captions that show a countdown. The reference is stable, because a new object rebuilds the countdown layer. */
  readonly countdownCaptions: LabelBoxes;
  /** The boxes that messages must avoid. This reference is stable too. */
  readonly texts: readonly Box[];
}

/** Places the stage's labels, and groups them by the component that draws them. */
export function useStageLabels(
  scene: Omit<StageLabelInputs, 'tallies' | 'serversWithClients'>,
  nodeView: NodePerspective | null,
  geometry: StageGeometry,
): StageLabels {
  const words = useWords();
  const allClients = useVisibleClients();
  const omitted = useDeepEqualSlice(omittedCountdowns);
  const { world, highlight } = scene;
  const { tabs, em, captionSize } = geometry;
  const clients = nodeView === null ? allClients : [];
  const tallies = visibleTallies(world, highlight).filter(
    ({ node }) => nodeView === null || node === nodeView.knowledge.node,
  );
  const visible = {
    ...scene,
    world: nodeView?.world ?? world,
    tallies,
    serversWithClients: clients.map(({ node }) => node),
    hasLongRequests: clients.some(({ command }) => isLongCommand(shortCommand(command))),
  };
  const labels = placeLabels(stageLabelsOf(visible, geometry, words), geometry);
  const boxesOf = (wanted: StageLabel['kind']) =>
    labels.flatMap(({ kind, owner, box }) =>
      kind === wanted ? owner.ids.map((id) => [id, box] as const) : [],
    );
  const withCountdown = boxesOf('caption').filter(
    ([id, box]) =>
      captionSize !== 'role' &&
      layOutCaption(box, em).hasStatus &&
      !omitted.includes(id) &&
      findServerEvent(highlight, id) === null,
  );
  return {
    notes: labels.filter((label) => 'className' in label),
    clients,
    clientBoxes: Object.fromEntries(boxesOf('client')),
    captions: Object.fromEntries(boxesOf('caption')),
    countdownCaptions: useDeepEqualValue(Object.fromEntries(withCountdown)),
    texts: useDeepEqualValue([
      ...labels.map(({ box }) => box),
      ...(tabs?.width ? [{ x: 0, y: 0, ...tabs }] : []),
    ]),
  };
}

/** Returns the servers whose timers get an arc but no number. By hand, the numbers would never change. */
function omittedCountdowns(state: AppState): readonly NodeId[] {
  if (state.tool?.name === 'by-hand') return state.moment.world.servers.map(({ id }) => id);
  const end = state.runDescription?.outline?.stops.at(-1)?.at;
  return end !== undefined && isFollowingScenarioStops(state)
    ? findTimersOutlastingScenario(state.moment.world, end)
    : [];
}
