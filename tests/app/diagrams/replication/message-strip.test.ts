import { beforeAll, expect, it } from 'vitest';
import type { Raftarium } from '../../../../src/app/store/store.js';
import { enReplication as words } from '../../../../src/i18n/en/replication.js';
import { loadLanguage } from '../../../../src/i18n/languages.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { renderReplication, textOfClass } from '../../../support/rendered-replication.js';

/** Returns the names of the icons beside the receiver's decision, and the text of that decision. */
function renderedDecisionOf(page: Raftarium): { icons: readonly string[]; text: string } {
  const [line = ''] = /<p class="at-receiver".*?<\/b>/.exec(renderReplication(page)) ?? [];
  return {
    icons: [...line.matchAll(/lucide-(check|x)\b/g)].map(([, name]) => name!),
    text: textOfClass(`${line}</p>`, 'at-receiver'),
  };
}

beforeAll(() => loadLanguage('en'));

it('shows a tick and "accepts" when a follower accepts entries', () => {
  expect(renderedDecisionOf(scenarioAt('conflicting-tail', 157))).toEqual({
    icons: ['check'],
    text: `S1 ${words.accepts}`,
  });
});

it('shows a cross and the reason when a follower rejects entries', () => {
  expect(renderedDecisionOf(scenarioAt('conflicting-tail', 120))).toEqual({
    icons: ['x'],
    text: 'S1 rejects: its entry 2 differs',
  });
});

it('shows a tick and the vote when a server grants its vote', () => {
  expect(renderedDecisionOf(scenarioAt('conflicting-tail', 80))).toEqual({
    icons: ['check'],
    text: 'S1 votes yes: S2 is not behind',
  });
});
