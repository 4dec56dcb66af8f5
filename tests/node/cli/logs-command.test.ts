import { Readable } from 'node:stream';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runLogsCommand } from '../../../src/node/cli/logs-command.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';
import { parseScenario } from '../../../src/formats/run-file.js';

async function run(...args: string[]) {
  const out: string[] = [];
  const err: string[] = [];
  const code = await runLogsCommand(args, {
    out: (line) => out.push(line),
    err: (line) => err.push(line),
  });
  return { code, out: out.join('\n'), err: err.join('\n') };
}

const jsonOf = async (logs: string) =>
  JSON.parse((await run(logs, '--json')).out) as Record<string, unknown>;

describe('raftarium logs', () => {
  it('answers the three questions in plain text', async () => {
    const { code, out } = await run('1 1 2 | 1 1 | 1 3');
    expect(code).toBe(0);
    expect(out).toContain('These logs can occur.');
    expect(out).toContain('S1 and S3 can win the next election.');
    expect(out).toContain('Entry 1 from term 1 is safe.');
  });

  describe('with text that it has not read', () => {
    const table = 'Server,Alive,Log\nS1,no,1 1 2 2\nS2,yes,1 1 2\nS3,yes,1 1\nS1 lost power';

    it.each([[[]], [['--json']]])('gives no answer, and quotes the text (%j)', async (flags) => {
      const { code, out, err } = await run(table, ...flags);
      expect([code, out]).toEqual([2, '']);
      expect(err).toContain('“Alive: no”, in the row of S1\n');
      expect(err).toContain('“S1 lost power”\n');
      expect(err.match(/--[\w-]+/g)).toEqual(['--ignore-unread']);
    });

    it.each([
      table,
      'S4: 1 1 2 2 ❌\nS5: 1 1 2\nS6: 1 1',
      '| Node | Log | Disk |\n|-|-|-|\n| Ann Lee | 1 1 2 2 | bad |\n| Bo | 1 1 2 | |\n| Cy | 1 1 | |',
      'id=n3 up=0 log=[1 1 2 2]\nid=n1 up=1 log=[1 1 2]\nid=n2 up=1 log=[1 1]',
      'After the outage\n[[1,1,2,2],[1,1,2],[1,1]]',
    ])('answers %j rightly once its advice is followed', async (text) => {
      const { err } = await run(text);
      const [line, flag] = [/“(crashed:.*?)”/.exec(err)?.[1], /--[\w-]+/.exec(err)?.[0] ?? ''];
      const { code, out } = await run(`${text}\n${line}`, flag, '--json');
      expect([code, JSON.parse(out)]).toMatchObject([0, { electable: ['S2'] }]);
    });

    it.each([
      '1 | 1 (lost power) | 1',
      'After S2 lost power\nS1: 1\nS2: 1\nS3: 1',
      'S1: 1\nS2: 1\nS3: 1\nS2已断电',
    ])('gives the server that %j is about as its example', async (text) => {
      expect((await run(text)).err).toContain('“crashed: S2”');
    });

    it('lists the text that it was told to ignore', async () => {
      const { out } = await run('1 (slow) | 1 | 1', '--ignore-unread', '--json');
      expect(JSON.parse(out)).toMatchObject({ assumed: ['Ignored: “slow”, in the row of S1'] });
    });
  });

  describe('with logs that start at index 10', () => {
    const text = 'index 10 11 12 13\nS1 3 3 4\nS2 3 3 4 4\nS3 3';

    it('keeps their numbers in its text', async () => {
      const { out } = await run(text);
      expect(out).toMatch(/^index: 10 11 12 13\nS1: 3 3 4\n/);
      expect(out).toContain('Entries 10 to 11 from term 3 are safe.');
      expect(out).toContain('Entry 13 from term 4 may be lost.');
    });

    it('keeps their numbers in the JSON and in its run', async () => {
      const { safe, run: file } = await jsonOf(text);
      expect(safe).toEqual([
        { index: 10, term: 3 },
        { index: 11, term: 3 },
        { index: 12, term: 4 },
      ]);
      const parsed = parseScenario(file);
      if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
      const { servers } = playScenario(parsed.value, []).last.world;
      expect(servers.map(({ node }) => node.log.slice(10).map(({ term }) => term))).toEqual([
        [3, 3, 4],
        [3, 3, 4, 4],
        [3],
      ]);
    });
  });

  it('prints a run that leads from empty disks to the logs when given --json', async () => {
    const { run: file, ...answer } = await jsonOf('1 1 2 | 1 1 | 1 3');
    expect(answer).toEqual({
      possible: true,
      electable: ['S1', 'S3'],
      safe: [{ index: 1, term: 1 }],
    });
    const parsed = parseScenario(file);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
    const { agenda = [], disks } = parsed.value.run.origin;
    const logsAt = (at: number) =>
      playScenario(parsed.value, [], undefined, at).last.world.servers.map(({ node }) =>
        node.log.slice(1).map(({ term }) => term),
      );
    const logs = [
      [1, 1, 2],
      [1, 1],
      [1, 3],
    ];
    expect(disks).toBeUndefined();
    expect(logsAt(0)).toEqual(logs);
    expect(logsAt((agenda.at(-1)?.at ?? 0) + 200)).toEqual(logs);
  });

  it('gives the reason, and exits with 0, if the logs cannot occur', async () => {
    const reason: unknown = expect.stringContaining('never decrease');
    expect(await jsonOf('2 1 | 1 | 1')).toEqual({ possible: false, reason });
    expect(await run('2 1 | 1 | 1')).toMatchObject({ code: 0, out: reason });
  });

  it.each(['- | 1 | 1', '-|1|1'])('does not parse %s as an option', async (logs) => {
    expect(await jsonOf(logs)).toMatchObject({ electable: ['S2', 'S3'] });
  });

  it.each([
    '(a) 1 1 2 | (b) 1 1 | (c) 1 3',
    '(a) 1 2 | (b) 2 2 | (c) 1',
    '(a) 1 | (b) 1 2 | (c) 1 2 | leader: a',
  ])('uses only the user’s server names in its answer to %s', async (logs) => {
    expect((await run(logs)).out).toMatch(/occur.*\(a\)/s);
    expect((await run(logs)).out).not.toMatch(/S\d/);
  });

  it('maps each server in the JSON to the user’s name for it', async () => {
    expect(await jsonOf('S0: 1 | S1: - | S2: 1')).toMatchObject({
      electable: ['S1', 'S3'],
      names: { S1: 'S0', S2: 'S1', S3: 'S2' },
    });
  });

  it('keeps notes out of the JSON', async () => {
    const { out, err } = await run('112|11|13', '--json');
    expect(JSON.parse(out)).toMatchObject({ possible: true });
    expect(err).toContain('112 was read as 1 1 2');
  });

  it.each([[[]], [['1 x | 1 | 1']], [['1', '1']], [['1|1|1', '--jsno']], [['1|1|1|1|1|1|1|1']]])(
    'refuses the arguments %j with one line and exit code 2',
    async (args) => {
      const err: unknown = expect.stringMatching(/^.{20,}$/);
      expect(await run(...args)).toEqual({ code: 2, out: '', err });
    },
  );

  it('reads standard input when given -', async () => {
    const text = 'S1: 1 1 2\r\nS2: 1 1\r\nS3: 1 3\r\n';
    const bytes = Buffer.from(`\uFEFF${text}`, 'utf16le');
    const reading = vi.spyOn(process.stdin, Symbol.asyncIterator);
    onTestFinished(() => reading.mockRestore());
    reading.mockImplementation(() => Readable.from([bytes])[Symbol.asyncIterator]());
    expect(await run('-')).toEqual(await run(text));
  });

  it.each(['', '\r\n'])('refuses the standard input %j', async (text) => {
    const reading = vi.spyOn(process.stdin, Symbol.asyncIterator);
    onTestFinished(() => reading.mockRestore());
    reading.mockImplementation(() => Readable.from([Buffer.from(text)])[Symbol.asyncIterator]());
    const err: unknown = expect.stringContaining('is empty');
    expect(await run('-', '--json')).toEqual({ code: 2, out: '', err });
  });

  it.each([[[]], [['--json']], [['--ignore-unread']]])(
    'says of two logs only whether they can occur (%j)',
    async (flags) => {
      const { code, out, err } = await run('Leader: 1 1 2 2 | Follower: 1 1', ...flags);
      expect(code).toBe(0);
      expect(out).toMatch(/These logs can occur|"possible":true/);
      expect(out).not.toMatch(/can win|is safe|are safe|"electable"|"safe"/);
      expect(err).toContain('the log of S3, which is missing');
    },
  );

  it('answers all questions once the third log is given as empty', async () => {
    expect(await jsonOf('Leader: 1 1 2 2 | Follower: 1 1 | S3: -')).toHaveProperty('electable');
  });

  it('says how to read a file when given its name', async () => {
    const err: unknown = expect.stringContaining('- < "package.json"');
    expect(await run('package.json')).toEqual({ code: 2, out: '', err });
  });

  it('accepts each answer that it suggests for unclear pairs', async () => {
    const logs = '(1,2) (2,3) | (1,2) | -';
    const { code, err } = await run(logs);
    const headings = err.match(/\(\w+, \w+\)/g) ?? [];
    const answers = await Promise.all(headings.map((heading) => run(`${logs} | ${heading}`)));
    expect([code, ...answers.map(({ out }) => /^S1.*/m.exec(out)?.[0])]).toEqual([
      2,
      'S1: 2 3',
      'S1: 1 2',
      'S1: 1 2',
    ]);
  });
});

it.each(['1 2', '2 1'])('lists its assumptions about the log %s in the JSON', async (log) => {
  expect(await jsonOf(`S1 (our leader): ${log} | S2: 1 | S3: 1`)).toMatchObject({
    assumed: ['The server marked “our leader” was taken to be the leader now.'],
  });
});
