import type { TrackedClientRequest } from '../../../../core/history/tracked-client-requests.js';
import type { NodeId } from '../../../../core/raft/node.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { findServer } from '../../../../core/simulation/world.js';
import type { NodePerspective } from '../../../../teaching/explain/knowledge/node-perspective.js';
import { visibleTallies } from '../../../../teaching/annotations/server-annotations.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import { marksOmitCountdowns } from '../../../../teaching/scenarios/picture-needs.js';
import type { AppState } from '../../../store/state/app-state.js';
import {
  areElectionsScripted,
  currentLessonStep,
  partsHiddenByLesson,
} from '../../../store/modes/lesson-view.js';
import { isFollowingScenarioStops } from '../../../store/playback/scenario-stops.js';
import { useWords } from '../../../ui/app-context.js';
import { isLongCommand } from '../../../ui/shorten-command.js';
import { useDeepEqualSlice, useDeepEqualValue } from '../../../ui/use-deep-equal-slice.js';
import type { Subject } from '../../subject/subject.js';
import { chooseCaptionDetail, type CaptionDetail, type CaptionReasons } from '../caption-detail.js';
import type { NodeDecoration } from '../node-disc.js';
import { layOutCaption } from '../caption-layout.js';
import type { Box, LabelBox, LabelBoxes, StageGeometry } from '../geometry.js';
import { placeLabels, type PlacedLabel } from './label-placement.js';
import type { MultilineStageLabel } from './note-forms.js';
import { stageLabelsOf, type StageLabel, type StageLabelInputs } from './stage-labels.js';
import { findCompetingTimers, findTimersOutlastingScenario } from '../timer-display.js';
import { useDrawnClients } from '../clients/use-visible-clients.js';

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

/** Decides which servers show their words. */
interface CaptionFocus {
  readonly subject: Subject;
  readonly selected: NodeId | null;
  readonly pointed: NodeId | null;
  readonly decorationOf: ((server: RaftServer) => NodeDecoration) | undefined;
}

/** Places the stage's labels, and groups them by the component that draws them. */
export function useStageLabels(
  scene: Pick<StageLabelInputs, 'world' | 'highlight' | 'groups'> & CaptionFocus,
  nodeView: NodePerspective | null,
  geometry: StageGeometry,
): StageLabels {
  const words = useWords();
  const allClients = useDrawnClients(scene.subject);
  const omitted = useDeepEqualSlice(omittedCountdowns);
  const competing = useDeepEqualSlice(shownCompetingTimers);
  const { world, highlight, subject, selected, pointed, decorationOf } = scene;
  const { tabs, em } = geometry;
  const clients = nodeView === null ? allClients : [];
  const tallies = useDeepEqualSlice(({ moment }) =>
    visibleTallies(world, highlight, nodeView === null ? moment : null).filter(
      ({ node }) => nodeView === null || node === nodeView.knowledge.node,
    ),
  );
  const ids = world.servers.map(({ id }) => id);
  const reasons: CaptionReasons = {
    // A server's view is about what it knows of every other server.
    inFocus: nodeView !== null || subject.hasCountdowns ? ids : [selected, pointed],
    competing: competing.filter((id) => !omitted.includes(id)),
    highlighted: subject.servers,
  };
  function captionDetailOf(id: NodeId): CaptionDetail {
    const server = findServer(world, id);
    // A server that is not in the run yet belongs to the change that the user is editing.
    if (server === undefined) return 'full';
    return chooseCaptionDetail(server, geometry, reasons, decorationOf?.(server));
  }
  const visible: StageLabelInputs = {
    ...scene,
    captionDetailOf,
    competing: reasons.competing,
    hasCaptionNotes: nodeView !== null || decorationOf !== undefined,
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
  const hasNote = (id: NodeId): boolean =>
    nodeView === null && world.servers.some((one) => one.id === id && decorationOf?.(one).note);
  const isAboutTimer = (id: NodeId): boolean =>
    reasons.competing.includes(id) ||
    (subject.hasCountdowns && nodeView === null && findServer(world, id)?.status === 'up');
  const hasCountdown = ([id, box]: readonly [NodeId, LabelBox]): boolean =>
    !hasNote(id) && !omitted.includes(id) && (layOutCaption(box, em).hasStatus || isAboutTimer(id));
  // In a caption of one line, the number takes the place of the role.
  const hasRole = ([id, box]: readonly [NodeId, LabelBox]): boolean =>
    captionDetailOf(id) !== 'time' &&
    (layOutCaption(box, em).hasStatus || !hasCountdown([id, box]));
  return {
    notes: labels.filter((label) => 'className' in label),
    clients,
    clientBoxes: Object.fromEntries(boxesOf('client')),
    captions: Object.fromEntries(boxesOf('caption').filter(hasRole)),
    countdownCaptions: useDeepEqualValue(
      Object.fromEntries(boxesOf('caption').filter(hasCountdown)),
    ),
    texts: useDeepEqualValue([
      ...labels.map(({ box }) => box),
      ...(tabs?.width ? [{ x: 0, y: 0, ...tabs }] : []),
    ]),
  };
}

/** Returns the competing timers, unless a lesson or a server's view hides the election timers. */
export function shownCompetingTimers(state: AppState): readonly NodeId[] {
  const areHidden =
    state.viewpoint !== null ||
    areElectionsScripted(state) ||
    partsHiddenByLesson(state).includes('elections');
  return areHidden ? [] : findCompetingTimers(state.moment.world);
}

/**
 * Returns the servers whose timers get an arc but no number. By hand, the numbers would never change. In a lesson's
 * step whose marks omit them, they would distract from its subject.
 */
export function omittedCountdowns(state: AppState): readonly NodeId[] {
  const isHiddenByStep = marksOmitCountdowns(currentLessonStep(state)?.picture);
  if (state.tool?.name === 'by-hand' || isHiddenByStep)
    return state.moment.world.servers.map(({ id }) => id);
  const end = state.runDescription?.outline?.stops.at(-1)?.at;
  return end !== undefined && isFollowingScenarioStops(state)
    ? findTimersOutlastingScenario(state.moment.world, end)
    : [];
}
