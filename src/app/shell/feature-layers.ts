import type { LogLayers } from '../diagrams/log/log-layers.js';
import type { SpaceTimeLayers } from '../diagrams/space-time/space-time-layers.js';
import type { StageLayers } from '../diagrams/stage/stage-layers.js';
import { CapabilityStage } from '../features/controls/capabilities/lazy.js';
import * as causes from '../features/controls/why/lazy.js';
import * as faults from '../features/controls/faults/lazy.js';
import * as nodeKnowledge from '../features/panels/server-knowledge/lazy.js';
import { SafetyPropertyList } from '../features/panels/safety/lazy.js';
import { TimerHandles } from '../features/controls/timers/lazy.js';

/** The layers that features draw in the diagrams. Each is loaded when a diagram first shows it. */
export const FEATURE_LAYERS: StageLayers & LogLayers & SpaceTimeLayers = {
  CapabilityStage,
  ClickableNetworkLinks: faults.ClickableNetworkLinks,
  FrozenNodeMarkers: faults.FrozenNodeMarkers,
  PartitionGroupNumbers: faults.PartitionGroupNumbers,
  StageCauseHighlights: causes.StageCauseHighlights,
  StageCauseNumbers: causes.StageCauseNumbers,
  SpaceTimeCauseHighlights: causes.SpaceTimeCauseHighlights,
  SpaceTimeCauseNumbers: causes.SpaceTimeCauseNumbers,
  LogCauseHighlights: causes.LogCauseHighlights,
  loadCauses: causes.loadCauses,
  NodeViewNodes: nodeKnowledge.NodeViewNodes,
  NodeViewScreenReaderLists: nodeKnowledge.NodeViewScreenReaderLists,
  NodeViewLogRow: nodeKnowledge.NodeViewLogRow,
  SafetyPropertyList,
  TimerHandles,
};
