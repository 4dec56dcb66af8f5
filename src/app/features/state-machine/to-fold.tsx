import { Table2 } from 'lucide-react';
import { useApp, useMessages } from '../../ui/app-context.js';
import './to-fold.css';

/** Leads from the log to the log beside the table, also before there is a snapshot to press. */
export function ToFold() {
  const { raftarium } = useApp();
  return (
    <button type="button" className="to-fold" onClick={() => raftarium.show('fold')}>
      <Table2 size="1.1em" aria-hidden="true" /> {useMessages().view.names.fold}
    </button>
  );
}
