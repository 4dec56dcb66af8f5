import { expect, it } from 'vitest';
import { runModelCheckCommand } from '../../../src/node/cli/model-check-command.js';
import { parseScenario } from '../../../src/formats/run-file.js';

function run(...args: readonly string[]) {
  const out: string[] = [];
  const err: string[] = [];
  const code = runModelCheckCommand(args, {
    out: (line) => out.push(line),
    err: (line) => err.push(line),
  });
  return { code, out: out.join('\n'), err: err.join('\n') };
}

it('exits with 1 and prints a valid run when an edit breaks Raft', { tags: 'slow' }, () => {
  const { code, out } = run('majority=floor(n / 2)', '--json');
  const output = JSON.parse(out) as { readonly run: unknown };
  expect(code).toBe(1);
  expect(output).toMatchObject({ survives: false, property: 'election-safety', steps: 2 });
  expect(parseScenario(output.run)).toMatchObject({ ok: true });
});

it(
  'exits with 1 and prints the coverage and the cost when an edit is safe but gets stuck',
  { tags: 'slow' },
  () => {
    const { code, out } = run('up-to-date=false', '--json', '--nodes', '2');
    expect(code).toBe(1);
    expect(JSON.parse(out)).toMatchObject({
      survives: false,
      verdict: 'stall',
      stall: { kind: 'no-leader', majority: ['S1', 'S2'] },
      searched: { nodes: [2], steps: 6, randomRuns: 11_500 },
      cost: { edited: { committed: 0 } },
    });
  },
);

it('exits with 1 and names the follower that never applies a write', { tags: 'slow' }, () => {
  const { code, out } = run('follower-commit=commitIndex', '--json', '--nodes', '2');
  const output = JSON.parse(out) as { readonly stall: { readonly run: unknown } };
  expect([code, output]).toMatchObject([
    1,
    { survives: false, verdict: 'stall', stall: { kind: 'no-apply', server: 'S2' } },
  ]);
  expect(parseScenario(output.stall.run)).toMatchObject({ ok: true });
});

it('says when an edited line needs a capability that is switched off', { tags: 'slow' }, () => {
  const args = ['majority=1', 'duplicate=false', '--nodes', '2'];
  const note = /“skip the command if” matters only with client sessions\. .* not tested/;
  expect(run(...args, '--capabilities', 'no-op').out).toMatch(note);
  expect(run(...args, '--capabilities', 'no-op', '--json').err).toMatch(note);
  expect(run(...args).out).not.toContain('matters only');
});

it('exits with 0 only if it has tested every edit', { tags: 'slow' }, () => {
  const tested = run('next-index=1', '--nodes', '1', '--json');
  expect([tested.code, JSON.parse(tested.out)]).toMatchObject([0, { survives: true }]);
  const args = ['duplicate=false', '--nodes', '1', '--capabilities', 'no-op'];
  const untested = run(...args, '--json');
  expect([untested.code, JSON.parse(untested.out)]).toMatchObject([2, { survives: false }]);
  expect(run(...args).out).toMatch(/^The line .* was not tested\.$/);
});

it('finds a lease without a margin for a slow clock', { tags: 'slow' }, () => {
  const { code, out } = run('lease=electionTimeout');
  expect(code).toBe(1);
  expect(out).toMatch(/^No\. A read returns old data[^]*clock starts to run 15% slow/);
});

it('searches seven servers by default', { tags: 'slow' }, () => {
  const { code, out } = run('majority=3');
  expect(code).toBe(1);
  expect(out).toMatch(/^No\. .* after 2 steps with 7 servers\./);
});

it.each([
  [['vote=votedfor = null'], 'Did you mean “votedFor”?'],
  [['majorty=n'], 'Did you mean majority?'],
  [['majority'], ''],
  [['majority=1', 'majority=n'], 'edited twice'],
  [[], 'Which line'],
  [['vote=true', '--nodes', '3,x'], '--nodes'],
  [['vote=true', '--capabilities', 'no'], '--capabilities'],
  [['vote=true', '--no-such'], '--help'],
])('exits with 2 and explains the invalid arguments %j', (args, output) => {
  const { code, out, err } = run(...args);
  expect([code, out]).toEqual([2, '']);
  expect(err).toContain(output);
});

it('lists the editable lines with --list', () => {
  expect(run('--list')).toMatchObject({ code: 0, err: '' });
  expect(run('--list').out).toContain('⌊n / 2⌋ + 1');
});
