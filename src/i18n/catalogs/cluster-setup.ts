import { enClusterSetup, type ClusterSetupWords } from '../en/cluster-setup.js';
import type { Language } from '../languages.js';
import { zhClusterSetup } from '../zh/cluster-setup.js';

/** Loaded with the fields for settings. */
export const clusterSetupWords: Readonly<Record<Language, ClusterSetupWords>> = {
  en: enClusterSetup,
  zh: zhClusterSetup,
};
