import type { NodeId } from '../../../core/raft/node.js';
import type { World } from '../../../core/simulation/world.js';
import type { CausalChain } from '../../../teaching/explain/causes/causal-chain.js';
import type { NodePerspective } from '../../../teaching/explain/knowledge/node-perspective.js';
import type { LabelBoxes, StageGeometry } from './geometry.js';
import type { NetworkLinksProps } from './network-links.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { useDiagramLayers, type DiagramLayers, type Layer } from '../diagram-layers.js';

type StageLayer<Props> = Layer<Props & { geometry: StageGeometry }>;

export interface TimerHandlesProps {
  readonly geometry: StageGeometry;
  readonly selected: NodeId | null;
  readonly pointed: NodeId | null;
  /** A handle reports the pointer and a click as its server's disc does. */
  readonly onPoint: (id: NodeId | null) => void;
  readonly onPress: (id: NodeId) => void;
}

export interface StageLayers extends DiagramLayers {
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
}

export const useStageLayers = (): StageLayers => useDiagramLayers() as StageLayers;
