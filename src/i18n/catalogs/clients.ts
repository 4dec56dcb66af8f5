import { enClients, type ClientWords } from '../en/clients.js';
import type { Language } from '../languages.js';
import { zhClients } from '../zh/clients.js';

/** Loaded with the clients on stage. */
export const clientWords: Readonly<Record<Language, ClientWords>> = {
  en: enClients,
  zh: zhClients,
};
