import { enLiveCluster, type LiveClusterWords } from '../en/live-cluster.js';
import type { Language } from '../languages.js';
import { zhLiveCluster } from '../zh/live-cluster.js';

/** The text for live clusters, loaded with the connection to real nodes. */
export const liveClusterWords: Readonly<Record<Language, LiveClusterWords>> = {
  en: enLiveCluster,
  zh: zhLiveCluster,
};
