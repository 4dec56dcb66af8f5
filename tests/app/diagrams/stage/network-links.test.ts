import { least } from 'd3';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { applyUserCommand } from '../../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { createWorld } from '../../../../src/core/simulation/world.js';
import { layOutStage } from '../../../../src/app/diagrams/stage/stage-layout.js';
import {
  networkLinksOf,
  StaticNetworkLinks,
} from '../../../../src/app/diagrams/stage/network-links.js';

function drawAfter(
  nodes: number,
  commands: readonly SimulationCommand[],
  size = { width: 900, height: 700 },
) {
  const world = commands.reduce(
    (before, command) => applyUserCommand(before, { at: 0, command }),
    createWorld({ seed: 1, nodes }),
  );
  const ids = world.servers.map(({ id }) => id);
  const geometry = layOutStage(ids, size, 16);
  const markup = renderToStaticMarkup(
    createElement(StaticNetworkLinks, { world, geometry }),
  ).replaceAll(/<g class="between-sides">.*?<\/g>/g, '');
  return { markup, spots: geometry.spots };
}

/** Counts the links and the slashes that can be seen after some commands. */
function visibleAfter(nodes: number, ...commands: SimulationCommand[]) {
  const { markup } = drawAfter(nodes, commands);
  const countOf = (text: string) => markup.split(text).length - 1;
  return { links: countOf('"halo'), slashes: countOf('slashes') };
}

it.each([5, 7, 9])('Every link between %i servers is drawn', (nodes) => {
  expect(visibleAfter(nodes)).toEqual({ links: (nodes * (nodes - 1)) / 2, slashes: 0 });
});

it.each([true, false])('A cut link in a partial mesh has slashes (both ways: %s)', (both) => {
  expect(visibleAfter(5, { do: 'cut', from: 'S2', to: 'S4', both })).toEqual({
    links: 10,
    slashes: 1,
  });
});

it('Links across a partition are not drawn', () => {
  expect(visibleAfter(5, { do: 'partition', groups: [['S1', 'S2']] })).toEqual({
    links: 4,
    slashes: 0,
  });
});

it('Only a cut link inside a side of a partition has slashes', () => {
  expect(
    visibleAfter(4, { do: 'partition', groups: [['S1']] }, { do: 'cut', from: 'S2', to: 'S4' }),
  ).toEqual({ links: 3, slashes: 1 });
});

it('Only the links that the highlighted event healed are highlighted', () => {
  const cut = applyUserCommand(createWorld({ seed: 1, nodes: 3 }), {
    at: 0,
    command: { do: 'partition', groups: [['S1']] },
  });
  const healed = applyUserCommand(cut, { at: 0, command: { do: 'heal-all' } });
  const geometry = layOutStage(['S1', 'S2', 'S3'], { width: 900, height: 700 }, 16);
  const highlightedIn = (world: typeof cut) =>
    networkLinksOf({ world, geometry, earlierCuts: cut.cuts }).flatMap(({ a, b, isJustHealed }) =>
      isJustHealed ? `${a.id}-${b.id}` : [],
    );
  expect(highlightedIn(healed)).toEqual(['S1-S2', 'S1-S3']);
  expect(highlightedIn(cut)).toEqual([]);
});

it('A single cut link has slashes even if it splits the cluster', () => {
  expect(visibleAfter(2, { do: 'cut', from: 'S1', to: 'S2', both: true })).toEqual({
    links: 1,
    slashes: 1,
  });
});

/** Describes each line that is not plain, by its shape and by the servers nearest to its ends. */
function markedLinesOf({ markup, spots }: ReturnType<typeof drawAfter>): readonly string[] {
  const lines = markup.matchAll(
    /class="link (\w[^"]*)" d="([^"]*)"><\/path>(<path class="link-arrow)?/g,
  );
  return Array.from(lines, ([, classes = '', path = '', arrow]) => {
    const points = Array.from(path.matchAll(/([\d.]+),([\d.]+)/g), ([, x, y]) => ({
      x: Number(x),
      y: Number(y),
    }));
    const [start, end] = [points[0]!, points.at(-1)!];
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const offsets = points.map(
      ({ x, y }) => ((x - start.x) * dy - (y - start.y) * dx) / Math.hypot(dx, dy),
    );
    const isWavy = Math.min(...offsets) < -2 && Math.max(...offsets) > 2;
    const ends = [start, end].map(
      ({ x, y }) => least(spots, (spot) => Math.hypot(spot.x - x, spot.y - y))!.id,
    );
    return [ends.join(arrow ? '>' : '-'), isWavy && 'wavy', /lossy|broken/.exec(classes)?.[0]]
      .filter(Boolean)
      .join(' ');
  });
}

const THERE = { do: 'link', from: 'S1', to: 'S2', latency: null, loss: null } as const;
const BACK = { ...THERE, from: 'S2', to: 'S1' } as const;
const SLOW_THERE = { ...THERE, latency: [90, 120] } as const;
const SLOW_BACK = { ...BACK, latency: [90, 120] } as const;

it.each<[string, SimulationCommand[], string[]]>([
  ['slow one way', [SLOW_THERE], ['S1>S2 wavy']],
  ['lossy one way', [{ ...BACK, loss: 0.1 }], ['S2>S1 lossy']],
  ['slow and lossy', [{ ...SLOW_BACK, loss: 0.1 }], ['S2>S1 wavy lossy']],
  ['slow both ways', [SLOW_THERE, SLOW_BACK], ['S1-S2 wavy']],
  [
    'slow there and lossy back',
    [SLOW_THERE, { ...BACK, loss: 0.1 }],
    ['S1>S2 wavy', 'S2>S1 lossy'],
  ],
  [
    'slow, and cut one way',
    [SLOW_THERE, SLOW_BACK, { do: 'cut', from: 'S1', to: 'S2' }],
    ['S1>S2 broken', 'S2>S1 wavy'],
  ],
  ['faster than the network', [{ ...THERE, latency: [1, 2] }], []],
  ['set to the network’s values', [{ ...THERE, latency: [10, 25], loss: 0 }], []],
  ['no longer slow', [SLOW_THERE, THERE], []],
])('The lines show a link that is %s', (_, commands, lines) => {
  expect(markedLinesOf(drawAfter(5, commands))).toEqual(lines);
});

it('A slow link between servers that almost touch has an arrow on each side', () => {
  const drawing = drawAfter(9, [SLOW_THERE, SLOW_BACK], { width: 390, height: 200 });
  expect(markedLinesOf(drawing)).toEqual(['S1>S2 wavy', 'S2>S1 wavy']);
});
