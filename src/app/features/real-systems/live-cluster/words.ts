import type { LiveClusterWords } from '../../../../i18n/en/live-cluster.js';
import { liveClusterWords } from '../../../../i18n/catalogs/live-cluster.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

export function useLiveClusterWords(): LiveClusterWords {
  return useLocalizedCatalog(liveClusterWords);
}
