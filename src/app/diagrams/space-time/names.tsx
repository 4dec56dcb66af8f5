import { isUnknown, standingOf, type Server } from '../../../core/server/server.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { RoleIcon } from '../../ui/icons.js';
import { nodeLabel } from '../../ui/terms.js';
import type { Layout } from './layout.js';

/** Minimum distance between lanes for showing the term below the name, in em. */
const TWO_LINES = 3.1;

/** The name, role and term of each node at the playhead, to the left of its lane. */
export function Names({
  layout,
  servers,
}: {
  readonly layout: Layout;
  readonly servers: readonly Server[];
}) {
  const { raftarium } = useApp();
  const words = useMessages();
  const selected = useSlice(({ selection }) => (selection?.kind === 'node' ? selection.id : null));
  const { em, pitch, names, middles } = layout;
  const low = pitch < TWO_LINES * em;
  const height = Math.min(TWO_LINES * em, pitch);
  return (
    <ul className={`lane-names ${low ? 'low' : ''}`} aria-label={words.stage.nodes}>
      {servers.map((server, i) => (
        <li key={server.id} style={{ top: (middles[i] ?? 0) - height / 2, width: names, height }}>
          <button
            type="button"
            aria-label={nodeLabel(server, words)}
            aria-pressed={selected === server.id}
            onClick={() => raftarium.inspect({ kind: 'node', id: server.id })}
          >
            <b>{server.id}</b> <RoleIcon role={standingOf(server)} />
            {!isUnknown(server) && (
              <small>
                {low ? `t${server.node.currentTerm}` : words.term(server.node.currentTerm)}
              </small>
            )}
          </button>
        </li>
      ))}
    </ul>
  );
}
