import { enLiveCluster, type LiveClusterWords } from '../en/attached.js';
import type { Language } from '../languages.js';
import { zhLiveCluster } from '../zh/attached.js';

/** Loaded with the connection to real nodes. */
export const liveClusterWords: Readonly<Record<Language, LiveClusterWords>> = {
  en: enLiveCluster,
  zh: zhLiveCluster,
};
