import { expect, it } from 'vitest';
import { listCommands } from '../../src/app/diagrams/log/caption-entries.js';
import { cellLabelsAt } from '../../src/app/diagrams/log/cell-labels.js';
import { en } from '../../src/i18n/en/words.js';
import { scenarioAt } from '../support/opened-scenario.js';

it('The caption names a conflict only where two logs have different terms at one index', () => {
  const page = scenarioAt('minority-leader');
  const seen = new Set<boolean>();
  for (const stop of page.store.getState().runDescription!.outline!.stops) {
    page.goToStop(stop);
    const { servers } = page.playhead().moment.world;
    const logs = servers.map(({ node }) => [...node.log]);
    for (let index = 1; logs.some((log) => log.length >= index); index++) {
      const differ = new Set(logs.flatMap((log) => log[index - 1]?.term ?? [])).size > 1;
      const [group] = listCommands([index], (i) => cellLabelsAt(servers, i), en.log);
      expect(group?.heading).toBe(en.log[differ ? 'conflictAt' : 'entryAt'](index));
      seen.add(differ);
    }
  }
  expect(seen.size).toBe(2);
});
