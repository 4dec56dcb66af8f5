import { describe, expect, it } from 'vitest';
import { logScaleToFill } from '../../../src/app/diagrams/log/log-scale.js';

describe('The logs of a lesson', () => {
  it('grow until they fill the width or the height of their room', () => {
    expect(logScaleToFill(50, 30, 3)).toBe(1.25);
    expect(logScaleToFill(60, 20, 5)).toBe(1.1);
  });

  it('keep their size in a small or unmeasured room', () => {
    expect(logScaleToFill(24, 8, 3)).toBe(1);
    expect(logScaleToFill(0, 0, 3)).toBe(1);
  });

  it('stop growing on a very large screen', () => {
    expect(logScaleToFill(200, 100, 3)).toBe(1.6);
  });
});
