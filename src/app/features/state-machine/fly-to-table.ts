import type { AnimationEvent } from 'react';
import { cssZoomOf } from '../../ui/css-zoom.js';
import { keyWrittenBy } from './entry-effect.js';

/** When a cell of the shown log moves into the snapshot, a copy of it flies to its key in the table. */
export function animateEntryIntoTable({
  target: cell,
  currentTarget: view,
}: AnimationEvent<HTMLElement>): void {
  if (!(cell instanceof HTMLElement && cell.matches('.tabled .leaving'))) return;
  const key = keyWrittenBy(cell.dataset['command'] ?? '');
  const value = key === null ? null : view.querySelector(`[data-key="${CSS.escape(key)}"] td`);
  const copy = cell.firstElementChild?.cloneNode(true);
  if (value === null || !(copy instanceof HTMLElement)) return;
  const origin = view.getBoundingClientRect();
  const px = (length: number) => `${length / cssZoomOf(view)}px`;
  const keyframeAt = (element: Element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { left: px(x - origin.x), top: px(y - origin.y), width: px(width), height: px(height) };
  };
  const keyframes = [
    keyframeAt(cell),
    { ...keyframeAt(value), opacity: 1, offset: 0.85 },
    { ...keyframeAt(value), opacity: 0 },
  ];
  copy.ariaHidden = 'true';
  view.append(copy);
  cell.style.visibility = 'hidden';
  // In the order of the log, so that the last write to a key lands last.
  const delay = [...view.querySelectorAll('.tabled .leaving')].indexOf(cell) * 60;
  copy
    .animate(keyframes, { duration: 800, delay, easing: 'ease-in-out', fill: 'both' })
    .addEventListener('finish', () => copy.remove());
}
