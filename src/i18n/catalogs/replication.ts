import { enReplication, type ReplicationWords } from '../en/replication.js';
import type { Language } from '../languages.js';
import { zhReplication } from '../zh/replication.js';

/** The text of the Replication view, loaded with it. */
export const replicationWords: Readonly<Record<Language, ReplicationWords>> = {
  en: enReplication,
  zh: zhReplication,
};
