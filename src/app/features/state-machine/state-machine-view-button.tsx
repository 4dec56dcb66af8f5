import { Table2 } from 'lucide-react';
import { useApp, useWords } from '../../ui/app-context.js';
import './state-machine-view-button.css';

/** Opens the state machine view from the log, even before there is a snapshot to press. */
export function StateMachineViewButton() {
  const { raftarium } = useApp();
  return (
    <button type="button" className="to-fold" onClick={() => raftarium.showLogView('values')}>
      <Table2 size="1.1em" aria-hidden="true" /> {useWords().logView.names.values}
    </button>
  );
}
