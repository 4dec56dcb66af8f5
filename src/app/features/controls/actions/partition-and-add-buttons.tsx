import { membersOf } from '../../../../core/raft/configuration.js';
import { configurationOf } from '../../../../core/raft/node.js';
import { findLeader, isValidClusterSize } from '../../../../core/simulation/world.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { loadFaults } from '../faults/lazy.js';
import { loadMembers } from '../members/lazy.js';
import { ActionButton } from './action-button.js';
import { disableIfUnsupportedLive } from './action.js';
import { partitionAction } from './action-bar-actions.js';

interface Props {
  readonly className?: string;
  readonly onDone?: () => void;
}

/** This button is in the bar if there is room, and otherwise under More. */
export function PartitionButton({ className = '', onDone }: Props) {
  const { names } = useWords().actions;
  const { raftarium } = useApp();
  const impossible = useAppState(
    ({ moment, liveSource }) =>
      disableIfUnsupportedLive(partitionAction(moment), liveSource).impossible,
  );
  function press(): void {
    void loadFaults().then(({ startPartitionTool }) => startPartitionTool(raftarium));
    onDone?.();
  }
  return (
    <ActionButton className={`partition ${className}`} impossible={impossible} onPress={press}>
      {names.partition}
    </ActionButton>
  );
}

export function AddServerButton({ className = '', onDone }: Props) {
  const { names } = useWords().actions;
  const { raftarium } = useApp();
  const isFull = useAppState(({ moment: { world } }) => {
    const server = findLeader(world) ?? world.servers[0];
    return (
      server !== undefined &&
      !isValidClusterSize(membersOf(configurationOf(server.node)).length + 1)
    );
  });
  function press(): void {
    void loadMembers().then(({ startAddServerDraft }) => startAddServerDraft(raftarium));
    onDone?.();
  }
  return (
    <ActionButton
      className={`add-server ${className}`}
      impossible={isFull ? 'full' : undefined}
      onPress={press}
    >
      {names.addServer}
    </ActionButton>
  );
}
