import { enMessageDescriptions, type MessageDescriptionWords } from '../en/message-descriptions.js';
import type { Language } from '../languages.js';
import { zhMessageDescriptions } from '../zh/message-descriptions.js';

/** The descriptions of messages, loaded with the screen reader announcements and the panels that use them. */
export const messageDescriptionWords: Readonly<Record<Language, MessageDescriptionWords>> = {
  en: enMessageDescriptions,
  zh: zhMessageDescriptions,
};
