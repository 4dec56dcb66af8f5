// @module-tag slow
import { scaleLinear } from 'd3';
import { build, type Rolldown } from 'vite';
import { beforeAll, describe, expect, it } from 'vitest';
import { numericScalesPlugin } from '../scripts/build/numeric-scales.js';

describe('A scale in the built page', () => {
  let code = '';
  let builtScale = scaleLinear;

  beforeAll(async () => {
    const [{ output }] = (await build({
      configFile: false,
      logLevel: 'warn',
      plugins: [
        numericScalesPlugin,
        {
          name: 'entry',
          resolveId: (id) => (id.endsWith('scale-entry') ? '\0entry' : null),
          load: (id) => (id === '\0entry' ? "export { scaleLinear } from 'd3';" : null),
        },
      ],
      build: { write: false, lib: { entry: 'scale-entry', formats: ['es'] } },
    })) as [Rolldown.RolldownOutput];
    code = output[0].code;
    const url = `data:text/javascript,${encodeURIComponent(code)}`;
    builtScale = ((await import(url)) as typeof import('d3')).scaleLinear;
  });

  it('gives the same numbers as in the tests', () => {
    const [built, original] = [builtScale, scaleLinear].map((create) => {
      const scale = create([-1, 100, 1103], [0, 20, 47]).nice(5);
      const values = [-7, 0, 33.3, 100, 900, 5000];
      return [values.map(scale), values.map((value) => scale.invert(value)), scale.ticks(4)];
    });
    expect(built).toEqual(original);
  });

  it('throws instead of giving a wrong colour or label', () => {
    expect(() => builtScale([0, 1], ['red', 'blue'])(0.5)).toThrow('numeric scales');
    expect(() => builtScale().tickFormat()).toThrow('numeric scales');
  });

  it('has no code for colours or number formats', () => {
    expect(code).not.toMatch(/rebeccapurple|thousands/);
  });
});
