import { Table2 } from 'lucide-react';
import { useApp, useMessages } from '../../ui/app-context.js';
import './to-fold.css';

/** Opens the state machine view from the log, even before there is a snapshot to press. */
export function ToFold() {
  const { raftarium } = useApp();
  return (
    <button type="button" className="to-fold" onClick={() => raftarium.show('fold')}>
      <Table2 size="1.1em" aria-hidden="true" /> {useMessages().view.names.fold}
    </button>
  );
}
