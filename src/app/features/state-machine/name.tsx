import { useEffect, useMemo, useRef } from 'react';
import { standingOf, type Server } from '../../../core/server/server.js';
import { useApp, useMessages } from '../../ui/app-context.js';
import { RoleIcon } from '../../ui/icons.js';
import { nodeLabel } from '../../ui/terms.js';
import { useTextSize } from '../../ui/text-size.js';
import { countdownLayer } from '../../diagrams/stage/countdowns.js';
import { around } from '../../diagrams/stage/lay-out.js';
import { nodeClass, NodeShape } from '../../diagrams/stage/node.js';

interface Props {
  readonly server: Server;
  readonly isChosen: boolean;
  readonly hasDisc: boolean;
}

/** The start of a row. Pressing it shows this node's values in the table. */
export function Name({ server, isChosen, hasDisc }: Props) {
  const { raftarium } = useApp();
  return (
    <button
      type="button"
      className="fold-name"
      aria-label={nodeLabel(server, useMessages())}
      aria-current={isChosen}
      onClick={() => raftarium.select({ kind: 'node', id: server.id })}
    >
      {hasDisc ? (
        <Disc server={server} />
      ) : (
        <>
          <RoleIcon role={standingOf(server)} /> {server.id}
        </>
      )}
    </button>
  );
}

const DISC = 1.6;

/** The node with its timer, as in the cluster. */
function Disc({ server }: Pick<Props, 'server'>) {
  const { frames } = useApp();
  const words = useMessages();
  const em = useTextSize();
  const ring = useRef<SVGGElement>(null);
  const spot = useMemo(() => ({ id: server.id, x: 0, y: 0, seat: null }), [server.id]);
  const geometry = useMemo(
    () => ({
      width: 0,
      height: 0,
      em,
      level: null,
      ...around(DISC * em),
      spots: [spot],
      centre: spot,
    }),
    [em, spot],
  );
  useEffect(() => {
    const root = ring.current;
    if (root === null) return undefined;
    const stop = frames.add(countdownLayer(root, geometry, words, () => true).rings);
    return () => {
      stop();
      root.replaceChildren();
    };
  }, [frames, geometry, words]);
  return (
    <svg width="1" height="1" aria-hidden="true">
      <g className={nodeClass(server, false)}>
        <NodeShape server={server} spot={spot} geometry={geometry} words={words} />
      </g>
      <g ref={ring} />
    </svg>
  );
}
