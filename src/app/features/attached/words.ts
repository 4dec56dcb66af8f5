import type { LiveWords } from '../../../i18n/en/live.js';
import { liveWords } from '../../../i18n/catalogs/live.js';
import { useWordsOf } from '../../ui/app-context.js';

export function useLiveWords(): LiveWords {
  return useWordsOf(liveWords);
}
