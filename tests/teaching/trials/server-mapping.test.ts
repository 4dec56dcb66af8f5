import { expect, it } from 'vitest';
import { advanceWorldToTime } from '../../../src/core/simulation/advance-world.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { ServerMapping } from '../../../src/teaching/trials/server-mapping.js';

/** A trial's world of five servers, in which this one leads. */
const ledBy = (node: string) =>
  advanceWorldToTime(
    createWorld({ seed: 1, nodes: 5, agenda: [{ at: 0, command: { do: 'time-out', node } }] }),
    80,
  );

const kill = (node: string) => ({ do: 'kill', node }) as const;

it('Each crash of a leader hits the trial’s leader of that time, and each restart follows its crash', () => {
  const mapping = new ServerMapping(ledBy('S3'));
  expect(mapping.translate(kill('S1'), 'S1', ledBy('S3'))).toEqual(kill('S3'));
  expect(mapping.translate(kill('S2'), 'S2', ledBy('S5'))).toEqual(kill('S5'));
  const restarts = ['S1', 'S2'].map((node) =>
    mapping.translate({ do: 'restart', node }, 'S4', ledBy('S1')),
  );
  expect(restarts).toMatchObject([{ node: 'S3' }, { node: 'S5' }]);
});

it.each(['S1', null])(
  'A crash of a follower spares the trial’s leader, if the original’s leader was %s',
  (leader) => {
    const world = ledBy('S2');
    expect(new ServerMapping(world).translate(kill('S2'), leader, world)).toEqual(kill('S1'));
  },
);

it('A repair goes to the link that was cut, although its servers have been paired again since', () => {
  const mapping = new ServerMapping(ledBy('S3'));
  const link = { from: 'S1', to: 'S2' };
  expect(mapping.translate({ do: 'cut', ...link }, 'S1', ledBy('S3'))).toMatchObject({
    from: 'S3',
    to: 'S2',
  });
  expect(mapping.translate(kill('S4'), 'S4', ledBy('S3'))).toEqual(kill('S3'));
  expect(mapping.translate({ do: 'heal', ...link }, null, ledBy('S5'))).toMatchObject({
    from: 'S3',
    to: 'S2',
  });
});

it('Lists of servers are translated too, and a client’s text is not', () => {
  const [mapping, world] = [new ServerMapping(ledBy('S3')), ledBy('S3')];
  expect(mapping.translate({ do: 'partition', groups: [['S1', 'S2']] }, 'S1', world)).toMatchObject(
    { groups: [['S3', 'S2']] },
  );
  const request = { do: 'request', to: 'leader', command: 'S1', client: 'S1' } as const;
  expect(mapping.translate(request, 'S1', world)).toEqual(request);
});
