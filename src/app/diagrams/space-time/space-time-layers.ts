import type { CausalChain } from '../../../teaching/explain/causes/causal-chain.js';
import type { SpaceTimeLayout } from './space-time-layout.js';
import { useDiagramLayers, type DiagramLayers, type Layer } from '../diagram-layers.js';

type CauseLayer = Layer<{
  chain: CausalChain;
  layout: SpaceTimeLayout;
  x: (position: number) => number;
}>;

export interface SpaceTimeLayers extends DiagramLayers {
  readonly SpaceTimeCauseHighlights: CauseLayer;
  readonly SpaceTimeCauseNumbers: CauseLayer;
}

export const useSpaceTimeLayers = (): SpaceTimeLayers => useDiagramLayers() as SpaceTimeLayers;
