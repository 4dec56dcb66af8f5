import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  appendEntries,
  appendReply,
  AT,
  candidateWith,
  commandInput,
  findFact,
  logOf,
  nodeWith,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

const transfer = withCapabilities(FIGURE_2_RULES, ['transfer']);

/** S1 has three entries, wins term 2, learns how many of them S2 has, and starts to hand over to S2. */
function handOver(entriesOnS2: number, rules = transfer) {
  const candidate = candidateWith({ currentTerm: 2, log: logOf(1, 1, 1) });
  const elected = stepNode(candidate, voteReply('S2', { term: 2, voteGranted: true }), { rules });
  const reply = appendReply('S2', { term: 2, success: true }, { prevLogIndex: entriesOnS2 });
  const { node } = stepNode(elected.node, reply, { rules });
  return stepNode(node, { kind: 'transfer', to: 'S2' }, { rules });
}

describe('a leadership transfer (D§3.10)', () => {
  it.each([
    [0, 3],
    [1, 2],
    [3, 0],
  ])('to a server with %i of three entries reports %i as missing', (entries, missing) => {
    expect(findFact(handOver(entries), 'transfer-started')).toMatchObject({ to: 'S2', missing });
  });

  it('has a "despite" only if TimeoutNow goes to a server that is behind', () => {
    const buggy = handOver(2, withBug(transfer, 'transfer-to-laggard'));
    expect(findFact(buggy, 'timeout-now-sent')).toHaveProperty('despite', 'behind');
    expect(findFact(handOver(3), 'timeout-now-sent')).not.toHaveProperty('despite');
  });

  it('is the only case in which a rejected command names a successor', () => {
    const result = stepNode(handOver(1).node, commandInput(), { rules: transfer });
    expect(findFact(result, 'not-leader')).toHaveProperty('successor', 'S2');
    expect(findFact(stepNode(nodeWith(), commandInput()), 'not-leader')).not.toHaveProperty(
      'successor',
    );
  });

  it('with commands-during-transfer reports the command that it should have rejected', () => {
    const rules = withBug(transfer, 'commands-during-transfer');
    const result = stepNode(handOver(1).node, commandInput(), { rules });
    expect(findFact(result, 'entry-stored')).toHaveProperty('despite', 'transferring');
  });

  it('reports how long it has waited when a higher term ends it', () => {
    const at = { ...AT, now: AT.now + 30 };
    const result = stepNode(handOver(1).node, appendEntries({ term: 3 }), { rules: transfer, at });
    expect(findFact(result, 'transfer-given-up')).toMatchObject({
      rule: 'transfer',
      waited: 30,
      stepsDown: true,
    });
  });
});
