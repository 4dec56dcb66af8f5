import { Pencil } from 'lucide-react';
import { useApp, useWords } from '../../../ui/app-context.js';
import { loadLogQuestions } from './lazy.js';

/** Opens the sheet "Ask about any logs". */
export function LogSheetButton() {
  const { raftarium } = useApp();
  function open(): void {
    loadLogQuestions().then(
      ({ openLogSheetForRun }) => openLogSheetForRun(raftarium),
      // If loading fails, open the sheet anyway, because it displays the error.
      () => raftarium.toggleSheet('logs'),
    );
  }
  return (
    <button type="button" className="to-logs plain" onClick={open}>
      <Pencil size="1em" aria-hidden="true" /> {useWords().sheets.logs}
    </button>
  );
}
