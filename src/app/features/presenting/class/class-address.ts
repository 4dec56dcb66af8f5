import { encodeClassLink } from '../../../../formats/class-link.js';
import type { ActiveClass } from '../../../store/state/app-state.js';
import { replaceAddress } from '../../../store/util/browser-address.js';
import {
  CLASS_HASH_PREFIX,
  LESSON_URL_PARAM,
  pageBaseUrl,
  remoteLessonUrl,
} from '../../../urls/page-urls.js';
import { linkToHostedFile } from '../../../urls/remote-lesson-link.js';

/** Sets the address's hash, and its `?lesson=` to the URL of a hosted class. Without a URL, that option is removed. */
export function showClassAddress(hash: string, url: string | null): void {
  const address = Object.assign(new URL(window.location.href), { hash });
  if (url === null) address.searchParams.delete(LESSON_URL_PARAM);
  else if (url !== remoteLessonUrl(address)) address.searchParams.set(LESSON_URL_PARAM, url);
  replaceAddress(address.href);
}

/** Returns the link to a class, or null if it would be too long. */
export async function createClassLink({
  document,
  url,
}: Pick<ActiveClass, 'document' | 'url'>): Promise<string | null> {
  if (url !== null) return linkToHostedFile(url);
  const text = await encodeClassLink(document);
  return text === null ? null : `${pageBaseUrl()}${CLASS_HASH_PREFIX}${text}`;
}
