import { shareWords } from '../../../../i18n/catalogs/share.js';
import { LESSON_NAMES } from '../../../../teaching/scenarios/lesson-names.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { lessonUrl } from '../../../urls/page-urls.js';
import { useShareLink, type ShareLink } from '../../../urls/use-share-link.js';
import { builtInLessonOf } from '../../course/progress/built-in-lesson.js';

interface OfferedLink extends Pick<ShareLink, 'link' | 'latestLink'> {
  /** Says what the link leaves out, if anything. */
  readonly warning: string | null;
}

/** Returns the address of a built-in lesson, also for a stored copy of it. Any other run has none. */
export function builtInAddressOf(runDescription: RunDescription | null): string | null {
  const id = runDescription && builtInLessonOf(runDescription);
  const name = LESSON_NAMES.find((one) => one === id);
  return name === undefined ? null : lessonUrl(name);
}

/** Returns the link that Share offers. If a built-in lesson is too long for a link, that is the lesson's address. */
export function useOfferedLink(note: string): OfferedLink {
  const words = useLocalizedCatalog(shareWords);
  const { link, omitsNote, latestLink } = useShareLink(note);
  const address = useAppState(({ runDescription }) => builtInAddressOf(runDescription));
  if (link === null && address !== null)
    return { link: address, warning: words.lessonAddress, latestLink: async () => address };
  return { link, warning: omitsNote ? words.noteOmitted : null, latestLink };
}
