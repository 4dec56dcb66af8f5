import { Undo2 } from 'lucide-react';
import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { formatMs } from '../../ui/formatting.js';
import '../../ui/kbd.css';
import './end-detour-button.css';

/**
 * Returns from a detour to where the user acted. Hidden while a lesson shows its own button, unless this one `isAlone`
 * in its window.
 */
export function EndDetourButton({ isAlone = false }: { readonly isAlone?: boolean }) {
  const { detour } = useCatalogWords(presenterWords);
  const { raftarium } = useApp();
  const detourStart = useAppState((state) => state.detourStart);
  const isLesson = useAppState(({ subject }) => subject?.lesson !== undefined);
  const tab = useAppState((state) => state.tab);
  if (detourStart === null || (isLesson && tab === 'story' && !isAlone)) return null;
  return (
    <button
      type="button"
      className="way-home"
      title={detour.note(formatMs(Math.floor(detourStart.playhead.time)))}
      onClick={() => raftarium.endDetour()}
    >
      <Undo2 size="1.1em" aria-hidden="true" />
      <span>
        <small>{detour.aside}</small> {isLesson ? detour.toLesson : detour.toRun}
      </span>{' '}
      <kbd aria-hidden="true">Esc</kbd>
    </button>
  );
}
