import { createContext, useContext } from 'react';
import type { NodeId } from '../../core/raft/node.js';
import type { Raftarium } from '../store/store.js';
import type { Markup } from '../ui/jsx/jsx-runtime.js';

export type Layer<Props> = (props: Readonly<Props>) => Markup;

/**
 * What features contribute to the diagrams. The shell provides it, so that a diagram imports no feature. Each diagram
 * extends this type with the layers that it accepts, and `FEATURE_LAYERS` has them all.
 */
export interface DiagramLayers {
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
