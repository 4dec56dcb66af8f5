/* Pairs each mistake that is easy to miss or to misname with the correct designs that resemble it, on a virtual clock. */
import { describe, expect, it } from 'vitest';
import { countsAsUndecided } from '../../../src/node/check/case-result.js';
import { checkNode } from '../../../src/node/check/check-node.js';
import { editedExample, NO_OP, type Edit } from './example-node.js';
import { decideVirtually, virtualNodes } from './mutants/check-program.js';
import { compileProgram } from './mutants/virtual-process.js';
import { PASSED, saying } from './verdict-matchers.js';

async function check(names: readonly string[], edits: readonly Edit[]) {
  const start = await virtualNodes(compileProgram(editedExample(edits)));
  const only = ['starts-elections', ...names];
  return (
    await checkNode(start, { canSubmit: true, isDurable: false, concurrency: 1, only })
  ).slice(1);
}

const because = (text: string) => ({ verdict: 'undecided', reason: expect.stringContaining(text) });
const FOLLOWS_LEADER = "  role = 'follower';\n  resetElectionTimer();";

it('finds a late vote that counts only from the fourth election on', async () => {
  const edit: Edit = [
    "'candidate' || currentTerm !== body.term",
    "'candidate' || (body.term < 4 && currentTerm !== body.term)",
  ];
  expect(await decideVirtually('late-vote', [edit])).toMatchObject(
    saying('cast in an earlier term'),
  );
});

describe('a timer that dies', () => {
  it.each(['follower', 'candidate'])(
    'at a heartbeat to a %s fails only the case about a silent leader',
    async (role) => {
      const edit: Edit = [
        FOLLOWS_LEADER,
        `${FOLLOWS_LEADER} if (roleBefore === '${role}') clearTimeout(timer);`,
      ];
      const remembers: Edit = ['leaderCommit }) {', 'leaderCommit }) { const roleBefore = role;'];
      const names = ['silent-leader', 'old-leader-keeps-timer', 'follows-successor'];
      expect(await check(names, [edit, remembers])).toMatchObject([
        saying('heard nothing more, but started no election'),
        because('falls silent'),
        because('falls silent'),
      ]);
    },
  );

  it('at a granted vote is not blamed on the refusals that follow', async () => {
    const edit: Edit = ['    resetElectionTimer();', 'clearTimeout(timer);'];
    expect(await decideVirtually('refusal-keeps-timer', [edit])).toMatchObject(
      because('nor after they had stopped'),
    );
  });

  it('at a higher term in a reply is described as it was observed', async () => {
    const edit: Edit = ["if (role === 'leader') resetElectionTimer();", 'clearTimeout(timer);'];
    expect(await decideVirtually('adopts-reply-term', [edit])).toMatchObject(
      because('After S2 had replied with a higher term'),
    );
  });
});

describe('a leader with a no-op', () => {
  const ADOPTS = 'commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length));';

  it.each([
    ['lowered', 'commitIndex = Math.min(leaderCommit, prevLogIndex + entries.length);'],
    ['never raised', ''],
  ])('fails if it %s its commitIndex as a follower', { tags: 'slow' }, async (_, code) => {
    expect(await decideVirtually('learns-commit', [NO_OP, [ADOPTS, code]])).toMatchObject(
      saying('as leader with leaderCommit 0'),
    );
  });

  it.each([
    'commitIndex',
    'Math.min(commitIndex, matchIndex[peer])',
    'log[commitIndex].term === currentTerm ? commitIndex : 0',
  ])('passes if its leaderCommit is %s', async (value) => {
    const edit: Edit = ['leaderCommit: commitIndex', `leaderCommit: ${value}`];
    expect(await decideVirtually('learns-commit', [NO_OP, edit])).toEqual(PASSED);
  });
});

it('passes a server that resets its timer at every higher term', { tags: 'slow' }, async () => {
  const edit: Edit = ["if (role === 'leader') resetElectionTimer();", 'resetElectionTimer();'];
  expect(await check(['refusal-keeps-timer', 'timer-resets'], [edit])).toMatchObject([
    PASSED,
    PASSED,
  ]);
});

it('mentions counting replies if a deposed leader commits with a rejection', async () => {
  const edit: Edit = [
    '  if (reply === null ||',
    'if (reply?.term > body.term) commitUpTo(prevLogIndex); if (reply === null ||',
  ];
  expect(await decideVirtually('reply-terms', [edit])).toMatchObject({
    brokenRule: { rule: expect.stringMatching(/^Leaders 3 and 4/) },
    correct: expect.stringContaining('counts replies'),
  });
});

const retriesAfter = (ms: number, condition: string): Edit => [
  'let votes = 1;',
  `let votes = 1; setTimeout(() => role === 'candidate' && currentTerm === body.term && ${condition} && startElection(), ${ms});`,
];

it(
  'mentions becoming a follower if a candidate only resets its timer',
  { tags: 'slow' },
  async () => {
    const edits: Edit[] = [[FOLLOWS_LEADER, 'resetElectionTimer();'], retriesAfter(290, 'true')];
    expect(await decideVirtually('timer-resets', edits)).toMatchObject({
      correct: expect.stringContaining('becomes a follower'),
    });
  },
);

it('does not call replies slow if elections overlap', { tags: 'slow' }, async () => {
  expect(
    await check(['refusal-keeps-timer'], [retriesAfter(3, 'currentTerm === 4')]),
  ).toMatchObject([because('elections follow each other too closely')]);
});

describe('in a cluster of four', () => {
  const NAMES = ['half-votes', 'half-commit'];

  it.each([
    ['++votes', [saying('only 2 of 4 votes'), because('2 of 4 votes')]],
    ['replicas', [PASSED, saying('only 2 of 4 servers')]],
  ])('a server fails if half is enough for %s', async (count, results) => {
    const edit: Edit = [`isMajority(${count})`, `${count} > peers.length / 2`];
    expect(await check(NAMES, [edit])).toMatchObject(results);
  });

  it.each([
    ['refuses to start', "throw new Error('even');"],
    ['exits after it listens', "setTimeout(() => { throw new Error('even'); }, 20);"],
    ['stays silent', 'peers.length = 0;'],
    ['uses only two peers', 'peers.length = 2;'],
  ])('a server that %s passes', async (_, code) => {
    const results = await check(NAMES, [['// All servers', `if (peers.length === 3) ${code}`]]);
    expect(results).toMatchObject(NAMES.map(() => because('need not run in a cluster of 4')));
    expect(results.filter(countsAsUndecided)).toEqual([]);
  });
});
