import { enClientStatus, type ClientStatusWords } from '../en/client-status.js';
import type { Language } from '../languages.js';
import { zhClientStatus } from '../zh/client-status.js';

/** The text for clients' statuses, loaded with the clients in the cluster diagram. */
export const clientStatusWords: Readonly<Record<Language, ClientStatusWords>> = {
  en: enClientStatus,
  zh: zhClientStatus,
};
