import { enClusterSetup, type ClusterSetupWords } from '../en/cluster-setup.js';
import type { Language } from '../languages.js';
import { zhClusterSetup } from '../zh/cluster-setup.js';

/** The text of the settings fields, loaded with them. */
export const clusterSetupWords: Readonly<Record<Language, ClusterSetupWords>> = {
  en: enClusterSetup,
  zh: zhClusterSetup,
};
