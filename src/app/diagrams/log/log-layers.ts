import type { NodeId } from '../../../core/raft/node.js';
import type { SafetyProperty } from '../../../core/safety/safety-state.js';
import type { CausalChain } from '../../../teaching/explain/causes/causal-chain.js';
import type { PeerKnowledge } from '../../../teaching/explain/knowledge/knowledge-from-messages.js';
import type { NodePerspective } from '../../../teaching/explain/knowledge/node-perspective.js';
import type { LogColumns } from './log-columns.js';
import type { LogRowProps } from './log-row-props.js';
import { useDiagramLayers, type DiagramLayers, type Layer } from '../diagram-layers.js';

export interface LogLayers extends DiagramLayers {
  readonly LogCauseHighlights: Layer<{ chain: CausalChain; node: NodeId; columns: LogColumns }>;
  readonly NodeViewLogRow: Layer<LogRowProps & { known: PeerKnowledge; view: NodePerspective }>;
  readonly SafetyPropertyList: Layer<Record<'properties' | 'broken', readonly SafetyProperty[]>>;
}

export const useLogLayers = (): LogLayers => useDiagramLayers() as LogLayers;
