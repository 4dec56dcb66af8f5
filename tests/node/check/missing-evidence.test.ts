import { describe, expect, it } from 'vitest';
import { checkNode } from '../../../src/node/check/check-node.js';
import { checkTexts } from '../../../src/node/check/check-texts.js';
import { whyCheckIsInconclusive } from '../../../src/node/check/missing-evidence.js';
import { NoReplyError } from '../../../src/node/check/node-under-test.js';
import { simulatedNodes } from './simulated-node.js';

/** The problems without and with --strict, for a correct node that gives no reply to these requests. */
async function problemsOf(
  unanswered: readonly ('requestVote' | 'appendEntries')[],
  reason: NoReplyError['reason'],
) {
  const startWhole = simulatedNodes();
  const results = await checkNode(
    async (servers, onCall) => {
      const node = await startWhole(servers, onCall);
      for (const rpc of unanswered)
        node[rpc] = (): Promise<never> => Promise.reject(new NoReplyError(reason, ''));
      return node;
    },
    { canSubmit: false, isDurable: false, concurrency: 1 },
  );
  return [false, true].map((isStrict) => whyCheckIsInconclusive(results, { isStrict }));
}

describe('a node that breaks no rule', () => {
  it('passes in strict mode even if the options skip some cases', { tags: 'slow' }, async () => {
    expect(await problemsOf([], 'no-route')).toEqual([null, null]);
  });

  it('passes when partly implemented, except in strict mode', async () => {
    expect(await problemsOf(['appendEntries'], 'no-route')).toEqual([
      null,
      expect.stringContaining('--strict'),
    ]);
  });

  it.each(['no-route', 'timed-out'] as const)('fails if it never replies (%s)', async (reason) => {
    const { neverReplied } = checkTexts;
    const problems = await problemsOf(['requestVote', 'appendEntries'], reason);
    expect(problems).toEqual([neverReplied, neverReplied]);
  });
});
