// @module-tag slow
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ProgramUnderTest } from '../../../src/node/check/program-under-test.js';
import { editedExampleCommand, OTHER_LANGUAGES } from './example-node.js';

/** Starts the program as the first case does, and then as the others do. */
async function startSecondNode(command: readonly string[], onCall = () => {}) {
  const program = new ProgramUnderTest(command);
  onTestFinished(() => program.close());
  await (await program.startNode(3, () => undefined)).stop();
  return program.startNode(3, onCall);
}

const SILENT = ['hostname, resetElectionTimer)', 'hostname)'] as const;
const VOTE = { term: 100, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 };
const HEARTBEAT = {
  term: 100,
  leaderId: 'S2',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
};

describe("a user's program", () => {
  it('has its format detected from its replies, even after a late first request that omits zero fields', async () => {
    const command = editedExampleCommand(SILENT, ...OTHER_LANGUAGES['snake_case without zeros']);
    const onCall = vi.fn<() => void>();
    const node = await startSecondNode(command, onCall);
    // The vote starts its election timer.
    expect(await node.requestVote(VOTE)).toEqual({ term: 100, voteGranted: true });
    while (onCall.mock.calls.length === 0) await node.waitForCall(1000);
    const afterGap = { ...HEARTBEAT, term: 5000, prevLogIndex: 5, prevLogTerm: 1 };
    expect(await node.appendEntries(afterGap)).toMatchObject({ success: false });
  });

  it('is reported with its output when it crashes in a handler', async () => {
    const node = await startSecondNode(
      editedExampleCommand(['const ownLastTerm', 'if (term === 100) missing(); const ownLastTerm']),
    );
    await expect(node.requestVote(VOTE)).rejects.toMatchObject({
      reason: 'failed',
      message: expect.stringContaining('missing is not defined'),
    });
  });

  it('does not fail for a route that it has not implemented yet', async () => {
    const node = await startSecondNode(editedExampleCommand(["['/append_entries'", "['/later'"]));
    await expect(node.appendEntries(HEARTBEAT)).rejects.toMatchObject({
      reason: 'no-route',
      message: expect.stringMatching(/does not serve that route yet\.$/),
    });
  });

  it('is shown with the output of its first process when it is silent and its routes are unknown', async () => {
    const command = editedExampleCommand(
      SILENT,
      ["['/request_vote'", "['/vote'"],
      [
        'const { hostname',
        `const mark = join(import.meta.dirname, 'started');
        if (!existsSync(mark)) console.error('cannot reach a peer');
        writeFileSync(mark, '');
        const { hostname`,
      ],
    );
    await expect(startSecondNode(command)).rejects.toThrow(
      /request_vote with status 404[^]*\| cannot reach a peer/,
    );
  });
});
