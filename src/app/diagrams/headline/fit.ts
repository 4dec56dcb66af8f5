/** Minimum size of a one-line headline, in rem. Below that, it takes two lines and becomes larger again. */
const LEAST = 1.2;
const IN_TWO_LINES = 1.3;
/** Minimum size if the headline must leave room for actions, in rem. */
const SMALLEST = 0.95;

/**
 * Makes a headline and its reason fit. First the headline shrinks, then it takes two lines, then the reason loses
 * sentences from its end, and finally the headline shrinks further. No text is ever cut off.
 */
export function fit(place: HTMLElement): void {
  const headline = place.querySelector('h1');
  const parts = [...place.querySelectorAll<HTMLElement>('.part')];
  if (headline === null) return;
  for (const part of parts) part.hidden = false;
  headline.style.fontSize = '';
  headline.style.whiteSpace = 'nowrap';
  const share = headline.clientWidth / headline.scrollWidth;
  if (share < 1) {
    const largest = getComputedStyle(place).getPropertyValue('--headline');
    const size = Number.parseFloat(largest) * share;
    headline.style.whiteSpace = size < LEAST ? 'normal' : 'nowrap';
    headline.style.fontSize = `${size < LEAST ? IN_TWO_LINES : Math.floor(size * 100) / 100}rem`;
  }
  const isCut = () => place.scrollHeight > place.clientHeight;
  while (isCut() && parts.length > 0) {
    const last = parts.pop();
    if (last !== undefined) last.hidden = true;
  }
  for (let size = IN_TWO_LINES; isCut() && size > SMALLEST; size -= 0.05)
    headline.style.fontSize = `${size}rem`;
}
