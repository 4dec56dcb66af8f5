import { useCallback, useEffect, useRef } from 'react';
import { contactOf } from '../../../../teaching/explain/members/contact.js';
import { operationWords } from '../../../../i18n/catalogs/operations.js';
import { serverOf } from '../../../../core/simulation/world.js';
import type { Playhead } from '../../../store/playback.js';
import { useApp, useWordsOf } from '../../../ui/app-context.js';
import { READABLE, whenChanged } from '../../../ui/frame-loop.js';
import { CROWN } from '../../../ui/icons.js';
import { DrawnText } from '../../../ui/frame-text.js';
import type { Point } from '../../../diagrams/stage/geometry.js';
import { listed, round } from '../../../diagrams/stage/lanes.js';
import type { Start } from '../../../diagrams/stage/node-label.js';

const [TOP, FOOT] = [-7, 6.5];
/** The corners of `CROWN_PATH`. */
const CORNERS: readonly Point[] = [
  { x: -9, y: FOOT },
  ...[-5, 0.5, TOP, 0.5, -5].map((y, i) => ({ x: 4.5 * i - 9, y })),
  { x: 9, y: FOOT },
];

/** The part of the crown below a height. */
function below(level: number): readonly Point[] {
  return CORNERS.flatMap((a, i) => {
    const b = CORNERS[i + 1] ?? a;
    const crossing = { x: a.x + ((b.x - a.x) * (level - a.y)) / (b.y - a.y), y: level };
    return [...(a.y >= level ? [a] : []), ...(a.y >= level === b.y >= level ? [] : [crossing])];
  });
}

function contactAt({ moment: { world }, time }: Playhead, id: string) {
  const node = serverOf(world, id)?.node;
  return node === undefined ? null : contactOf(world, node, time);
}

/** A crown that empties while no majority replies, as the lease or CheckQuorum's time runs out. */
export function Crown({ id, isSent }: { readonly id: string; readonly isSent: boolean }) {
  const { frames } = useApp();
  const filling = useRef<SVGPolygonElement>(null);
  useEffect(() => {
    const write = whenChanged((level: number) =>
      filling.current?.setAttribute('points', listed(below(level))),
    );
    return frames.add((playhead) => {
      const contact = isSent ? null : contactAt(playhead, id);
      const { left = 0, of = 1 } = contact?.lease ?? contact?.patience ?? {};
      write(round(FOOT + ((TOP - FOOT) * left) / of));
    }, READABLE);
  }, [frames, id, isSent]);
  return (
    <g className="gauge">
      <polygon ref={filling} />
      <path d={CROWN} />
    </g>
  );
}

/** The remaining time of a leader's lease, in place of its role's name. */
export function LeaseLine({ id, at }: { readonly id: string; readonly at: Start }) {
  const words = useWordsOf(operationWords);
  const { raftarium } = useApp();
  const text = useCallback(
    () => words.lease(Math.ceil(contactAt(raftarium.visible(), id)?.lease?.left ?? 0)),
    [id, raftarium, words],
  );
  return <DrawnText className="lease" text={text} x={at.x} y={at.y} textAnchor={at.anchor} />;
}
