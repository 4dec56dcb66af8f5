import { createRoot } from 'react-dom/client';
import { loadLanguage } from '../../../../i18n/languages.js';
import { loadReplication } from '../../../diagrams/replication/lazy.js';
import { loadSpaceTime } from '../../../diagrams/space-time/lazy.js';
import type { Preferences } from '../../../store/state/preferences.js';
import type { Raftarium } from '../../../store/store.js';
import { createAnnouncer } from '../../../ui/screen-reader-announcer.js';
import { AppProvider } from '../../../ui/app-context.js';
import type { FrameCallback, FrameLoop } from '../../../ui/frame-loop.js';
import { DiagramLayersContext, type DiagramLayers } from '../../../diagrams/diagram-layers.js';
import type { ClipFrame } from './clip-timing.js';
import { paintOnCanvas } from './paint-canvas.js';
import { loadSymbolFonts } from './symbol-fonts.js';
import { loadLogQuestions } from '../../explore/log-questions/lazy.js';
import { loadCapabilities } from '../../controls/capabilities/lazy.js';
import { loadRoles } from '../../panels/roles/lazy.js';
import { loadValues } from '../../panels/values/lazy.js';
import { loadComparison } from '../../course/comparison/lazy.js';
import { expandSvgMarkers } from './capture-svg.js';
import type { Drawable } from './drawable.js';
import { captureDrawables } from './capture-element.js';
import { PictureContent, type PictureView } from './picture-content.js';
import { axisOf, SLOT_LENGTH } from '../../../../core/history/run-axis.js';
import { playheadPosition } from '../../../diagrams/timeline/time-window.js';
import {
  clientIntervalsOf,
  isAnsweredAtOnce,
} from '../../../../teaching/explain/client-intervals.js';
import { PAST_FRACTION_BEFORE_TEXT } from '../../../diagrams/space-time/visible-window.js';
import { rangeMadeByHand } from './range-by-hand.js';
import { copyRun, showClipFrame } from './run-copy.js';

export interface PictureOptions {
  readonly subject: PictureView;
  readonly theme: Preferences['theme'];
  readonly language: Preferences['language'];
  /** A note on the moment that the picture shows. */
  readonly note?: string;
  /** True if the pictures are the frames of a clip, which all have one layout. */
  readonly isClip?: boolean;
  /**
   * The page's diagram layers. They are passed explicitly, because React context does not reach the offscreen copy's
   * root.
   */
  readonly layers: DiagramLayers;
}

export const PICTURE_SIZE_PX = { width: 1920, height: 1080 };

/** A hidden copy of the page's views, with its own size and its own playhead. */
export interface OffscreenPage {
  /** The copy's own store. */
  readonly raftarium: Raftarium;
  /**
   * Captures the given clip frame as drawables, from back to front. Without a frame, it captures the current playhead.
   */
  readonly capture: (frame?: ClipFrame) => Promise<readonly Drawable[]>;
  /** A canvas with the page's fonts and a given width in px, and a function to paint on it. */
  readonly createCanvas: (width: number) => {
    canvas: HTMLCanvasElement;
    draw: (drawables: readonly Drawable[]) => void;
  };
  readonly close: () => void;
}

export async function openOffscreenPage(
  raftarium: Raftarium,
  options: PictureOptions,
): Promise<OffscreenPage> {
  await Promise.all([loadLanguage(options.language), loadPictureStyles(raftarium)]);
  const frame = document.createElement('iframe');
  Object.assign(frame.style, {
    position: 'fixed',
    top: '0',
    left: '0',
    width: `${PICTURE_SIZE_PX.width}px`,
    height: `${PICTURE_SIZE_PX.height}px`,
    border: '0',
    visibility: 'hidden',
  });
  frame.tabIndex = -1;
  frame.ariaHidden = 'true';
  frame.srcdoc = '<!doctype html>';
  const loaded = new Promise((resolve) => frame.addEventListener('load', resolve, { once: true }));
  document.body.append(frame);
  await loaded;
  const frameDocument = frame.contentDocument as Document;
  copyStyles(frameDocument);
  const root = frameDocument.documentElement;
  root.dataset['theme'] = options.theme;
  root.lang = options.language === 'zh' ? 'zh-CN' : 'en';

  const copy = copyRun(raftarium, options);
  const drawCallbacks = new Set<FrameCallback>();
  const frames: FrameLoop = {
    add(draw) {
      drawCallbacks.add(draw);
      draw(copy.playhead());
      return () => drawCallbacks.delete(draw);
    },
  };
  const reactRoot = createRoot(frameDocument.body);
  reactRoot.render(
    <AppProvider value={{ raftarium: copy, frames, announcer: createAnnouncer(), root }}>
      <DiagramLayersContext value={options.layers}>
        <PictureContent
          view={options.subject}
          note={options.note ?? ''}
          isClip={options.isClip === true}
        />
      </DiagramLayersContext>
    </AppProvider>,
  );
  await waitUntilDrawn();
  await loadSymbolFonts(frameDocument);
  await frameDocument.fonts.ready;
  await waitUntilSettled(frameDocument.body);
  const measurer = frameDocument
    .createElement('canvas')
    .getContext('2d') as CanvasRenderingContext2D;
  return {
    raftarium: copy,
    createCanvas(width) {
      const scale = width / PICTURE_SIZE_PX.width;
      // Two canvases are needed: only the iframe has the fonts, and encoders do not accept a canvas from another
      // window.
      const [frameCanvas, canvas] = [frameDocument, document].map((owner) =>
        Object.assign(owner.createElement('canvas'), {
          width,
          height: PICTURE_SIZE_PX.height * scale,
        }),
      ) as [HTMLCanvasElement, HTMLCanvasElement];
      const [frameContext, outputContext] = [frameCanvas, canvas].map((one) =>
        one.getContext('2d', { willReadFrequently: true }),
      ) as [CanvasRenderingContext2D, CanvasRenderingContext2D];
      const draw = (drawables: readonly Drawable[]) => {
        paintOnCanvas(frameContext, drawables, scale);
        outputContext.drawImage(frameCanvas, 0, 0);
      };
      return { canvas, draw };
    },
    async capture(clipFrame) {
      if (clipFrame !== undefined) showClipFrame(copy, clipFrame);
      else if (options.subject === 'space-time') choosePartOfSpaceTime(raftarium, copy, root);
      do await waitUntilDrawn();
      while (frameDocument.querySelector('.stage:empty, [aria-busy="true"]') !== null);
      // Another moment can divide the picture differently.
      if (clipFrame === undefined) await waitUntilSettled(frameDocument.body);
      shrinkSheetToFit(root);
      for (const draw of drawCallbacks) draw(copy.playhead());
      // Let React render first, because the log rows change when a highlight animation ends.
      await Promise.resolve();
      const restoreMarkers = expandSvgMarkers(frameDocument.body);
      const drawables = captureDrawables(frameDocument.body, measurer);
      restoreMarkers();
      return drawables;
    },
    close() {
      reactRoot.unmount();
      frame.remove();
    },
  };
}

