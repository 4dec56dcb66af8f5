import { describe, expect, it } from 'vitest';
import { SAMPLE_LOG_SERVERS } from '../../../../../src/app/features/panels/help/legend-samples.js';
import { FAILURES } from '../../../../../src/app/diagrams/space-time/element-placement.js';
import { LaneEventIcon } from '../../../../../src/app/diagrams/space-time/event-icons.js';
import { enHelp } from '../../../../../src/i18n/en/help.js';
import { Run } from '../../../../../src/core/history/run.js';
import { capabilitySymbolsIn } from '../../../../../src/app/features/panels/help/capability-symbols.js';

describe('The legend’s sample logs', () => {
  it('have every committed entry on a majority, and match the leader’s nextIndex and matchIndex (§5.3)', () => {
    const majority = 2;
    for (const { node } of SAMPLE_LOG_SERVERS) {
      for (let index = 1; index <= node.commitIndex; index++) {
        const entry = node.log.at(index);
        const holders = SAMPLE_LOG_SERVERS.filter(
          ({ node: { log } }) => index <= log.length && log.at(index) === entry,
        );
        expect(holders.length).toBeGreaterThanOrEqual(majority);
      }
    }
    const [leader, ...others] = SAMPLE_LOG_SERVERS.map(({ node }) => node);
    for (const { id, log } of others) {
      expect(leader?.leadership?.matchIndex[id]).toBe(log.length);
      expect(leader?.leadership?.nextIndex[id]).toBe(log.length + 1);
    }
  });
});

it.each(FAILURES)('The legend explains the sign that Space-time draws for "%s"', (failure) => {
  const { kinds } = enHelp.legend.laneEvents;
  const signs = (Object.keys(kinds) as (keyof typeof kinds)[]).map((kind) =>
    LaneEventIcon({ kind }),
  );
  expect(signs).toContain(LaneEventIcon({ kind: failure }));
});

describe('The capability legend', () => {
  it.each([
    [[], []],
    [['snapshots'], ['snapshot', 'install']],
    [
      ['learners', 'single-server'],
      ['noOp', 'learner', 'outsider', 'members'],
    ],
  ] as const)('shows only the symbols of %j', (capabilities, shapes) => {
    const { world } = new Run({ seed: 1, nodes: 3, capabilities }).at(0, 0);
    expect(capabilitySymbolsIn(world)).toEqual(shapes);
  });
});
