import { presentingWords } from '../../../i18n/catalogs/presenting.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';
import { ITEMS, nameOf } from './order.js';
import { useTitles } from './titles.js';
import './plan.css';

/** The titles of the current lecture's items, in order. */
function useOrder(): readonly string[] {
  const titleFor = useTitles();
  const names = useSlice((state) => state.lecture?.items) ?? [];
  return names.flatMap((name) => ITEMS.filter((one) => nameOf(one) === name).map(titleFor));
}

/** The items of the lecture, with the current one marked. Pressing an item opens it. */
export function ClassOrder() {
  const titles = useOrder();
  const { desk } = useWordsOf(presentingWords);
  const lecture = useSlice((state) => state.lecture);
  if (lecture === null) return null;
  return (
    <ol className="class-order" aria-label={desk.order}>
      {titles.map((title, i) => (
        // An item can occur twice.
        // oxlint-disable-next-line react/no-array-index-key
        <li key={i}>
          <button
            type="button"
            aria-current={i === lecture.at ? 'step' : undefined}
            onClick={() => lecture.open(i)}
          >
            {i + 1}. {title}
          </button>
        </li>
      ))}
    </ol>
  );
}

/** The title of the next item, or a note that the lecture is over. */
export function NextItem() {
  const { end } = useWordsOf(presentingWords);
  const at = useSlice((state) => state.lecture?.at ?? 0);
  return useOrder()[at + 1] ?? end;
}
