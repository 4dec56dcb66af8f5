/** Minimum size of a one-line headline, in rem. Below that, it wraps and becomes larger again. */
const MIN_ONE_LINE_REM = 1.2;
const WRAPPED_REM = 1.3;
/**
 * The fraction of the line that the text may fill. It needs slack, because the borders around names do not shrink with
 * it.
 */
const LINE_SHARE = 0.98;
/** Only a text with line breaks, or with more characters than this, is shrunk to leave room for the picture. */
const LONG_TEXT_LENGTH = 400;
const MAX_LINES_IN_ONE_COLUMN = 8;
const MIN_FONT_PX = 13;
/** The class that hides a sentence from the eye, but not from screen readers. */
const HIDDEN_CLASS = 'in-words';

/**
 * Shrinks a headline to one line if it stays large enough, so that the picture below keeps its room. If the text is
 * still higher than its region's usual height, the lines move closer together. If that is not enough, the last
 * `.sentence` elements are hidden, and only then does the title become smaller. Returns the hidden text.
 *
 * No sentence is hidden as long as the text stays within `extraShare` of the window's height.
 */
export function fitHeadline(container: HTMLElement, extraShare = 0): string {
  const headline = container.querySelector('h1');
  const explanation = container.querySelector('p');
  if (headline === null || explanation === null) return '';
  const sentences = [...explanation.querySelectorAll<HTMLElement>('.sentence')];
  for (const { classList } of sentences) classList.remove(HIDDEN_CLASS);
  for (const { style } of [headline, explanation])
    Object.assign(style, { fontSize: '', columns: '' });
  container.removeAttribute('data-dense');
  headline.style.removeProperty('--title-size');
  if (!fitsOnOneLine(headline)) shrinkTitle(headline);
  const { minHeight } = getComputedStyle(container.parentElement ?? container);
  const usualHeight = Number.parseFloat(minHeight) - 1;
  const isTooHigh = (): boolean => container.offsetHeight > usualHeight;
  if (isTooHigh()) container.setAttribute('data-dense', 'explanation');
  const room = Math.max(usualHeight, extraShare * windowHeightOf(container));
  // A region without a usual height, as in a lesson's column, grows with its text.
  const hidden = usualHeight > 0 ? hideSentences(container, sentences, room) : '';
  if (isTooHigh()) container.setAttribute('data-dense', 'all');
  if (container.matches('.with-line-breaks') || container.textContent.length > LONG_TEXT_LENGTH)
    fitLongText(container, [headline, explanation]);
  return hidden;
}

/** Measures the title as it is. Most titles fit, and then the page needs no further layout. */
const fitsOnOneLine = (title: HTMLElement): boolean =>
  title.clientHeight < 2 * Number.parseFloat(getComputedStyle(title).fontSize) &&
  title.scrollWidth <= title.clientWidth;

function shrinkTitle(title: HTMLElement): void {
  title.style.whiteSpace = 'nowrap';
  const scale = title.clientWidth / title.scrollWidth;
  if (scale < 1) {
    const largest = Number.parseFloat(getComputedStyle(title).getPropertyValue('--headline-size'));
    const size = largest * scale * LINE_SHARE;
    const fitted = size < MIN_ONE_LINE_REM ? Math.min(largest, WRAPPED_REM) : size;
    title.style.setProperty('--title-size', `${fitted}rem`);
  }
  title.style.whiteSpace = '';
}

const windowHeightOf = ({ ownerDocument }: Element): number =>
  ownerDocument.documentElement.clientHeight;

/** Hides sentences until the text fits into `room` px, and returns them in their original order. */
function hideSentences(
  container: HTMLElement,
  sentences: readonly HTMLElement[],
  room: number,
): string {
  // The first sentence gives the reason, and a question is for the audience, so both stay.
  const hideable = sentences.slice(1).filter(({ dataset }) => dataset['question'] !== 'true');
  for (const sentence of hideable.toReversed()) {
    if (container.offsetHeight <= room) break;
    sentence.classList.add(HIDDEN_CLASS);
  }
  return sentences
    .filter(({ classList }) => classList.contains(HIDDEN_CLASS))
    .map(({ textContent }) => textContent)
    .join('')
    .trim();
}

/** Keeps a text within its share of the window, as far as it stays legible. A long list is first set in columns. */
function fitLongText(container: HTMLElement, blocks: readonly HTMLElement[]): void {
  const share = Number.parseFloat(getComputedStyle(container).getPropertyValue('--headline-share'));
  const maxHeight = share * windowHeightOf(container);
  const isTooHigh = (): boolean => container.offsetHeight > maxHeight;
  for (const block of blocks)
    if (block.childElementCount > MAX_LINES_IN_ONE_COLUMN && isTooHigh())
      block.style.columns = '20em';
  const sizes = blocks.map((block) => Number.parseFloat(getComputedStyle(block).fontSize));
  for (let scale = 0.95; isTooHigh() && scale * Math.min(...sizes) >= MIN_FONT_PX; scale *= 0.95)
    for (const [i, { style }] of blocks.entries()) style.fontSize = `${scale * sizes[i]!}px`;
}
