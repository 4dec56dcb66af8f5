import { createRoot } from 'react-dom/client';
import { loadLanguage } from '../../../i18n/languages.js';
import type { Preferences } from '../../store/preferences.js';
import { createRaftarium, type Raftarium } from '../../store/store.js';
import { createAnnouncer } from '../../ui/announcer.js';
import { AppProvider } from '../../ui/app-context.js';
import type { Draw, Frames } from '../../ui/frame-loop.js';
import { paint } from './canvas.js';
import { loadCapabilities } from '../capabilities/lazy.js';
import { unfoldCorners } from './drawings.js';
import type { Mark } from './mark.js';
import { marksOf } from './marks.js';
import { Composition, type Subject } from './composition.js';

export interface Wanted {
  readonly subject: Subject;
  readonly theme: Preferences['theme'];
  readonly language: Preferences['language'];
  /** A note on the moment that the picture shows. */
  readonly says?: string;
}

export const SIZE = { width: 1920, height: 1080 };

/** A hidden copy of the page's views, with its own size and its own playhead. */
export interface Studio {
  /** The drawables at a time in ms, from back to front. */
  readonly at: (time: number) => Promise<readonly Mark[]>;
  /** A canvas with the page's fonts and a given width in px, and a function to paint on it. */
  readonly canvas: (width: number) => {
    canvas: HTMLCanvasElement;
    draw: (marks: readonly Mark[]) => void;
  };
  readonly close: () => void;
}

export async function openStudio(raftarium: Raftarium, wanted: Wanted): Promise<Studio> {
  // A clip can reach a cluster that the page has not drawn yet. Its styles must be there before they are copied.
  await Promise.all([loadLanguage(wanted.language), loadCapabilities()]);
  const frame = document.createElement('iframe');
  Object.assign(frame.style, {
    position: 'fixed',
    top: '0',
    left: '0',
    width: `${SIZE.width}px`,
    height: `${SIZE.height}px`,
    border: '0',
    visibility: 'hidden',
  });
  frame.tabIndex = -1;
  frame.ariaHidden = 'true';
  frame.srcdoc = '<!doctype html>';
  const there = new Promise((resolve) => frame.addEventListener('load', resolve, { once: true }));
  document.body.append(frame);
  await there;
  const page = frame.contentDocument as Document;
  bringStyles(page);
  const root = page.documentElement;
  root.dataset['theme'] = wanted.theme;
  root.lang = wanted.language === 'zh' ? 'zh-CN' : 'en';

  const own = copyOf(raftarium, wanted);
  const drawings = new Set<Draw>();
  const frames: Frames = {
    add(draw) {
      drawings.add(draw);
      draw(own.playhead());
      return () => drawings.delete(draw);
    },
  };
  const react = createRoot(page.body);
  react.render(
    <AppProvider value={{ raftarium: own, frames, announcer: createAnnouncer(), root }}>
      <Composition subject={wanted.subject} says={wanted.says ?? ''} />
    </AppProvider>,
  );
  await settled();
  await page.fonts.ready;
  const ruler = page.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
  return {
    canvas(width) {
      const scale = width / SIZE.width;
      // Only that window has the fonts, and encoders do not accept a canvas from another window.
      const [there, canvas] = [page, document].map((owner) =>
        Object.assign(owner.createElement('canvas'), { width, height: SIZE.height * scale }),
      ) as [HTMLCanvasElement, HTMLCanvasElement];
      const [pen, copier] = [there, canvas].map((one) =>
        one.getContext('2d', { willReadFrequently: true }),
      ) as [CanvasRenderingContext2D, CanvasRenderingContext2D];
      const draw = (marks: readonly Mark[]) => {
        paint(pen, marks, scale);
        copier.drawImage(there, 0, 0);
      };
      return { canvas, draw };
    },
    async at(time) {
      goTo(own, time);
      do await settled();
      while (page.querySelector('.stage:empty') !== null);
      for (const draw of drawings) draw(own.playhead());
      const fold = unfoldCorners(page.body);
      const marks = marksOf(page.body, ruler);
      fold();
      return marks;
    },
    close() {
      react.unmount();
      frame.remove();
    },
  };
}

/** A copy of the run with its own playhead. */
function copyOf(raftarium: Raftarium, { theme, language }: Wanted): Raftarium {
  const { preferences, selection, explained, lens, watched } = raftarium.store.getState();
  const own = createRaftarium(raftarium.run().origin, { ...preferences, theme, language });
  const { run, branch, playhead, subject } = raftarium.place();
  if (watched === null) own.open(run, branch, playhead, subject);
  else own.watch({ ...watched, close() {} });
  goTo(own, raftarium.playhead().time);
  own.store.setState({ selection, explained, lens });
  return own;
}

/** Goes to a time, and extends the run if necessary. */
function goTo(raftarium: Raftarium, time: number): void {
  const ms = time - raftarium.playhead().time;
  if (ms !== 0) raftarium.moveBy(ms);
}

/**
 * Copies the page's current styles. Linked sheets are copied as rules, because Firefox cannot fetch them in a frame
 * without an address.
 */
function bringStyles(page: Document): void {
  const inPage = document.querySelectorAll('style');
  page.head.append(...Array.from(inPage, (style) => page.importNode(style, true)));
  const { CSSStyleSheet } = page.defaultView as Window & typeof globalThis;
  const linked = document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]');
  page.adoptedStyleSheets = Array.from(linked, ({ sheet }) => {
    const own = new CSSStyleSheet();
    own.replaceSync(Array.from(sheet?.cssRules ?? [], ({ cssText }) => cssText).join('\n'));
    return own;
  });
}

/** Hidden tabs get no animation frames, so waiting for one times out. */
const UNSEEN = 100;

/** Waits until a change is fully drawn, which takes two frames. */
async function settled(): Promise<void> {
  for (let frames = 0; frames < 2; frames++)
    await new Promise((resolve) => {
      requestAnimationFrame(resolve);
      setTimeout(resolve, UNSEEN);
    });
  await new Promise((resolve) => {
    setTimeout(resolve);
  });
}
