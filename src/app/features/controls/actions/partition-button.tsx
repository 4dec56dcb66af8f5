import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { loadFaults } from '../faults/lazy.js';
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
