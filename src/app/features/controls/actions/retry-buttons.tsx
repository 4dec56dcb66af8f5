import type { NodeId } from '../../../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS } from '../../../../core/simulation/command.js';
import { findLeader } from '../../../../core/simulation/world.js';
import {
  clientQueueAt,
  useVisibleClients,
} from '../../../diagrams/stage/clients/use-visible-clients.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { ActionButton } from './action-button.js';

/** The maximum number of retry buttons, which is the number of clients that the stage draws in a queue. */
const MAX_CLIENTS = 4;

/** Lets each client beside a server send its request again, to the current leader. */
export function RetryButtons({ node }: { readonly node: NodeId }): Markup {
  const { raftarium } = useApp();
  const words = useWords().clientStatus;
  const hasLeader = useAppState(({ moment }) => findLeader(moment.world) !== null);
  const clients = clientQueueAt(useVisibleClients(), node).slice(0, MAX_CLIENTS);
  return clients.map(({ call, command, options, session }) => (
    <ActionButton
      key={call}
      className="wide retry-request"
      impossible={hasLeader ? undefined : 'noLeader'}
      onPress={() => {
        raftarium.select(null);
        raftarium.dispatch({ do: 'request', to: CURRENT_LEADER_ALIAS, command, ...options });
      }}
    >
      {words.retry} <code className="truncated">{command}</code>{' '}
      {session && (
        <small className="note" translate="no">
          {session.client} #{session.sequence}
        </small>
      )}
    </ActionButton>
  ));
}
