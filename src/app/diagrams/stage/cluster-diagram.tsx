import { Suspense, useCallback, useMemo, useReducer, useState, type ReactNode } from 'react';
import type { NodeView } from '../../../teaching/explain/node-view.js';
import { isServerRunning, type Server } from '../../../core/server/server.js';
import { findServer } from '../../../core/simulation/world.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import {
  useApp,
  useNodeIds,
  useWords,
  useAppState,
  useWorldIgnoringTimers,
} from '../../ui/app-context.js';
import { useTextSize } from '../../ui/use-text-size.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { RenderWhenIdle } from '../../ui/render-when-idle.js';
import {
  StageFaultLayer,
  PartitionGroupNumbers,
  FrozenAndClockRateMarks,
} from '../../features/faults/lazy.js';
import { TwoLeadersVoterBrackets } from '../../features/bug-lab/lazy.js';
import { findViolationAt } from '../../ui/violation-at.js';
import { useNodeView } from '../../ui/use-node-view.js';
import { CandidateBallots } from './candidate-ballots.js';
import type { ClientSpaceByNode, Box, StageGeometry, NodePlacement } from './geometry.js';
import type { layOutStage } from './stage-layout.js';
import { StaticNetworkLinks } from './network-links.js';
import { StageAnimationLayer } from './animation-layer.js';
import { SelectableNode, type NodeDecoration } from './node-disc.js';
import { plannedGroupsOf } from '../../store/app-state.js';
import { StageCauseNumbers, StageCauseHighlights } from '../../features/causes/lazy.js';
import { NodeViewScreenReaderLists, NodeViewNodes } from '../../features/node-knowledge/lazy.js';
import { AllClientQueues } from './client-queues.js';
import { StageScreenReaderLists } from './screen-reader-lists.js';

const NO_CLIENTS: ClientSpaceByNode = new Map();

/** All props except `arrange` are for clusters with capabilities. */
interface Props<Layout extends StageGeometry> {
  readonly arrange: (...room: Parameters<typeof layOutStage>) => Layout;
  readonly decorationOf?: (server: Server, spot: NodePlacement, layout: Layout) => NodeDecoration;
  /** Drawn before and after everything else. */
  readonly renderUnder?: (layout: Layout) => ReactNode;
  readonly renderOver?: (layout: Layout, clientSpace: ClientSpaceByNode) => ReactNode;
  /** Replaces the default action of a press on a node. */
  readonly onNodePress?: ((id: string) => void) | undefined;
}

/** The cluster in any size: clients, nodes, links and messages in flight. */
export function ClusterDiagram<Layout extends StageGeometry>({
  arrange,
  decorationOf,
  renderUnder,
  renderOver,
  onNodePress,
}: Props<Layout>) {
  const words = useWords();
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : null,
  );
  const [box, size] = useElementSize<HTMLDivElement>();
  const em = useTextSize();
  const ids = useNodeIds();
  const geometry = useMemo(() => arrange(ids, size, em), [arrange, ids, size, em]);
  const [walls, setWalls] = useReducer(replaceUnlessBothEmpty, []);
  const causalChain = useCausalChain();
  const nodeView = useNodeView();
  const tool = useAppState((state) => state.tool?.name);
  const groups = useAppState((state) => plannedGroupsOf(state.tool));
  const [clientSpace, setClientSpace] = useState<ClientSpaceByNode>(NO_CLIENTS);

  const pressNode = useCallback(
    (id: string) => {
      const activeTool = raftarium.store.getState().tool;
      if (activeTool?.onNodePress === undefined) raftarium.inspect({ kind: 'node', id });
      else activeTool.onNodePress(id);
    },
    [raftarium],
  );

  const hasNodeOverrides =
    world.servers.some(({ status }) => status === 'paused') ||
    Object.keys(world.oddities.clocks).length > 0;
  const electionViolation = useAppState(({ moment }) => findViolationAt(moment, false));
  return (
    <section
      className={`stage ${tool ?? ''} ${causalChain === null ? '' : 'lit'}`}
      aria-label={words.stage.label}
    >
      <div className="stage-box" ref={box}>
        {size.width > 0 && (
          <>
            {renderUnder?.(geometry)}
            <svg
              className="still"
              width={size.width}
              height={size.height}
              role="group"
              aria-label={words.stage.label}
            >
              <RenderWhenIdle fallback={<StaticNetworkLinks world={world} geometry={geometry} />}>
                <StageFaultLayer
                  world={nodeView?.world ?? world}
                  geometry={geometry}
                  onTaken={setWalls}
                />
              </RenderWhenIdle>
              <Suspense>
                {causalChain !== null && (
                  <StageCauseHighlights trail={causalChain} geometry={geometry} />
                )}
              </Suspense>
              <Suspense>
                {electionViolation && (
                  <TwoLeadersVoterBrackets geometry={geometry} violation={electionViolation} />
                )}
              </Suspense>
              {nodeView !== null && (
                <Suspense>
                  <NodeViewNodes view={nodeView} geometry={geometry} onPress={pressNode} />
                </Suspense>
              )}
              {nodeView === null &&
                geometry.spots.map((spot) => {
                  const server = findServer(world, spot.id);
                  return (
                    server && (
                      <g key={spot.id}>
                        <SelectableNode
                          server={server}
                          spot={spot}
                          geometry={geometry}
                          selected={selected === spot.id}
                          words={words}
                          clientSpace={clientSpace.get(spot.id)}
                          onSelect={onNodePress ?? pressNode}
                          {...decorationOf?.(server, spot, geometry)}
                        />
                        <CandidateBallots
                          server={server}

                          spot={spot}
                          geometry={geometry}

                          hasClient={clientSpace.has(spot.id)}
                        />
                      </g>
                    )
                  );
                })}
              {nodeView === null && (
                <AllClientQueues geometry={geometry} onSpaceUsed={setClientSpace} />
              )}
            </svg>
            <StageAnimationLayer
              geometry={geometry}
              walls={walls}
              clientSpace={clientSpace}
              viewer={nodeView === null ? null : runningViewerId(nodeView)}
            />
            <svg className="over" role="presentation" width={size.width} height={size.height}>
              <Suspense>
                {causalChain !== null && (
                  <StageCauseNumbers trail={causalChain} geometry={geometry} />
                )}
                {hasNodeOverrides && (
                  <FrozenAndClockRateMarks world={nodeView?.world ?? world} geometry={geometry} />
                )}
                {groups !== undefined && (
                  <PartitionGroupNumbers groups={groups} geometry={geometry} />
                )}
              </Suspense>
            </svg>
            {renderOver?.(geometry, clientSpace)}
          </>
        )}
      </div>
      <Suspense>
        {nodeView === null ? (
          <StageScreenReaderLists />
        ) : (
          <NodeViewScreenReaderLists view={nodeView} />
        )}
      </Suspense>
    </section>
  );
}

/** Keeps the old empty list, so that nothing is rendered again. */
function replaceUnlessBothEmpty(old: readonly Box[], boxes: readonly Box[]): readonly Box[] {
  return old.length + boxes.length === 0 ? old : boxes;
}

/** The node that knows its own timers and messages. A stopped node knows none. */
function runningViewerId({ knowledge: { node }, world }: NodeView): string {
  const server = findServer(world, node);
  return server !== undefined && isServerRunning(server) ? node : '';
}
