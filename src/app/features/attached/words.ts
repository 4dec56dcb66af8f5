import type { AttachedWords } from '../../../i18n/en/live.js';
import { attachedWords } from '../../../i18n/catalogs/live.js';
import { useCatalogWords } from '../../ui/app-context.js';

export function useLiveWords(): AttachedWords {
  return useCatalogWords(attachedWords);
}
