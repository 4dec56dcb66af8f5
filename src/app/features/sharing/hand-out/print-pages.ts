import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import { isEmbedded } from '../../../ui/is-embedded.js';
import { textDirectionOf } from '../../../ui/text-direction.js';
import type { HandOutPage } from './hand-out-pages.js';
import './hand-out.css';

/** These rules apply only while there is a hand-out, so that the page itself can still be printed. */
const DOCUMENT_RULES = `
  @page { size: 320mm 180mm; margin: 0; }
  @media print {
    :root, body { height: auto; overflow: visible; background: white; color-scheme: light; }
    body > :not(.hand-out) { display: none; }
  }`;

/** How long a browser may take to announce that it prints. */
const PRINT_START_MS = 1000;

let removeHandOut: (() => void) | null = null;

/** Opens the browser's print dialog for the pages. The pictures are inline, so that they get the page's fonts. */
export async function printPages(
  pages: readonly HandOutPage[],
  { title, linkText }: { readonly title: string; readonly linkText: string },
  signal: AbortSignal,
): Promise<'printed' | 'cancelled' | 'forbidden'> {
  const handOut = await runInTimeSlices(buildHandOut(pages, linkText), () => !signal.aborted, 1);
  await Promise.allSettled(Array.from(document.fonts, (font) => font.load()));
  if (handOut === null || signal.aborted) return 'cancelled';
  showInPrint(handOut, title);
  // A sandbox without `allow-modals` ignores `print()` silently. The only sign is that no event follows.
  const hasStarted = new Promise<boolean>((resolve) => {
    window.addEventListener('beforeprint', () => resolve(true), { signal });
    window.print();
    setTimeout(() => resolve(false), PRINT_START_MS);
  });
  return !isEmbedded() || (await hasStarted) ? 'printed' : 'forbidden';
}

/** Makes the hand-out what the browser prints, until the user's next input. */
function showInPrint(handOut: HTMLElement, title: string): void {
  removeHandOut?.();
  const pageTitle = document.title;
  document.title = title || pageTitle;
  const printedTitle = document.title;
  const rules = new CSSStyleSheet();
  rules.replaceSync(DOCUMENT_RULES);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, rules];
  document.body.append(handOut);
  // Clean up at the user's next input instead of `afterprint`, which a browser may send before it has read the pages.
  const listening = new AbortController();
  removeHandOut = (): void => {
    removeHandOut = null;
    if (document.title === printedTitle) document.title = pageTitle;
    listening.abort();
    handOut.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== rules);
  };
  for (const type of ['click', 'keydown'])
    window.addEventListener(type, removeHandOut, { capture: true, signal: listening.signal });
}

function* buildHandOut(
  pages: readonly HandOutPage[],
  linkText: string,
): Generator<void, HTMLElement> {
  const handOut = createElement('div', { className: 'hand-out', translate: false });
  for (const [i, { title, svg, link }] of pages.entries()) {
    const footer = document.createElement('footer');
    footer.append(
      createElement('p', { textContent: title, dir: textDirectionOf(title) }),
      link === null ? '' : createElement('a', { href: link, textContent: linkText }),
      createElement('span', { textContent: `${i + 1} / ${pages.length}` }),
    );
    // `formatSvg` has escaped all text in the picture.
    const page = createElement('section', { innerHTML: svg });
    page.append(footer);
    handOut.append(page);
    yield;
  }
  return handOut;
}

function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
): HTMLElement {
  return Object.assign(document.createElement(tag), properties);
}
