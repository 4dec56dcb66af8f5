import { useSyncExternalStore } from 'react';
import { useApp, useWords } from '../../../ui/app-context.js';
import { isEmbedded } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { SheetToggleButton } from '../../../ui/sheet-button.js';
import { hasBegunClass } from '../../presenting/my-classes/storage-keys.js';

/** Switches between the run and Plan a class. Only a user who has begun a class sees it. */
export function ClassEditorButton(): Markup {
  const { myClass } = useWords().top;
  const { drafts } = useApp().raftarium;
  const hasClass = (): boolean => !isEmbedded() && hasBegunClass(drafts);
  const isShown = useSyncExternalStore(drafts.subscribe, hasClass, () => false);
  return isShown ? <SheetToggleButton sheet="class">{myClass}</SheetToggleButton> : null;
}
