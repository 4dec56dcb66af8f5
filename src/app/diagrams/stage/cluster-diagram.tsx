import { Suspense, useCallback, useMemo, useState } from 'react';
import type { NodePerspective } from '../../../teaching/explain/knowledge/node-perspective.js';
import { isServerRunning, type RaftServer } from '../../../core/server/raft-server.js';
import { findServer } from '../../../core/simulation/world.js';
import { useCausalChain } from '../../ui/use-causal-chain.js';
import {
  useApp,
  useNodeIds,
  useWords,
  useAppState,
  useWorldIgnoringTimers,
} from '../../ui/app-context.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { RenderWhenIdle } from '../../ui/render-when-idle.js';
import { useNodePerspective } from '../../ui/use-node-view.js';
import { usePointedName } from '../../ui/use-pointed-name.js';
import { useSubject } from '../subject/use-subject.js';
import { layOutStage } from './stage-layout.js';
import { StaticNetworkLinks } from './network-links.js';
import { StageAnimationLayer } from './animation-layer.js';
import { SelectableNode, type NodeDecoration } from './node-disc.js';
import { plannedPartitionGroupsOf } from '../../store/state/app-state.js';
import { useHighlight } from '../../ui/use-highlight.js';
import { ServerGroupBackgrounds } from './server-bands.js';
import { TimeoutAndStepDownEffects, ServerSpotlights } from './server-highlights.js';
import type { ServerGroup } from './server-groups.js';
import { StageNote } from './labels/stage-note.js';
import { useServerGroups } from './use-server-groups.js';
import { useStageLabels } from './labels/use-stage-labels.js';
import { SelectableClients } from './clients/selectable-clients.js';
import { StageScreenReaderLists } from './screen-reader-lists.js';
import { useStageLayers } from './stage-layers.js';

const NO_SERVERS: readonly RaftServer[] = [];
const NO_GROUPS: readonly ServerGroup[] = [];

/** These props are only needed by clusters with capabilities, such as membership changes. */
interface Props {
  /** Servers that would join the cluster in the membership change that the user is editing. */
  readonly draftServers?: readonly RaftServer[];
  readonly decorationOf?: (server: RaftServer) => NodeDecoration;
  /** The old and the new voters of a membership change. */
  readonly voterSets?: readonly ServerGroup[];
  /** Replaces the default action of a press on a node. */
  readonly onNodePress?: ((id: string) => void) | undefined;
}

