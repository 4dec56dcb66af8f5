import { enAnnouncements, type AnnouncementWords } from '../en/announcements.js';
import type { Language } from '../languages.js';
import { zhAnnouncements } from '../zh/announcements.js';

/** Loaded with the announcements. */
export const announcementWords: Readonly<Record<Language, AnnouncementWords>> = {
  en: enAnnouncements,
  zh: zhAnnouncements,
};
