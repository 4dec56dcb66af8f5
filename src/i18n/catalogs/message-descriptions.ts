import { enMessageDescriptions, type MessageDescriptionWords } from '../en/message-descriptions.js';
import type { Language } from '../languages.js';
import { zhMessageDescriptions } from '../zh/message-descriptions.js';

/** Loaded with the announcements, and with the panels that describe messages. */
export const messageDescriptionWords: Readonly<Record<Language, MessageDescriptionWords>> = {
  en: enMessageDescriptions,
  zh: zhMessageDescriptions,
};
