import { enRoles, type RoleWords } from '../en/roles.js';
import type { Language } from '../languages.js';
import { zhRoles } from '../zh/roles.js';

/** The text of the diagram of roles, loaded with it. */
export const roleWords: Readonly<Record<Language, RoleWords>> = { en: enRoles, zh: zhRoles };
