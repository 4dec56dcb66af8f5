import type { AttachedWords } from '../../../i18n/en/attached.js';
import { attachedWords } from '../../../i18n/catalogs/attached.js';
import { useCatalogWords } from '../../ui/app-context.js';

export function useLiveWords(): AttachedWords {
  return useCatalogWords(attachedWords);
}
