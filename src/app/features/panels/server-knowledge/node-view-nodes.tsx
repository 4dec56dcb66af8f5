import type { NodePerspective } from '../../../../teaching/explain/knowledge/node-perspective.js';
import { useWords, useAppState } from '../../../ui/app-context.js';
import {
  findNodePlacement,
  type StageGeometry,
  type LabelBoxes,
} from '../../../diagrams/stage/geometry.js';
import { SelectableNode, MultilineNodeStatus } from '../../../diagrams/stage/node-disc.js';
import { describeLastContactBriefly, useNodeViewWords } from './describe-peer.js';
import './node-view.css';

/**
 * Draws the cluster as one node knows it. Each other node appears in its last known state, labelled with how old that
 * information is.
 */
export function NodeViewNodes({
  view: { knowledge, world },
  geometry,
  captions,
  onPress,
}: {
  readonly view: NodePerspective;
  readonly geometry: StageGeometry;
  readonly captions: LabelBoxes;
  readonly onPress: (id: string) => void;
}) {
  const words = useWords();
  const viewWords = useNodeViewWords();
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : null,
  );
  return world.servers.map((server) => {
    const { id } = server;
    const spot = findNodePlacement(geometry, id);
    const peer = knowledge.others.find((other) => other.id === id);
    if (spot === undefined) return null;
    return (
      <SelectableNode
        key={id}
        server={server}
        spot={spot}
        caption={captions[id]}
        geometry={geometry}
        selected={selected === id}
        words={words}
        onSelect={() => onPress(id)}
        {...(peer &&
          server.status === 'unreachable' && {
            className: 'role-unknown',
            roleName: viewWords.role,
          })}
        note={
          peer &&
          ((lines) => (
            <MultilineNodeStatus
              lines={lines}
              text={(time) => describeLastContactBriefly(peer, time, viewWords, lines.isNarrow)}
            />
          ))
        }
      />
    );
  });
}
