import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { apply } from '../../../src/core/simulation/apply.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { layOut } from '../../../src/app/diagrams/stage/lay-out.js';
import { Links } from '../../../src/app/diagrams/stage/links.js';

it.each([3, 7])('The static links of %i nodes show slashes on a cut link', (nodes) => {
  const whole = createWorld({ seed: 1, nodes });
  const world = apply(whole, { at: 0, command: { do: 'cut', from: 'S1', to: 'S2' } });
  const ids = world.servers.map(({ id }) => id);
  const geometry = layOut(ids, { width: 900, height: 700 }, 16);
  const drawn = (cuts: typeof world) =>
    renderToStaticMarkup(createElement(Links, { world: cuts, geometry })).match(/slashes/g);
  expect(drawn(whole)).toBeNull();
  expect(drawn(world)).toHaveLength(1);
});
