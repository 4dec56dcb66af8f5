import { enAnnouncements, type AnnouncementWords } from '../en/screen-reader-announcements.js';
import type { Language } from '../languages.js';
import { zhAnnouncements } from '../zh/screen-reader-announcements.js';

/** The text of the screen reader announcements, loaded with them. */
export const announcementWords: Readonly<Record<Language, AnnouncementWords>> = {
  en: enAnnouncements,
  zh: zhAnnouncements,
};
