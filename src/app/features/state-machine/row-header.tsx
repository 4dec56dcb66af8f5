import { useEffect, useMemo, useRef } from 'react';
import { roleOrStatusOf, type Server } from '../../../core/server/server.js';
import { useApp, useWords } from '../../ui/app-context.js';
import { RoleIcon } from '../../ui/icons.js';
import { nodeAriaLabel } from '../../ui/formatting.js';
import { useTextSize } from '../../ui/use-text-size.js';
import { createCountdownLayer } from '../../diagrams/stage/countdown-layer.js';
import { nodeRadiiFor } from '../../diagrams/stage/stage-layout.js';
import { nodeClassNames, NodeShape } from '../../diagrams/stage/node-disc.js';

interface Props {
  readonly server: Server;
  readonly isChosen: boolean;
  readonly hasDisc: boolean;
}

/** The start of a row. Pressing it shows this node's values in the table. */
export function LogRowNodeButton({ server, isChosen, hasDisc }: Props) {
  const { raftarium } = useApp();
  return (
    <button
      type="button"
      className="fold-name"
      aria-label={nodeAriaLabel(server, useWords())}
      aria-current={isChosen}
      onClick={() => raftarium.select({ kind: 'node', id: server.id })}
    >
      {hasDisc ? (
        <NodeWithTimer server={server} />
      ) : (
        <>
          <RoleIcon role={roleOrStatusOf(server)} /> {server.id}
        </>
      )}
    </button>
  );
}

const DISC_RADIUS_EM = 1.6;

/** The node with its timer, as in the cluster. */
function NodeWithTimer({ server }: Pick<Props, 'server'>) {
  const { frames } = useApp();
  const words = useWords();
  const em = useTextSize();
  const ring = useRef<SVGGElement>(null);
  const spot = useMemo(() => ({ id: server.id, x: 0, y: 0, labelBox: null }), [server.id]);
  const geometry = useMemo(
    () => ({
      width: 0,
      height: 0,
      em,
      level: null,
      ...nodeRadiiFor(DISC_RADIUS_EM * em),
      spots: [spot],
      centre: spot,
    }),
    [em, spot],
  );
  useEffect(() => {
    const root = ring.current;
    if (root === null) return undefined;
    const stop = frames.add(createCountdownLayer(root, geometry, words, () => true).rings);
    return () => {
      stop();
      root.replaceChildren();
    };
  }, [frames, geometry, words]);
  return (
    <svg width="1" height="1" aria-hidden="true">
      <g className={nodeClassNames(server, false)}>
        <NodeShape server={server} spot={spot} geometry={geometry} words={words} />
      </g>
      <g ref={ring} />
    </svg>
  );
}