/** The most waits for a picture's layout. It only guards against a page that never stops changing. */
const MAX_LAYOUT_PASSES = 5;

/** Waits until the page stops changing. A part that measures itself can resize the next one, which takes another frame. */
async function waitUntilSettled(body: HTMLElement): Promise<void> {
  for (let pass = 0; pass < MAX_LAYOUT_PASSES; pass++) {
    const before = body.innerHTML;
    await waitUntilDrawn();
    if (body.innerHTML === before) return;
  }
}

/** Loads the parts that a picture or clip can reach although the page has not drawn them, so that their styles can be copied. */
export async function loadPictureStyles({ store }: Raftarium): Promise<void> {
  const { comparison, sheet } = store.getState();
  await Promise.all([
    loadCapabilities(),
    loadReplication(),
    loadSpaceTime(),
    loadValues(),
    loadRoles(),
  ]);
  if (comparison !== null) await loadComparison();
  if (sheet === 'logs') await loadLogQuestions();
}

/** An overview's text shrinks until each event has 1 em, but not below this size. */
const MIN_OVERVIEW_FONT_PX = 19;

/**
 * Makes the picture of Space-time show the same part as the page. If the page shows the cluster, the picture shows
 * everything that was done by hand up to the playhead.
 */
function choosePartOfSpaceTime(raftarium: Raftarium, copy: Raftarium, root: HTMLElement): void {
  const { chosenView, timeWindow } = raftarium.store.getState();
  const position = playheadPosition(copy);
  const range = rangeMadeByHand(axisOf(copy.branch()), position);
  if (range === null || (chosenView === 'space-time' && timeWindow === null)) return;
  const end = clientIntervalsOf(copy.branch()).some(isAnsweredAtOnce)
    ? range[0] + (position - range[0]) / PAST_FRACTION_BEFORE_TEXT
    : position;
  const [from, to] = timeWindow ?? [range[0], end + 3 * SLOT_LENGTH];
  copy.setTimeWindow([from, to]);
  const pxPerEvent = (PICTURE_SIZE_PX.width * SLOT_LENGTH) / (to - from);
  const fontPx = Number.parseFloat(getComputedStyle(root).fontSize);
  root.style.fontSize = `${Math.min(fontPx, Math.max(MIN_OVERVIEW_FONT_PX, pxPerEvent))}px`;
}

/** Reduces the font size until a sheet fits without scrolling, because its picture must show all of it. */
export function shrinkSheetToFit(root: HTMLElement): void {
  const sheet = root.querySelector('.of-sheet');
  if (sheet === null) return;
  root.style.fontSize = '';
  let fontPx = Number.parseFloat(getComputedStyle(root).fontSize);
  while (sheet.scrollHeight > sheet.clientHeight && fontPx > 1) {
    fontPx -= 1;
    root.style.fontSize = `${fontPx}px`;
  }
}

/**
 * Copies the page's current styles. Linked sheets are copied as rules, because Firefox cannot fetch them in a frame
 * without an address.
 */
export function copyStyles(frameDocument: Document): void {
  const inPage = document.querySelectorAll('style');
  frameDocument.head.append(
    ...Array.from(inPage, (style) => frameDocument.importNode(style, true)),
  );
  const { CSSStyleSheet } = frameDocument.defaultView as Window & typeof globalThis;
  const linked = document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]');
  frameDocument.adoptedStyleSheets = Array.from(linked, ({ sheet }) => {
    const copy = new CSSStyleSheet();
    copy.replaceSync(Array.from(sheet?.cssRules ?? [], ({ cssText }) => cssText).join('\n'));
    return copy;
  });
}

/** The maximum wait for an animation frame, because hidden tabs get none. */
const FRAME_TIMEOUT_MS = 100;

/** Waits until a change is fully drawn, which takes two frames. */
async function waitUntilDrawn(): Promise<void> {
  for (let frames = 0; frames < 2; frames++)
    await new Promise((resolve) => {
      requestAnimationFrame(resolve);
      setTimeout(resolve, FRAME_TIMEOUT_MS);
    });
  await new Promise((resolve) => setTimeout(resolve));
}
