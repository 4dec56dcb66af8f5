import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { layOutStage } from '../../../src/app/diagrams/stage/stage-layout.js';
import { StaticNetworkLinks, isLinkDrawn } from '../../../src/app/diagrams/stage/network-links.js';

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

it('A link across the ring is drawn only while it is used or cut, or an end is selected', () => {
  const idle = createWorld({ seed: 1, nodes: 5 });
  const after = (command: SimulationCommand) => applyUserCommand(idle, { at: 0, command });
  const across = ['S2', 'S4'] as const;
  expect(isLinkDrawn(idle, ['S1', 'S5'], null)).toBe(true);
  expect(isLinkDrawn(idle, across, null)).toBe(false);
  expect(isLinkDrawn(idle, across, 'S3')).toBe(false);
  expect(isLinkDrawn(idle, across, 'S4')).toBe(true);
  expect(isLinkDrawn(after({ do: 'cut', from: 'S4', to: 'S2' }), across, null)).toBe(true);
  expect(isLinkDrawn(after({ do: 'time-out', node: 'S2' }), across, null)).toBe(true);
  expect(isLinkDrawn(after({ do: 'time-out', node: 'S1' }), across, null)).toBe(false);
});
