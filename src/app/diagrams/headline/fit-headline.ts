/** Minimum size of a one-line headline, in rem. Below that, it takes two lines and becomes larger again. */
const MIN_ONE_LINE_REM = 1.2;
const TWO_LINE_REM = 1.3;
/** Minimum size if the headline must leave room for actions, in rem. */
const MIN_SIZE_REM = 0.95;

/**
 * Makes a headline and its reason fit. First the headline shrinks, then it takes two lines, then the reason loses
 * sentences from its end, and finally the headline shrinks further. No text is ever cut off.
 */
export function fitHeadline(container: HTMLElement): void {
  const headline = container.querySelector('h1');
  const parts = [...container.querySelectorAll<HTMLElement>('.part')];
  if (headline === null) return;
  for (const part of parts) part.hidden = false;
  headline.style.fontSize = '';
  headline.style.whiteSpace = 'nowrap';
  const scale = headline.clientWidth / headline.scrollWidth;
  if (scale < 1) {
    const largest = getComputedStyle(container).getPropertyValue('--headline');
    const size = Number.parseFloat(largest) * scale;
    headline.style.whiteSpace = size < MIN_ONE_LINE_REM ? 'normal' : 'nowrap';
    headline.style.fontSize = `${size < MIN_ONE_LINE_REM ? TWO_LINE_REM : Math.floor(size * 100) / 100}rem`;
  }
  const overflows = () => container.scrollHeight > container.clientHeight;
  while (overflows() && parts.length > 0) {
    const last = parts.pop();
    if (last !== undefined) last.hidden = true;
  }
  for (let size = TWO_LINE_REM; overflows() && size > MIN_SIZE_REM; size -= 0.05)
    headline.style.fontSize = `${size}rem`;
}
