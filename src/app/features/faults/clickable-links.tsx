import { useState, type KeyboardEvent } from 'react';
import { isServerRunning } from '../../../core/server/raft-server.js';
import { findServer, linkName, type World } from '../../../core/simulation/world.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import type { StageGeometry } from '../../diagrams/stage/geometry.js';
import { linkCurveBetween, lanePathData } from '../../diagrams/stage/message-lanes.js';
import { NetworkLinkLine, isLinkDrawn, nodePairs } from '../../diagrams/stage/network-links.js';
import { describeLinkState } from './describe-link.js';
import { useFaultWords } from './words.js';

interface Props {
  readonly world: World;
  readonly geometry: StageGeometry;
  /** True if two nodes are in different groups. A wall already shows that. */
  readonly inDifferentGroups: (a: string, b: string) => boolean;
}

/**
 * Links that can be pressed. One is in the tab order; the up and down keys lead to the others. A link that is
 * not drawn shows on hover or focus.
 */
export function ClickableNetworkLinks({ world, geometry, inDifferentGroups }: Props) {
  const words = useFaultWords();
  const { raftarium } = useApp();
  const selection = useAppState((state) => state.selection);
  const isIgnored = useAppState(({ tool }) => tool?.ignoresLinks === true);
  const [focusIndex, setFocusIndex] = useState(0);
  const selectedServer = selection?.kind === 'node' ? selection.id : null;
  const pairs = nodePairs(geometry).filter((ends) => ends.every(({ id }) => findServer(world, id)));

  const pressLink = (from: string, to: string) => raftarium.inspect({ kind: 'link', from, to });

  function onKeyDown(event: KeyboardEvent<SVGGElement>, i: number): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = (i + step + pairs.length) % pairs.length;
    setFocusIndex(next);
    const { parentElement } = event.currentTarget;
    (parentElement?.children[next] as SVGElement | undefined)?.focus();
  }

  return (
    <g className="links" role="group" aria-label={words.link.links}>
      {pairs.map(([a, b], i) => {
        const isCutForward = world.cuts.includes(linkName(a.id, b.id));
        const isCutBackward = world.cuts.includes(linkName(b.id, a.id));
        const ends = world.servers.filter(({ id }) => id === a.id || id === b.id);
        const faint = !isLinkDrawn(world, [a.id, b.id], selectedServer);
        const isSelected =
          selection?.kind === 'link' && selection.from === a.id && selection.to === b.id;
        const line = (
          <NetworkLinkLine
            key={`${a.id}${b.id}`}
            geometry={geometry}
            a={a}
            b={b}
            there={isCutForward}
            back={isCutBackward}
            slashed={!inDifferentGroups(a.id, b.id)}
            broken={!ends.every(isServerRunning)}
            faint={faint}
            selected={isSelected}
          />
        );
        if (isIgnored) return line;
        return (
          <g
            key={`${a.id}${b.id}`}
            className="pressable-link"
            role="button"
            tabIndex={i === focusIndex ? 0 : -1}
            aria-pressed={isSelected}
            aria-label={words.link.label(
              a.id,
              b.id,
              describeLinkState(isCutForward, isCutBackward, a.id, b.id, words),
            )}
            onClick={() => pressLink(a.id, b.id)}
            onKeyDown={(event) => {
              if (event.key === 'Enter' || event.key === ' ') {
                event.preventDefault();
                pressLink(a.id, b.id);
              } else onKeyDown(event, i);
            }}
          >
            <path
              className={`reach ${Math.hypot(a.x - b.x, a.y - b.y) - 2 * geometry.outerRadius < MIN_TOUCH_GAP_PX ? 'short' : ''}`}
              d={lanePathData(linkCurveBetween(geometry, a, b), 1)}
            />
            {line}
          </g>
        );
      })}
    </g>
  );
}

/** In a smaller gap between two rings, the servers and the other links leave no room for a finger. */
const MIN_TOUCH_GAP_PX = 64;
