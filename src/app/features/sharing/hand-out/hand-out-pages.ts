import type { LogSheet } from '../../../../teaching/log-questions/log-sheet.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { activeStops } from '../../../store/playback/scenario-stops.js';
import type { Raftarium } from '../../../store/store.js';
import { isLocalLink } from '../../../ui/is-local-link.js';
import { pageBaseUrl } from '../../../urls/page-urls.js';
import { openOffscreenPage, type PictureOptions } from '../export/offscreen-page.js';
import { showStop } from '../export/scratch-page.js';
import { captureInlineSvg } from '../export/stop-pictures.js';
import { createStopLinker } from './stop-links.js';

/** A run, a lesson, a comparison or typed logs. `handOutPartOfItem` makes one for an item of a class. */
export interface HandOutPart {
  readonly title: string;
  /** Opens the part on a scratch store, which starts as a copy of the page's run. Throws if the part is damaged. */
  readonly open: (scratch: Raftarium) => Promise<void>;
  /** The URL hash that the part's pages link to. By default, each page links to its own moment. */
  readonly hash?: string;
  /** Returns the pages of typed logs, which have no stops. */
  readonly logSlides?: () => readonly LogSheet[];
}

export interface HandOutPage {
  readonly title: string;
  readonly svg: string;
  readonly link: string | null;
}

/** Returns the stop of each page. Anything but a run with stops has one page, which is given as null. */
export function stopsToPrint({ store }: Raftarium): readonly (StoryStop | null)[] {
  const state = store.getState();
  const isRun = (state.runDescription?.lesson ?? state.comparison ?? state.sheet) === null;
  const stops = isRun ? activeStops(state) : [];
  return stops.length > 0 ? stops : [null];
}

/** Draws a part's pages, and reports its progress from 0 to 1. If it is aborted, it throws the signal's reason. */
export async function drawHandOutPart(
  { title, open, hash, logSlides }: HandOutPart,
  scratch: Raftarium,
  options: PictureOptions,
  signal: AbortSignal,
  onProgress: (fraction: number) => void,
): Promise<readonly HandOutPage[]> {
  signal.addEventListener('abort', () => scratch.setLoadProgress(null));
  await open(scratch);
  signal.throwIfAborted();
  const slides = logSlides?.() ?? stopsToPrint(scratch);
  const createLink = createStopLinker(scratch, title);
  const note = scratch.store.getState().runDescription?.lesson === undefined ? '' : title;
  const offscreen = await openOffscreenPage(scratch, { ...options, note });
  try {
    const pages: HandOutPage[] = [];
    for (const slide of slides) {
      for (const page of [scratch, offscreen.raftarium]) showSlide(page, slide);
      pages.push({
        title,
        svg: await captureInlineSvg(offscreen),
        link: await publicLinkTo(createLink, hash),
      });
      signal.throwIfAborted();
      onProgress(pages.length / slides.length);
    }
    return pages;
  } finally {
    offscreen.close();
  }
}

function showSlide(page: Raftarium, slide: StoryStop | LogSheet | null): void {
  if (slide === null) return;
  if ('question' in slide) page.showLogSheet(slide);
  else showStop(page, slide);
}

/** Returns null if readers could not open the link, because the site is local or the run is too long. */
async function publicLinkTo(
  createLink: () => Promise<string | null>,
  hash: string | undefined,
): Promise<string | null> {
  if (isLocalLink(pageBaseUrl())) return null;
  return hash === undefined ? createLink() : `${pageBaseUrl()}${hash}`;
}
