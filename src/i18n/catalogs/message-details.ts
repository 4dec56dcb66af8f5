import { enMessageDetails, type MessageDetailsWords } from '../en/message-details.js';
import type { Language } from '../languages.js';
import { zhMessageDetails } from '../zh/message-details.js';

/** Loaded with the details of a message. */
export const messageDetailsWords: Readonly<Record<Language, MessageDetailsWords>> = {
  en: enMessageDetails,
  zh: zhMessageDetails,
};
