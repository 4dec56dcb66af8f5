import { shareWords } from '../../../i18n/catalogs/share.js';
import { remarkAt } from '../../store/view-actions.js';
import { useAloud } from '../../ui/aloud.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import './share.css';

/** The sender's note on this moment. A button shows the page's own headline. */
export function Remark() {
  const words = useWordsOf(shareWords);
  const { raftarium } = useApp();
  const text = useSlice(remarkAt);
  const place = useAloud<HTMLParagraphElement>();
  return (
    <div className="complaint remark">
      <p ref={place}>
        {words.theirs} <q>{text}</q>
      </p>
      <button type="button" onClick={() => raftarium.remark(null)}>
        {words.read}
      </button>
    </div>
  );
}
