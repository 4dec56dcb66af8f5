import { Suspense, useCallback, useMemo, useReducer, useState, type ReactNode } from 'react';
import type { Sight } from '../../../teaching/explain/node-view.js';
import { isRunning, type Server } from '../../../core/server/server.js';
import { serverOf } from '../../../core/simulation/world.js';
import { useExplained } from '../../ui/use-explained.js';
import { useApp, useIds, useMessages, useSlice, useStill } from '../../ui/app-context.js';
import { useTextSize } from '../../ui/text-size.js';
import { useSize } from '../../ui/use-size.js';
import { WhenIdle } from '../../ui/when-idle.js';
import { FaultLayer, GroupNumbers, OddRings } from '../../features/faults/lazy.js';
import { Majorities } from '../../features/bug-lab/lazy.js';
import { violationAt } from '../../ui/violation-at.js';
import { useSight } from '../../ui/use-node-view.js';
import { Ballots } from './ballots.js';
import type { Asked, Box, Geometry, Spot } from './geometry.js';
import type { layOut } from './lay-out.js';
import { Links } from './links.js';
import { Moving } from './moving.js';
import { NodeDisc, type Guise } from './node.js';
import { plannedGroupsOf } from '../../store/state.js';
import { StepNumbers, LitStage } from '../../features/causes/lazy.js';
import { SightInWords, KnownNodes } from '../../features/node-knowledge/lazy.js';
import { AllClients } from './clients.js';
import { StageInWords } from './in-words.js';

const NOBODY: Asked = new Map();

/** All props except `arrange` are for clusters with capabilities. */
interface Props<Layout extends Geometry> {
  readonly arrange: (...room: Parameters<typeof layOut>) => Layout;
  readonly guiseOf?: (server: Server, spot: Spot, layout: Layout) => Guise;
  /** Drawn before and after everything else. */
  readonly under?: (layout: Layout) => ReactNode;
  readonly over?: (layout: Layout, asked: Asked) => ReactNode;
  /** Replaces the default action of a press on a node. */
  readonly onPress?: ((id: string) => void) | undefined;
}

/** The cluster in any size: clients, nodes, links and messages in flight. */
export function Cluster<Layout extends Geometry>({
  arrange,
  guiseOf,
  under,
  over,
  onPress,
}: Props<Layout>) {
  const words = useMessages();
  const { raftarium } = useApp();
  const world = useStill();
  const selected = useSlice(({ selection }) => (selection?.kind === 'node' ? selection.id : null));
  const [box, size] = useSize<HTMLDivElement>();
  const em = useTextSize();
  const ids = useIds();
  const geometry = useMemo(() => arrange(ids, size, em), [arrange, ids, size, em]);
  const [walls, putWalls] = useReducer(newer, []);
  const explained = useExplained();
  const sight = useSight();
  const tool = useSlice((state) => state.tool?.name);
  const groups = useSlice((state) => plannedGroupsOf(state.tool));
  const [asked, putAsked] = useState<Asked>(NOBODY);

  const press = useCallback(
    (id: string) => {
      const inHand = raftarium.store.getState().tool;
      if (inHand?.node === undefined) raftarium.inspect({ kind: 'node', id });
      else inHand.node(id);
    },
    [raftarium],
  );

  const odd =
    world.servers.some(({ status }) => status === 'paused') ||
    Object.keys(world.oddities.clocks).length > 0;
  const rivalry = useSlice(({ moment }) => violationAt(moment, false));
  return (
    <section
      className={`stage ${tool ?? ''} ${explained === null ? '' : 'lit'}`}
      aria-label={words.stage.label}
    >
      <div className="stage-box" ref={box}>
        {size.width > 0 && (
          <>
            {under?.(geometry)}
            <svg
              className="still"
              width={size.width}
              height={size.height}
              role="group"
              aria-label={words.stage.label}
            >
              <WhenIdle meanwhile={<Links world={world} geometry={geometry} />}>
                <FaultLayer world={sight?.world ?? world} geometry={geometry} onTaken={putWalls} />
              </WhenIdle>
              <Suspense>
                {explained !== null && <LitStage trail={explained} geometry={geometry} />}
              </Suspense>
              <Suspense>
                {rivalry && <Majorities geometry={geometry} violation={rivalry} />}
              </Suspense>
              {sight !== null && (
                <Suspense>
                  <KnownNodes sight={sight} geometry={geometry} onPress={press} />
                </Suspense>
              )}
              {sight === null &&
                geometry.spots.map((spot) => {
                  const server = serverOf(world, spot.id);
                  return (
                    server && (
                      <g key={spot.id}>
                        <NodeDisc
                          server={server}
                          spot={spot}
                          geometry={geometry}
                          selected={selected === spot.id}
                          words={words}
                          asked={asked.get(spot.id)}
                          onSelect={onPress ?? press}
                          {...guiseOf?.(server, spot, geometry)}
                        />
                        <Ballots
                          server={server}

                          spot={spot}
                          geometry={geometry}

                          asked={asked.has(spot.id)}
                        />
                      </g>
                    )
                  );
                })}
              {sight === null && <AllClients geometry={geometry} onAsked={putAsked} />}
            </svg>
            <Moving
              geometry={geometry}
              walls={walls}
              asked={asked}
              viewer={sight === null ? null : viewerOf(sight)}
            />
            <svg className="over" role="presentation" width={size.width} height={size.height}>
              <Suspense>
                {explained !== null && <StepNumbers trail={explained} geometry={geometry} />}
                {odd && <OddRings world={sight?.world ?? world} geometry={geometry} />}
                {groups !== undefined && <GroupNumbers groups={groups} geometry={geometry} />}
              </Suspense>
            </svg>
            {over?.(geometry, asked)}
          </>
        )}
      </div>
      <Suspense>{sight === null ? <StageInWords /> : <SightInWords sight={sight} />}</Suspense>
    </section>
  );
}

/** Keeps the old empty list, so that nothing is rendered again. */
function newer(old: readonly Box[], boxes: readonly Box[]): readonly Box[] {
  return old.length + boxes.length === 0 ? old : boxes;
}

/** The node that knows its own timers and messages. A stopped node knows none. */
function viewerOf({ knowledge: { node }, world }: Sight): string {
  const server = serverOf(world, node);
  return server !== undefined && isRunning(server) ? node : '';
}
