import { isFieldKnown, roleOrStatusOf, type RaftServer } from '../../../core/server/raft-server.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { RoleIcon } from '../../ui/icons.js';
import { nodeAriaLabel } from '../../ui/formatting.js';
import { rightClickProps } from '../../ui/right-click-props.js';
import type { SpaceTimeLayout } from './space-time-layout.js';

const MAX_HEIGHT_EM = 3.1;

/** The name, role and term of each node at the playhead, in one line that is level with its lane. */
export function LaneNames({
  layout,
  servers,
}: {
  readonly layout: SpaceTimeLayout;
  readonly servers: readonly RaftServer[];
}) {
  const { raftarium } = useApp();
  const words = useWords();
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : null,
  );
  const { em, pitch, namesWidth, hasWideNames, middles } = layout;
  const height = Math.min(MAX_HEIGHT_EM * em, pitch);
  return (
    <ul className="lane-names" aria-label={words.stage.nodes}>
      {servers.map((server, i) => (
        <li
          key={server.id}
          style={{ top: (middles[i] ?? 0) - height / 2, width: namesWidth, height }}
        >
          <button
            type="button"
            aria-label={nodeAriaLabel(server, words)}
            aria-pressed={selected === server.id}
            {...rightClickProps(() => raftarium.select({ kind: 'node', id: server.id }))}
            onClick={() => raftarium.inspect({ kind: 'node', id: server.id })}
          >
            <b translate="no">{server.id}</b> <RoleIcon role={roleOrStatusOf(server)} />
            {isFieldKnown(server, 'currentTerm') && (
              <small>
                {hasWideNames ? words.term(server.node.currentTerm) : `t${server.node.currentTerm}`}
              </small>
            )}
          </button>
        </li>
      ))}
    </ul>
  );
}
