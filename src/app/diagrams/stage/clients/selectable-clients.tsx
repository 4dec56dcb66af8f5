import type { TrackedClientRequest } from '../../../../core/history/tracked-client-requests.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { buttonPressProps } from '../../../ui/button-press-props.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { ClientQueue } from './client-queues.js';
import type { LabelBoxes, StageGeometry } from '../geometry.js';
import { clientQueueAt, followedCommandOf } from './use-visible-clients.js';

interface Props {
  readonly clients: readonly TrackedClientRequest[];
  readonly boxes: LabelBoxes;
  readonly geometry: StageGeometry;
}

/** Each server's clients, as one button that opens their menu. */
export function SelectableClients({ clients, boxes, geometry }: Props): Markup {
  const { raftarium } = useApp();
  const words = useWords().clientStatus;
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'clients' ? selection.node : null,
  );
  const followedCommand = useAppState(followedCommandOf);
  // The command tells clients apart, and a lesson's text refers to it.
  const mayHideCommand = useAppState(({ tool }) => tool?.name !== 'lesson') && clients.length === 1;
  return geometry.spots.map((spot) => {
    const box = boxes[spot.id];
    return (
      box && (
        <g
          key={spot.id}
          className="clients"
          role="button"
          tabIndex={0}
          aria-label={words.at(spot.id)}
          aria-pressed={selected === spot.id}
          {...buttonPressProps(() => raftarium.select({ kind: 'clients', node: spot.id }))}
        >
          <rect x={box.x} y={box.y} width={box.width} height={box.height} />
          <ClientQueue
            clients={clientQueueAt(clients, spot.id, followedCommand)}
            mayHideCommand={mayHideCommand}
            {...{ box, spot, geometry }}
          />
        </g>
      )
    );
  });
}
