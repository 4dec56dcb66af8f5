import { enClientStatus, type ClientStatusWords } from '../en/client-status.js';
import type { Language } from '../languages.js';
import { zhClientStatus } from '../zh/client-status.js';

/** Loaded with the clients on stage. */
export const clientStatusWords: Readonly<Record<Language, ClientStatusWords>> = {
  en: enClientStatus,
  zh: zhClientStatus,
};
