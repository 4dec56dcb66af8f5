/** Texts for a lesson that has chapters. */
export const enChapters = {
  chapters: 'Chapters',
  heading: (number: number, name: string) => `${number}. ${name}`,
  minutesLeft: (minutes: number) => `${minutes}\u00A0min left`,
};

export type ChapterWords = typeof enChapters;
