import { Undo2 } from 'lucide-react';
import { presentingWords } from '../../../i18n/catalogs/presenting.js';
import { tabOf } from '../../store/state.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { formatMs } from '../../ui/terms.js';
import '../../ui/kbd.css';
import './way-home.css';

/**
 * Returns from a detour to where the user acted. Hidden while a lesson shows its own button, unless this one `isAlone`
 * in its window.
 */
export function WayHome({ isAlone = false }: { readonly isAlone?: boolean }) {
  const { wayHome } = useWordsOf(presentingWords);
  const { raftarium } = useApp();
  const left = useSlice((state) => state.left);
  const isLesson = useSlice(({ subject }) => subject?.lesson !== undefined);
  const tab = useSlice(tabOf);
  if (left === null || (isLesson && tab === 'subject' && !isAlone)) return null;
  return (
    <button
      type="button"
      className="way-home"
      title={wayHome.note(formatMs(Math.floor(left.playhead.time)))}
      onClick={() => raftarium.endDetour()}
    >
      <Undo2 size="1.1em" aria-hidden="true" />
      <span>
        <small>{wayHome.aside}</small> {isLesson ? wayHome.toLesson : wayHome.toRun}
      </span>{' '}
      <kbd aria-hidden="true">Esc</kbd>
    </button>
  );
}
