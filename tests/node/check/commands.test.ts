// @module-tag slow
import { describe, expect, it, type TestContext } from 'vitest';
import { NO_OP, type Edit } from './example-node.js';
import { agreeWith, decideCase } from './example-program.js';
import { decideVirtually } from './mutants/check-program.js';

/** Probes the edited example once, and returns a function that plays a case on it. */
async function casesOn(test: TestContext, edits: readonly Edit[]) {
  const { program } = await agreeWith(test, edits, { routes: { submit: '/submit' } });
  return (name: string) => decideCase(program, name);
}

const encodedAs = (expression: string): Edit => [
  'currentTerm, command }',
  `currentTerm, command: ${expression} }`,
];
const CHECKSUM = encodedAs('{ text: command, sum: command.charCodeAt(4) }');
const IS_DAMAGED = '({ command }) => command.sum !== command.text.charCodeAt(4)';
const MIX_UP: Edit = [
  'log.push({ term, command })',
  'log.push({ term, command: entries.at(-1).command })',
];

describe.concurrent('commands', () => {
  it.for<readonly [string, Edit]>([
    ['text after a no-op', NO_OP],
    ['bytes', encodedAs('[...Buffer.from(command)]')],
    [
      'JSON in base64 in an object',
      encodedAs('{ kind: 1, data: btoa(JSON.stringify({ command })) }'),
    ],
  ])('are compared if they are %s', async ([, edit], test) => {
    const decide = await casesOn(test, [edit]);
    expect(await decide('keeps-commands')).toEqual({ verdict: 'passed' });
    expect(await decide('repairs-follower')).toEqual({ verdict: 'passed' });
    const decideWithMixUp = await casesOn(test, [edit, MIX_UP]);
    expect(await decideWithMixUp('repairs-follower')).toMatchObject({
      observed: expect.stringContaining('with the command "SET c = 1" from entry 3, although'),
    });
  });

  it.for<readonly [string, readonly Edit[]]>([
    ['parsed', [encodedAs("command.split(' ')")]],
    [
      'refused with an error for a wrong checksum',
      [CHECKSUM, ['|| !body', `|| !body || body.entries?.some(${IS_DAMAGED})`]],
    ],
    [
      'rejected for a wrong checksum',
      [CHECKSUM, ['!== prevLogTerm', `!== prevLogTerm || entries.some(${IS_DAMAGED})`]],
    ],
  ])('are left out, with a reason, if they are %s', async ([, edits], test) => {
    const decide = await casesOn(test, edits);
    expect(await decide('repairs-follower')).toEqual({ verdict: 'passed' });
    expect(await decide('keeps-commands')).toMatchObject({
      reason: expect.stringContaining('Commands were not compared'),
      isLeftOut: true,
    });
  });

  it('do not pass if the entries have none', async (test) => {
    const decide = await casesOn(test, [encodedAs('undefined')]);
    expect(await decide('keeps-commands')).toEqual({
      verdict: 'undecided',
      reason: expect.stringContaining('entries have no command'),
    });
  });

  it('leave their cases undecided if the server has no such route', async (test) => {
    const edits: Edit[] = [["'/submit'", "'/command'"]];
    const { program } = await agreeWith(test, edits, { routes: { submit: '/submit' } });
    const { language } = program.translator;
    for (const name of ['reply-orders', 'match-index'])
      expect(await decideVirtually(name, edits, { language })).toMatchObject({
        reason: expect.stringContaining('no new entry after a command'),
      });
  });

  it('are varied in a sample entry, which may have one of the checker’s own commands', async (test) => {
    const { program } = await agreeWith(test, [], { sampleEntry: { command: 'SET a = 1' } });
    expect(await decideCase(program, 'repairs-follower')).toEqual({ verdict: 'passed' });
  });

  it('must all be appended', async () => {
    expect(
      await decideVirtually('keeps-commands', [encodedAs('log[1]?.command ?? command')]),
    ).toMatchObject({
      observed: expect.stringContaining('none of its entries has "SET x = 2"'),
    });
  });
});