/** The cluster in any size: clients, nodes, links and messages in flight. */
export function ClusterDiagram({
  draftServers = NO_SERVERS,
  decorationOf,
  voterSets = NO_GROUPS,
  onNodePress,
}: Props) {
  const words = useWords();
  const { raftarium } = useApp();
  const layers = useStageLayers();
  const world = useWorldIgnoringTimers();
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : null,
  );
  const [box, size] = useElementSize<HTMLDivElement>();
  const [tabsRoom, tabs] = useElementSize<HTMLDivElement>();
  const em = useRootFontSizePx();
  const ids = useNodeIds();
  const geometry = useMemo(
    () => layOutStage([...ids, ...draftServers.map(({ id }) => id)], size, em, tabs),
    [ids, draftServers, size, em, tabs],
  );
  const highlight = useHighlight();
  const chain = useCausalChain();
  const isListed = useAppState(({ tab }) => tab === 'inspect');
  // The way of a clicked entry is drawn only once the user has asked how it got there.
  const causalChain = chain?.entry === undefined || isListed ? chain : null;
  const nodeView = useNodePerspective();
  const tool = useAppState((state) => state.tool?.name);
  const planned = useAppState((state) => plannedPartitionGroupsOf(state.tool));
  const { groups, unnamedSides } = useServerGroups(world, voterSets);
  const subject = useSubject();
  const pointedName = usePointedName();
  const [pointedDisc, setPointedDisc] = useState<string | null>(null);
  const pointed = pointedName?.kind === 'server' ? pointedName.id : pointedDisc;
  const { notes, clients, clientBoxes, captions, countdownCaptions, texts } = useStageLabels(
    { world, highlight, groups, subject, selected, pointed, decorationOf },
    nodeView,
    geometry,
  );

  const pressNode = useCallback(
    (id: string) => {
      const activeTool = raftarium.store.getState().tool;
      if (!activeTool?.onNodePress?.(id)) raftarium.inspect({ kind: 'node', id });
    },
    [raftarium],
  );

  const renderNote = (note: (typeof notes)[number]) => (
    <StageNote key={`${note.className} ${note.owner.ids.join()}`} note={note} em={em} />
  );
  const hasFrozenNodes = world.servers.some(({ status }) => status === 'paused');
  return (
    <section
      className={`stage ${tool ?? ''} ${causalChain === null ? '' : 'lit'}`}
      aria-label={words.stage.label}
    >
      <div className="tabs-room" ref={tabsRoom} />
      <div className="stage-box" ref={box}>
        {size.width > 0 && (
          <>
            <svg
              className="still"
              width={size.width}
              height={size.height}
              role="group"
              aria-label={words.stage.label}
            >
              <ServerGroupBackgrounds {...{ groups, unnamedSides, notes, geometry }} />
              <ServerSpotlights highlight={highlight} world={world} geometry={geometry} />
              <RenderWhenIdle fallback={<StaticNetworkLinks {...{ world, geometry }} />}>
                <layers.ClickableNetworkLinks
                  world={nodeView?.world ?? world}
                  geometry={geometry}
                  earlierCuts={highlight?.events[0]?.before.cuts}
                />
              </RenderWhenIdle>
              <Suspense>
                {causalChain !== null && (
                  <layers.StageCauseHighlights chain={causalChain} geometry={geometry} />
                )}
              </Suspense>
              {nodeView !== null && (
                <Suspense>
                  <layers.NodeViewNodes
                    view={nodeView}
                    {...{ geometry, captions }}
                    onPress={pressNode}
                  />
                </Suspense>
              )}
              {nodeView === null &&
                geometry.spots.map((spot) => {
                  const server =
                    findServer(world, spot.id) ?? draftServers.find(({ id }) => id === spot.id);
                  return (
                    server && (
                      <SelectableNode
                        key={spot.id}
                        server={server}
                        spot={spot}
                        caption={captions[spot.id]}
                        geometry={geometry}
                        selected={selected === spot.id}
                        words={words}
                        onSelect={onNodePress ?? pressNode}
                        onPoint={setPointedDisc}
                        {...decorationOf?.(server)}
                      />
                    )
                  );
                })}
              <SelectableClients clients={clients} boxes={clientBoxes} geometry={geometry} />
              {notes.filter(({ owner }) => owner.at !== 'ring').map(renderNote)}
            </svg>
            <RenderWhenIdle fallback={null}>
              <layers.TimerHandles
                {...{ geometry, selected }}
                pointed={pointedDisc}
                onPoint={setPointedDisc}
                onPress={onNodePress ?? pressNode}
              />
            </RenderWhenIdle>
            <StageAnimationLayer
              geometry={geometry}
              captions={countdownCaptions}
              texts={texts}
              viewer={nodeView === null ? null : runningViewerId(nodeView)}
            />
            <svg className="over" role="presentation" width={size.width} height={size.height}>
              {notes.filter(({ owner }) => owner.at === 'ring').map(renderNote)}
              <TimeoutAndStepDownEffects highlight={highlight} geometry={geometry} />
              <Suspense>
                {causalChain !== null && (
                  <layers.StageCauseNumbers chain={causalChain} geometry={geometry} />
                )}
                {hasFrozenNodes && (
                  <layers.FrozenNodeMarkers world={nodeView?.world ?? world} geometry={geometry} />
                )}
                {planned !== undefined && (
                  <layers.PartitionGroupNumbers groups={planned} geometry={geometry} />
                )}
              </Suspense>
            </svg>
          </>
        )}
      </div>
      <Suspense>
        {nodeView === null ? (
          <StageScreenReaderLists groups={groups} />
        ) : (
          <layers.NodeViewScreenReaderLists view={nodeView} />
        )}
      </Suspense>
    </section>
  );
}

/**
 * Returns the ID of the node whose view is shown. If that node is not running, returns '', which matches no timer or
 * message.
 */
function runningViewerId({ knowledge: { node }, world }: NodePerspective): string {
  const server = findServer(world, node);
  return server !== undefined && isServerRunning(server) ? node : '';
}
