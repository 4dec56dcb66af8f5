import { createContext, useContext } from 'react';
import type { NodeId } from '../../core/raft/node.js';
import type { SafetyProperty } from '../../core/safety/safety-state.js';
import type { World } from '../../core/simulation/world.js';
import type { CausalChain } from '../../teaching/explain/causes/causal-chain.js';
import type { PeerKnowledge } from '../../teaching/explain/knowledge/knowledge-from-messages.js';
import type { NodePerspective } from '../../teaching/explain/knowledge/node-perspective.js';
import type { Raftarium } from '../store/store.js';
import type { LogColumns } from './log/log-columns.js';
import type { LogRowProps } from './log/log-row-props.js';
import type { SpaceTimeLayout } from './space-time/space-time-layout.js';
import type { LabelBoxes, StageGeometry } from './stage/geometry.js';
import type { NetworkLinksProps } from './stage/network-links.js';
import type { Markup } from '../ui/jsx/jsx-runtime.js';

type Layer<Props> = (props: Readonly<Props>) => Markup;
type StageLayer<Props> = Layer<Props & { geometry: StageGeometry }>;
type SpaceTimeLayer<Props> = Layer<
  Props & { layout: SpaceTimeLayout; x: (position: number) => number }
>;
type LogRowLayer<Props> = Layer<Props & { node: NodeId; columns: LogColumns }>;

export interface TimerHandlesProps {
  readonly geometry: StageGeometry;
  readonly selected: NodeId | null;
  readonly pointed: NodeId | null;
  /** A handle reports the pointer and a click as its server's disc does. */
  readonly onPoint: (id: NodeId | null) => void;
  readonly onPress: (id: NodeId) => void;
}

/**
 * The components and functions that features contribute to the diagrams. The shell provides them, so that a diagram
 * imports no feature.
 */
export interface DiagramLayers {
  readonly CapabilityStage: () => Markup;
  readonly ClickableNetworkLinks: Layer<NetworkLinksProps>;
  readonly FrozenNodeMarkers: StageLayer<{ world: World }>;
  readonly PartitionGroupNumbers: StageLayer<{ groups: readonly (readonly NodeId[])[] }>;
  readonly TimerHandles: Layer<TimerHandlesProps>;
  readonly StageCauseHighlights: StageLayer<{ chain: CausalChain }>;
  readonly StageCauseNumbers: StageLayer<{ chain: CausalChain }>;
  readonly NodeViewNodes: StageLayer<{
    view: NodePerspective;
    captions: LabelBoxes;
    onPress: (id: NodeId) => void;
  }>;
  readonly NodeViewScreenReaderLists: Layer<{ view: NodePerspective }>;
  readonly SpaceTimeCauseHighlights: SpaceTimeLayer<{ chain: CausalChain }>;
  readonly SpaceTimeCauseNumbers: SpaceTimeLayer<{ chain: CausalChain }>;
  readonly LogCauseHighlights: LogRowLayer<{ chain: CausalChain }>;
  readonly NodeViewLogRow: Layer<LogRowProps & { known: PeerKnowledge; view: NodePerspective }>;
  readonly SafetyPropertyList: Layer<Record<'properties' | 'broken', readonly SafetyProperty[]>>;
  readonly loadCauses: () => Promise<{
    readonly explainCurrentEvent: (raftarium: Raftarium) => void;
    readonly explainEvent: (raftarium: Raftarium, event: number) => void;
    readonly explainEntry: (raftarium: Raftarium, node: NodeId, index: number) => void;
  }>;
}

export const DiagramLayersContext = createContext<DiagramLayers | null>(null);

export function useDiagramLayers(): DiagramLayers {
  const layers = useContext(DiagramLayersContext);
  if (layers === null) throw new Error('a diagram stands outside the page');
  return layers;
}
