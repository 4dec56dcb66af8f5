import type { LiveClusterWords } from '../../../i18n/en/attached.js';
import { liveClusterWords } from '../../../i18n/catalogs/attached.js';
import { useCatalogWords } from '../../ui/app-context.js';

export function useLiveClusterWords(): LiveClusterWords {
  return useCatalogWords(liveClusterWords);
}
