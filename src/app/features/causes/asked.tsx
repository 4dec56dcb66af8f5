import { uncommittedSayings } from '../../../i18n/describe/uncommitted.js';
import { told } from '../../../i18n/texts.js';
import { causesWords } from '../../../i18n/catalogs/causes.js';
import { uncommittedWords } from '../../../i18n/catalogs/uncommitted.js';
import { useApp, useSlice, useUntold, useWordsOf } from '../../ui/app-context.js';
import { Happening } from '../../diagrams/headline/happening.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { uncommittedAt } from './asking.js';

/** Says why the selected entry is not committed at this moment. */
export function Asked() {
  const texts = useWordsOf(uncommittedWords);
  const words = useWordsOf(causesWords);
  const { raftarium } = useApp();
  const entry = useSlice(
    uncommittedAt,
    (before, now) => JSON.stringify(before) === JSON.stringify(now),
  );
  const isOpen = useSlice((state) => state.tab === 'causes');
  const isUnknown = useUntold().size > 0;
  if (entry === null || isUnknown) return <Happening />;
  return (
    <Said {...told(texts, uncommittedSayings(entry))} isAloud>
      {!isOpen && (
        <button type="button" className="ask" onClick={() => raftarium.cover('causes')}>
          {words.stored}
        </button>
      )}
    </Said>
  );
}
