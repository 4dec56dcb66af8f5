import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';
import { StaticNetworkLinks } from '../../../src/app/diagrams/stage/network-links.js';

it.each([3, 7])('The static links of %i nodes show slashes on a cut link', (nodes) => {
  const connected = createWorld({ seed: 1, nodes });
  const world = applyUserCommand(connected, {
    at: 0,
    command: { do: 'cut', from: 'S1', to: 'S2' },
  });
  const ids = world.servers.map(({ id }) => id);
  const geometry = layOutStage(ids, { width: 900, height: 700 }, 16);
  const slashesIn = (shownWorld: typeof world) =>
    renderToStaticMarkup(createElement(StaticNetworkLinks, { world: shownWorld, geometry })).match(
      /slashes/g,
    );
  expect(slashesIn(connected)).toBeNull();
  expect(slashesIn(world)).toHaveLength(1);
});
