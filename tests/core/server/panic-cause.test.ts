import { expect, it } from 'vitest';
import { commitAdds, ledByS1 } from '../../support/led-cluster.js';

it('A crash from reading past the end of a request names that read', () => {
  const run = commitAdds(ledByS1({ edits: { append: 'new[i + 1].term > 0' } }), 1);
  expect(run.factsOfKind('panicked')[0]?.cause).toEqual({ during: 'read-request', index: 2 });
});
