import { useState, type KeyboardEvent } from 'react';
import { followersOf } from '../../../core/raft/quorum.js';
import { isRunning } from '../../../core/server/server.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { ringOf, type Geometry } from '../../diagrams/stage/geometry.js';
import { axisBetween, pathTo } from '../../diagrams/stage/lanes.js';
import { LinkShape, pairsOf } from '../../diagrams/stage/links.js';
import { stateOf } from './link-words.js';
import { useFaultWords } from './words.js';

interface Props {
  readonly world: World;
  readonly geometry: Geometry;
  /** True if two nodes are in different groups. On the ring, a wall already shows that. */
  readonly isParted: (a: string, b: string) => boolean;
}

/**
 * Links that can be pressed. One is in the tab order; the up and down keys lead to the others. From six nodes on,
 * and off the ring, unused links only show on hover or focus.
 */
export function PressableLinks({ world, geometry, isParted }: Props) {
  const words = useFaultWords();
  const { raftarium } = useApp();
  const selection = useSlice((state) => state.selection);
  const cutting = useSlice((state) => state.tool?.name === 'cut');
  const [at, setAt] = useState(0);
  const ring = ringOf(geometry);
  const pairs = pairsOf(geometry);

  function press(from: string, to: string): void {
    const { tool } = raftarium.store.getState();
    if (tool?.link === undefined) raftarium.inspect({ kind: 'link', from, to });
    else tool.link(from, to);
  }

  function onKeyDown(event: KeyboardEvent<SVGGElement>, i: number): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = (i + step + pairs.length) % pairs.length;
    setAt(next);
    const { parentElement } = event.currentTarget;
    (parentElement?.children[next] as SVGElement | undefined)?.focus();
  }

  return (
    <g className={`links ${cutting ? 'offered' : ''}`} role="group" aria-label={words.link.links}>
      {pairs.map(([a, b], i) => {
        const there = world.cuts.includes(linkName(a.id, b.id));
        const back = world.cuts.includes(linkName(b.id, a.id));
        const ends = world.servers.filter(({ id }) => id === a.id || id === b.id);
        const inUse = ends.some(
          ({ node }) =>
            (node.leadership !== null || node.candidacy !== null) &&
            ends.some(({ id }) => followersOf(node).includes(id)),
        );
        const isRing = ring.includes(a) && ring.includes(b);
        // Off the ring, a partition's links would cross each other, so only those between neighbours show.
        const isFar = !isRing && geometry.spots.some(({ x }) => (x - a.x) * (x - b.x) < -1);
        const showsCut = (there || back) && (!isFar || !isParted(a.id, b.id));
        const faint = (ring.length >= 6 || !isRing) && !inUse && !showsCut;
        return (
          <g
            key={`${a.id}${b.id}`}
            className="pressable-link"
            role="button"
            tabIndex={i === at ? 0 : -1}
            aria-pressed={
              selection?.kind === 'link' && selection.from === a.id && selection.to === b.id
            }
            aria-label={words.link.label(a.id, b.id, stateOf(there, back, a.id, b.id, words))}
            onClick={() => press(a.id, b.id)}
            onKeyDown={(event) => {
              if (event.key === 'Enter' || event.key === ' ') {
                event.preventDefault();
                press(a.id, b.id);
              } else onKeyDown(event, i);
            }}
          >
            <path
              className={`reach ${Math.hypot(a.x - b.x, a.y - b.y) - 2 * geometry.reach < SHORT ? 'short' : ''}`}
              d={pathTo(axisBetween(geometry, a, b), 1)}
            />
            <LinkShape
              geometry={geometry}
              a={a}
              b={b}
              there={there}
              back={back}
              slashed={!isParted(a.id, b.id) || !(isRing || isFar)}
              broken={!ends.every(isRunning)}
              faint={faint}
              selected={
                selection?.kind === 'link' && selection.from === a.id && selection.to === b.id
              }
            />
          </g>
        );
      })}
    </g>
  );
}

/** A smaller gap between two rings is too narrow for a finger. */
const SHORT = 44;
