import { createElement, type ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { browserTranslationSafeProps } from '../../../src/app/ui/jsx/translatable-props.js';

const bold = createElement('b', { key: 'b' });

it.each<[string, string, ReactNode, string]>([
  ['joins words and numbers', 'p', ['term ', 0, null, [false, '.']], '<p>term 0.</p>'],
  ['wraps a number beside an element', 'p', [0, bold], '<p><text-run>0</text-run><b></b></p>'],
  ['wraps SVG text in a tspan', 'text', ['a', bold], '<text><tspan>a</tspan><b></b></text>'],
  ['keeps code from being translated', 'code', 'x', '<code translate="no">x</code>'],
])('The JSX runtime %s', (_, tag, children, markup) => {
  expect(
    renderToStaticMarkup(createElement(tag, browserTranslationSafeProps(tag, { children }))),
  ).toBe(markup);
});
