import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import type { Raftarium } from '../../../store/store.js';
import { formatSvg } from './format-svg.js';
import {
  openOffscreenPage,
  PICTURE_SIZE_PX,
  type OffscreenPage,
  type PictureOptions,
} from './offscreen-page.js';
import { createScratchPage, showEditedStop } from './scratch-page.js';

export interface StopPictures {
  /**
   * Draws a stop with its latest text and picture, as inline SVG. Calls are queued, and wait while the user types.
   * After `close`, the result is empty.
   */
  readonly svgOf: (stop: StoryStop) => Promise<string>;
  readonly close: () => void;
}

/** Drawing blocks the page briefly, so it starts only this long after the user's last input. */
const TYPING_PAUSE_MS = 500;

/** Opens one offscreen page for the stops of the page's current run. The theme and the language default to the page's. */
export async function openStopPictures(
  page: Raftarium,
  options: Pick<PictureOptions, 'layers'> & Partial<PictureOptions>,
): Promise<StopPictures> {
  const { theme, language } = page.store.getState().preferences;
  const offscreen = await openOffscreenPage(createScratchPage(page), {
    subject: 'all',
    theme,
    language,
    ...options,
  });
  let isClosed = false;
  let typingUntil = 0;
  let queue: Promise<unknown> = Promise.resolve();
  const noteTyping = (): void => {
    typingUntil = performance.now() + TYPING_PAUSE_MS;
  };
  document.addEventListener('input', noteTyping);

  async function draw(stop: StoryStop): Promise<string> {
    const waitMs = typingUntil - performance.now();
    if (isClosed) return '';
    if (waitMs > 0) {
      await new Promise((resolve) => setTimeout(resolve, waitMs));
      return draw(stop);
    }
    showEditedStop(offscreen.raftarium, page, stop);
    return captureInlineSvg(offscreen);
  }

  return {
    svgOf(stop) {
      const picture = queue.then(() => draw(stop));
      queue = picture.catch(() => null);
      return picture;
    },
    close() {
      isClosed = true;
      document.removeEventListener('input', noteTyping);
      void queue.then(offscreen.close);
    },
  };
}

let pictureCount = 0;

/** Captures an offscreen page as SVG with escaped text and unique IDs, which can be inserted into the document. */
export async function captureInlineSvg(offscreen: OffscreenPage): Promise<string> {
  const idPrefix = `picture-${++pictureCount}-`;
  return formatSvg(await offscreen.capture(), { ...PICTURE_SIZE_PX, title: '', idPrefix });
}
