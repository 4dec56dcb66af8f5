import { goToWords } from '../../../i18n/catalogs/go-to.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';
import './whole-run.css';

/** Shows that the timeline is zoomed, and undoes it. */
export function WholeRun() {
  const { whole } = useWordsOf(goToWords);
  const { raftarium } = useApp();
  return (
    <button type="button" className="whole-run" onClick={() => raftarium.look(null)}>
      {whole}
    </button>
  );
}
