// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkAndMeasure } from '../simulated-duration.js';
import { checkProgram, virtualNodes } from './check-program.js';
import { compareWith } from './cluster-oracle.js';
import { mutantsOf, SERVERS, type ServerName } from './mutate.js';
import { SURVIVING_MUTANTS } from './surviving-mutants.js';
import { compileProgram } from './virtual-process.js';

/* A sample of `soak.ts`. */

const SERVER_NAMES = Object.keys(SERVERS) as ServerName[];
const originalOf = (server: ServerName) => compileProgram(readFileSync(SERVERS[server], 'utf8'));

const MUTANTS = { example: mutantsOf('example'), student: mutantsOf('student') };

const wholeChecks: Partial<Record<ServerName, ReturnType<typeof checkAndMeasure>>> = {};
const checkOriginal = (server: ServerName) =>
  (wholeChecks[server] ??= virtualNodes(originalOf(server)).then(checkAndMeasure));

/** Mistakes on paths that only a generated case plays, with the case and the words that name the mistake. */
const PATH_MISTAKES: Record<string, readonly [name: string, observed: RegExp]> = {
  "onRequestVote: role = 'follower'; → ;": [
    'leader-requests',
    /^As leader.* a RequestVote.* higher term.* had not asked for votes/,
  ],
  "onVoteReply: role = 'follower'; → ;": [
    'reply-terms',
    /^As leader.* rejection of its RequestVote.* had not asked for votes/,
  ],
  'onVoteReply: votedFor = null; → ;': ['reply-terms', /refused a candidate in the new term/],
  'onRequestVote: resetElectionTimer(); → ;': ['leader-requests', /started no election/],
  'onRequestVote: resetElectionTimer(); → ; #2': ['vote-resets-timer', /started an election/],
  'onAppendEntries: save(); → ;': [
    'saves-every-change',
    /a heartbeat.* higher term\. After a restart.* older term/,
  ],
  'onAppendReply: save(); → ;': [
    'saves-every-change',
    /rejection of its AppendEntries.* After a restart.* older term/,
  ],
  'onAppendEntries: index > log.length → index >= log.length': [
    'follower-requests',
    /last two of its entries again.* lastLogIndex 4/,
  ],
  'onAppendEntries: log[index - 1].term !== term → log[index - 1].term < term': [
    'follower-requests',
    /ones from an older term/,
  ],
  'onAppendReply: log[index - 1].term === currentTerm → log[index - 1].term <= currentTerm': [
    'repairs-follower',
    /from an older term, because 2 of 3/,
  ],
  'onAppendReply: nextIndex.get(peer) > 1 → nextIndex.get(peer) >= 1': [
    'reply-orders',
    /late rejections.* negative prevLogIndex/,
  ],
  'replace: command → log[index - 1].command': [
    'repairs-conflict',
    /entry 3 with the command "SET c = 1" from a conflicting entry.* with "SET e = 1"/,
  ],
  'save: command → all[0].command': [
    'saves-every-change',
    /After a restart.* "SET a = 1" from entry 1 instead of/,
  ],
};

describe('raftarium check on mutants', () => {
  it.each(SERVER_NAMES)('passes the %s server, also with late messages', async (server) => {
    const { results } = await checkOriginal(server);
    expect(results.filter(({ verdict }) => verdict !== 'passed')).toEqual([]);
    const { exitCode } = await checkProgram(originalOf(server), { stalls: [0.05, 300] });
    expect(exitCode).not.toBe(1);
  });

  it.each(Object.entries(PATH_MISTAKES))(
    'names the mistake in %s',
    async (name, [caseName, observed]) => {
      const mutant = MUTANTS.student.find((one) => one.name === `student ${name}`)!;
      expect(
        await checkProgram(compileProgram(mutant.source), { only: ['starts-elections', caseName] }),
      ).toMatchObject({
        failure: { name: caseName, observed: expect.stringMatching(observed) },
      });
    },
  );

  it.each(SERVER_NAMES)(
    'passes no visible mistake in every 20th mutant of the %s server',
    async (server) => {
      const listed = SURVIVING_MUTANTS.flatMap(({ mutants }) => mutants);
      const sample = MUTANTS[server].filter(
        ({ name }, i) => i % 20 === 0 && !listed.includes(name),
      );
      const isVisible = await compareWith(originalOf(server));
      const missed: string[] = [];
      for (const { name, source } of sample) {
        const program = compileProgram(source);
        if ((await checkProgram(program)).exitCode === 0 && (await isVisible(program)))
          missed.push(name);
      }
      expect(missed).toEqual([]);
    },
    120_000,
  );

  it.each([
    ['example', 'sendHeartbeats: setTimer(sendHeartbeats, HEARTBEAT_MS); → ;', 'heartbeats'],
    ['student', 'top: setInterval(sendHeartbeats, 50); → ;', 'heartbeats'],
    ['example', "becomeLeader: role = 'leader'; → ;", 'steps-down'],
    ['student', 'resetElectionTimer: clearTimeout(electionTimer); → ;', 'vote-resets-timer'],
    ['student', 'onSubmit: log.push({ term: currentTerm, command }); → ;', 'reply-orders'],
    ['example', 'setTimer: clearTimeout(timer); → ;', 'vote-resets-timer'],
  ] as const)('takes at most twice the simulated time for %s %s', async (server, name, failure) => {
    const { source } = MUTANTS[server].find((one) => one.name === `${server} ${name}`)!;
    const correct = await checkOriginal(server);
    const { results, duration } = await checkAndMeasure(await virtualNodes(compileProgram(source)));
    expect(results.find(({ verdict }) => verdict === 'broken')?.name).toBe(failure);
    expect(duration).toBeLessThan(2 * correct.duration);
  });

  it('lists only survivors that exist', () => {
    const names = Object.values(MUTANTS)
      .flat()
      .map(({ name }) => name);
    const listed = SURVIVING_MUTANTS.flatMap(({ mutants }) => mutants);
    expect(listed.filter((name) => !names.includes(name))).toEqual([]);
  });
});
