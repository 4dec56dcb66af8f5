import { expect, it } from 'vitest';
import { factTitle } from '../../src/i18n/describe/fact-titles.js';

it.each([
  [null, 'link-has-no-loss'],
  [[60, 60], 'link-takes'],
] as const)('gives no percentage for a link without loss whose latency is %j', (latency, key) => {
  const fact = { kind: 'link-set', by: 'you', from: 'S1', to: 'S2', latency, loss: 0 } as const;
  expect(factTitle(fact).text).toBe(key);
});
