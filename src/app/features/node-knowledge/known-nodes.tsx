import { useCallback } from 'react';
import type { Known } from '../../../teaching/explain/knowledge-from-messages.js';
import type { Knowledge } from '../../../teaching/explain/knowledge.js';
import type { Sight } from '../../../teaching/explain/node-view.js';
import { useMessages, useSlice } from '../../ui/app-context.js';
import { Ballots } from '../../diagrams/stage/ballots.js';
import { spotOf, type Geometry, type Spot } from '../../diagrams/stage/geometry.js';
import { NodeDisc } from '../../diagrams/stage/node.js';
import { linesOf } from '../../diagrams/stage/node-label.js';
import { DrawnText } from '../../ui/frame-text.js';
import { ageOf, shortAgeOf, useSightWords } from './words.js';
import './sight.css';

/** The cluster as one node knows it: its own state, and the last known state of the others with its age. */
export function KnownNodes({
  sight: { knowledge, world },
  geometry,
  onPress,
}: {
  readonly sight: Sight;
  readonly geometry: Geometry;
  readonly onPress: (id: string) => void;
}) {
  const words = useMessages();
  const selected = useSlice(({ selection }) => (selection?.kind === 'node' ? selection.id : null));
  return world.servers.map((server) => {
    const { id } = server;
    const spot = spotOf(geometry, id);
    const known = knowledge.others.find((other) => other.id === id);
    if (spot === undefined) return null;
    return (
      <g key={id}>
        <NodeDisc
          server={server}
          spot={spot}
          geometry={geometry}
          selected={selected === id}
          words={words}
          onSelect={() => onPress(id)}
          note={
            known && (
              <LastWord known={known} knowledge={knowledge} spot={spot} geometry={geometry} />
            )
          }
        />
        {known === undefined && (
          <Ballots
            server={server}

            spot={spot}
            geometry={geometry}

            counted
          />
        )}
      </g>
    );
  });
}

/** The age of the last known state, in place of the timer. */
function LastWord({
  known,
  knowledge,
  spot,
  geometry,
}: {
  readonly known: Known;
  readonly knowledge: Knowledge;
  readonly spot: Spot;
  readonly geometry: Geometry;
}) {
  const words = useSightWords();
  const line = linesOf(spot, geometry)?.timer;
  const isLong = geometry.level?.names === true;
  const text = useCallback(
    (time: number) =>
      isLong ? ageOf(known, knowledge, time, words) : shortAgeOf(known, time, words),
    [knowledge, known, isLong, words],
  );
  return (
    line && (
      <DrawnText className="note" text={text} x={line.x} y={line.y} textAnchor={line.anchor} />
    )
  );
}
