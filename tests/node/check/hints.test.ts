// @module-tag slow
import { describe, expect, it, type TestContext } from 'vitest';
import type { Edit } from './example-node.js';
import { agreeWith, decideCase } from './example-program.js';
import { decideVirtually } from './mutants/check-program.js';

/** The fields that a follower adds to a rejection, and the nextIndex that a leader derives from them. */
type Hints = readonly [fields: string, nextIndex: string];

const editsFor = ([fields, nextIndex]: Hints): Edit[] => [
  [
    'prevLogTerm) return { term: currentTerm,',
    `prevLogTerm) return { ${fields}, term: currentTerm,`,
  ],
  ['Math.min(nextIndex[peer], prevLogIndex)', `Math.min(log.length, ${nextIndex})`],
  [
    '// Receivers',
    `const firstOf = (term) => log.findIndex((entry) => entry.term === term);
      const lastOf = (term) => log.findLastIndex((entry) => entry.term === term);`,
  ],
];

/** Probes a real process, and then plays the case without waiting, on a virtual clock. */
async function decide(test: TestContext, hints: Hints, name = 'repairs-conflict') {
  const { program } = await agreeWith(test, editsFor(hints));
  return decideVirtually(name, editsFor(hints), { language: program.translator.language });
}

const TERM_HINTS =
  'xTerm: log[prevLogIndex]?.term, xIndex: firstOf(log[prevLogIndex]?.term), xLen: log.length';
const BY_TERM =
  '!reply.xTerm ? reply.xLen : lastOf(reply.xTerm) > 0 ? lastOf(reply.xTerm) + 1 : reply.xIndex';

describe.concurrent('hints for fast backup', () => {
  it.for<readonly [string, Hints]>([
    ['name the conflicting term', [TERM_HINTS, BY_TERM]],
    [
      'give the end of the log as a limit',
      ['end: log.length', 'Math.min(prevLogIndex, reply.end)'],
    ],
    [
      'come from a follower that then deletes the conflict',
      ['end: log.length, cut: void log.splice(prevLogIndex)', 'reply.end'],
    ],
    [
      'repeat the request and the sender',
      [
        'asked: term, count: entries.length, from: id, next: Math.min(log.length, prevLogIndex)',
        'reply.asked === body.term && reply.count === body.entries.length && peers[reply.from - 1] === peer ? reply.next : nextIndex[peer]',
      ],
    ],
  ])('pass if they %s', async ([, hints], test) => {
    expect(await decide(test, hints)).toEqual({ verdict: 'passed' });
  });

  it.for<readonly [string, Hints, string]>([
    [
      'the leader continues too far into a term that it has',
      [TERM_HINTS, BY_TERM.replace('+ 1', '+ 2')],
      'has more entries',
    ],
    [
      'the leader continues too far into a term that it lacks',
      [TERM_HINTS, `${BY_TERM} + 1`],
      'is shorter',
    ],
  ])('fail if %s', async ([, hints, log], test) => {
    expect(await decide(test, hints)).toMatchObject({
      observed: expect.stringContaining(`never repaired S2’s log, which ${log}`),
    });
  });

  it('fail in real processes if the follower always names the end of its log', async (test) => {
    const { program } = await agreeWith(test, editsFor(['end: log.length', 'reply.end']));
    expect(await decideCase(program, 'repairs-conflict')).toMatchObject({
      observed: expect.stringContaining('never repaired S2’s log, which is shorter'),
    });
  });

  it('are imitated for an empty log, however they depend on prevLogIndex', async (test) => {
    const halving: Hints = ['half: Math.ceil(prevLogIndex / 2)', 'reply.half'];
    expect(await decide(test, halving, 'repairs-follower')).toEqual({ verdict: 'passed' });
  });

  it('are reported as not tested if the checker cannot imitate them', async (test) => {
    const signed: Hints = [
      'token: term ** 2',
      'reply.token === body.term ** 2 ? 1 : nextIndex[peer]',
    ];
    expect(await decide(test, signed)).toMatchObject({
      reason: expect.stringMatching(/hints were not tested.*"token"/),
    });
  });
});
