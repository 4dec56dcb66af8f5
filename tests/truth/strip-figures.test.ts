/* The strip's counts must be those of the servers' states at the end of a step. */
import { beforeAll, expect, it } from 'vitest';
import { createRaftarium } from '../../src/app/store/store.js';
import { loadLanguage } from '../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderReplication, textOfClass } from '../support/rendered-replication.js';
import { crash, timeOut } from '../support/short-runs.js';

beforeAll(() => loadLanguage('en'));

it('The strip counts a vote that arrived after its own message', () => {
  const claims: string[] = [];
  const truths: string[] = [];
  for (const seed of [5, 11]) {
    const page = createRaftarium({ seed, nodes: 5 }, returningVisitorPreferences);
    const worldOf = () => page.playhead().moment.world;
    for (const command of [crash('S1'), timeOut('S2'), timeOut('S4')]) page.dispatch(command);
    page.stepOver(1);
    const replies = worldOf().exchanges.filter(({ reply }) => reply?.body != null);
    page.stepOver(1);
    // The step's own message comes first. Each earlier reply is then selected.
    for (const exchange of [null, ...replies]) {
      page.select(exchange && { kind: 'message', exchange, hasEnded: true });
      const text = textOfClass(renderReplication(page), 'at-sender');
      const [claim, id] = /(S\d) has \d+ of/.exec(text) ?? [];
      if (claim === undefined) continue;
      const { node } = worldOf().servers.find((server) => server.id === id)!;
      claims.push(claim);
      truths.push(`${id} has ${node.candidacy?.granted.length} of`);
    }
  }
  expect(claims).toEqual(truths);
  expect(claims.filter((claim) => claim.includes('has 2')).length).toBeGreaterThan(2);
});
