import type { DiagramLayers } from '../diagrams/diagram-layers.js';
import { CapabilityStage } from '../features/capabilities/lazy.js';
import * as causes from '../features/causes/lazy.js';
import * as faults from '../features/faults/lazy.js';
import * as nodeKnowledge from '../features/node-knowledge/lazy.js';
import { SafetyPropertyList } from '../features/safety/lazy.js';
import { TimerHandles } from '../features/timers/lazy.js';

/** The layers that features draw in the diagrams. Each is loaded when a diagram first shows it. */
export const FEATURE_LAYERS: DiagramLayers = {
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
