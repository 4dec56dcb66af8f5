import { createElement, type ComponentProps } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { ServerGroupBackgrounds } from '../../../../src/app/diagrams/stage/server-bands.js';
import { layOutStage } from '../../../../src/app/diagrams/stage/stage-layout.js';

const geometry = layOutStage(['S1', 'S2', 'S3', 'S4', 'S5'], { width: 390, height: 154 }, 14);
const draw = (props: Omit<ComponentProps<typeof ServerGroupBackgrounds>, 'geometry'>): string =>
  renderToStaticMarkup(createElement(ServerGroupBackgrounds, { ...props, geometry }));

it.each([
  ['divides the band of a set of voters', false, 2],
  ['does not divide a side that the user is choosing', true, 1],
])('A partition %s', (_, isPlanned, bands) => {
  const markup = draw({
    groups: [{ ids: ['S1', 'S2', 'S3'], tone: 'cool', isPlanned }],
    unnamedSides: [
      ['S1', 'S4', 'S5'],
      ['S2', 'S3'],
    ],
  });
  expect(markup.match(/server-band cool/g)).toHaveLength(bands);
});

it.each([
  ['includes a note that is also near the other side', ['S1', 'S3'], true],
  ['leaves out a note that is near its own servers only', ['S1', 'S2', 'S3'], false],
])('The outline of a side %s', (_, ids, isJoined) => {
  const { x, y } = geometry.spots[2]!;
  const box = { x: x + 30, y: y - 20, width: 70, height: 20, anchor: 'start' } as const;
  const markup = draw({
    groups: [{ ids, tone: 'warm', isSide: true }],
    notes: [{ kind: 'group', owner: { at: 'server', ids }, forms: [], formIndex: 0, box }],
  });
  expect(markup.includes('<rect')).toBe(isJoined);
});
