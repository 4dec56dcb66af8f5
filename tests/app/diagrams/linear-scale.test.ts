import { scaleLinear } from 'd3';
import { expect, it } from 'vitest';
import {
  createLinearScale,
  scaleClamped,
} from '../../../src/app/diagrams/timeline/linear-scale.js';

const VALUES = [-7, 0, 0.1, 10, 33, 40, 99.9, 100, 250];

it.each([
  { name: 'one line', domain: [0, 100], range: [14, 376] },
  { name: 'several lines', domain: [0, 10, 40, 100], range: [0, 33, 40, 250] },
  { name: 'a flat part', domain: [0, 10, 40, 100], range: [0, 10, 10, 70] },
  { name: 'a domain without a length', domain: [10, 10], range: [0, 100] },
])('A linear scale with $name maps, inverts and clamps as in D3', ({ domain, range }) => {
  const [own, d3] = [createLinearScale(domain, range), scaleLinear(domain, range)];
  expect(VALUES.map(own)).toEqual(VALUES.map(d3));
  expect(VALUES.map(own.invert)).toEqual(VALUES.map((value) => d3.invert(value)));
  expect(VALUES.map((value) => scaleClamped(own, value))).toEqual(VALUES.map(d3.clamp(true)));
});
