/** Minimum size of a one-line headline, in rem. Below that, it wraps and becomes larger again. */
const MIN_ONE_LINE_REM = 1.2;
const WRAPPED_REM = 1.3;
/**
 * The fraction of the line that the text may fill. It needs slack, because the borders around names do not shrink with
 * it.
 */
const LINE_SHARE = 0.98;

/**
 * Shrinks a headline to one line if it stays large enough, so that the picture below keeps its room. If the text is
 * still higher than its region's usual height, the explanation is set more densely, and if necessary the title too.
 */
export function fitHeadline(container: HTMLElement): void {
  const headline = container.querySelector('h1');
  if (headline === null) return;
  container.removeAttribute('data-dense');
  headline.style.removeProperty('--title-size');
  headline.style.whiteSpace = 'nowrap';
  const scale = headline.clientWidth / headline.scrollWidth;
  if (scale < 1) {
    const largest = Number.parseFloat(
      getComputedStyle(container).getPropertyValue('--headline-size'),
    );
    const size = largest * scale * LINE_SHARE;
    const fitted = size < MIN_ONE_LINE_REM ? Math.min(largest, WRAPPED_REM) : size;
    headline.style.setProperty('--title-size', `${fitted}rem`);
  }
  headline.style.whiteSpace = '';
  const { minHeight } = getComputedStyle(container.parentElement ?? container);
  const isTooHigh = (): boolean => container.offsetHeight > Number.parseFloat(minHeight) - 1;
  if (isTooHigh()) container.setAttribute('data-dense', 'explanation');
  if (isTooHigh()) container.setAttribute('data-dense', 'all');
}
