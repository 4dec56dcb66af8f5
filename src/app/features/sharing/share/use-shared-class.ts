import { useState } from 'react';
import type { ClassDocument } from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { isOnClassDetour, presentedClass } from '../../../store/modes/class-item.js';
import type { ActiveClass } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { useOnSaveInOtherTab } from '../../../ui/use-other-tab-save.js';
import { classLibraryOf } from '../../presenting/my-classes/class-library.js';
import { classDocumentOf } from '../../presenting/my-classes/stored-class.js';

export type SharedClass = Pick<ActiveClass, 'document' | 'url'>;

/** Returns the class that Share is about: the one in the editor, or the presented one unless the lecturer is on a detour. */
export function useSharedClass(): SharedClass | null {
  const { raftarium } = useApp();
  const isEditing = useAppState(({ sheet }) => sheet === 'class');
  const presented = useAppState((state) => (isOnClassDetour(state) ? null : presentedClass(state)));
  const edited = useCurrentClass(raftarium);
  return isEditing ? { document: edited, url: null } : presented;
}

/** Returns the editor's class, also after another tab has changed it. */
export function useCurrentClass(raftarium: Raftarium): ClassDocument {
  const { defaultName } = useLocalizedCatalog(presenterWords).classes;
  function read(): ClassDocument {
    const current = classLibraryOf(raftarium).current();
    return current ? classDocumentOf(current.stored) : { name: defaultName(1), items: [] };
  }
  const [document, setDocument] = useState(read);
  useOnSaveInOtherTab(() => setDocument(read()));
  return document;
}
