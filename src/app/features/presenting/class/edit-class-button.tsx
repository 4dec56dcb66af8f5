import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { isEmbedded } from '../../../ui/is-embedded.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { editPresentedClass } from './return-to-editor.js';

/** Opens the presented class in the editor. A frame has no storage of its own, so it does not offer this. */
export function EditClassButton(): Markup {
  const { raftarium } = useApp();
  const { edit } = useLocalizedCatalog(presenterWords).classes;
  return isEmbedded() ? null : (
    <button type="button" onClick={() => editPresentedClass(raftarium)}>
      {edit}
    </button>
  );
}
