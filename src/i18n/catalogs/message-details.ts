import { enMessageDetails, type MessageDetailsWords } from '../en/message-details.js';
import type { Language } from '../languages.js';
import { zhMessageDetails } from '../zh/message-details.js';

/** The text of the message details, loaded with them. */
export const messageDetailsWords: Readonly<Record<Language, MessageDetailsWords>> = {
  en: enMessageDetails,
  zh: zhMessageDetails,
};
