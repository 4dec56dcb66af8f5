import { expect, test } from 'vitest';
import type { Drawable } from '../../../../../src/app/features/sharing/export/drawable.js';
import {
  paintStackingContext,
  paintStepsOf,
  type PaintSteps,
} from '../../../../../src/app/features/sharing/export/paint-order.js';

const INITIAL_STYLE = {
  display: 'block',
  position: 'static',
  zIndex: 'auto',
  opacity: '1',
  isolation: 'auto',
  willChange: 'auto',
  ...Object.fromEntries(
    ['transform', 'translate', 'rotate', 'scale', 'filter', 'contain'].map((name) => [
      name,
      'none',
    ]),
  ),
};

/** Returns a box whose only drawable is its name. */
const box = (name: string, { isItem = false, ...style }, ...children: PaintSteps[]) =>
  paintStepsOf({
    style: { ...INITIAL_STYLE, ...style } as CSSStyleDeclaration,
    isItem,
    background: [name as unknown as Drawable],
    children,
  });

const orderOf = (...boxes: PaintSteps[]) => paintStackingContext([], boxes);
const band = box('band', { position: 'absolute', zIndex: '-2' });

test('paints a negative z-index behind the siblings of its positioned parent', () => {
  const layer = box('layer', { position: 'absolute' }, band);
  expect(orderOf(box('log', {}), layer)).toEqual(['band', 'log', 'layer']);
});

test.each([
  { isolation: 'isolate' },
  { opacity: '0.5' },
  { translate: '1px' },
  { willChange: 'transform' },
  { contain: 'paint' },
  { position: 'sticky' },
  { position: 'relative', zIndex: '0' },
  { isItem: true, zIndex: '0' },
])('keeps a negative z-index inside a box with %o', (style) => {
  expect(orderOf(box('layer', style, band), box('log', {}))).toEqual(['log', 'layer', 'band']);
});

test('paints blocks, then items, then positioned boxes by their z-index', () => {
  const order = orderOf(
    box('high', { position: 'relative', zIndex: '2' }),
    box('positioned', { position: 'relative' }),
    box('item', { isItem: true }),
    box('block', { zIndex: '5' }),
  );
  expect(order).toEqual(['block', 'item', 'positioned', 'high']);
});
