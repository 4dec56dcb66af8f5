import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  RUN_FILE_VERSION,
  toRunFileJson,
  type RunWithSavedView,
} from '../../src/core/history/run-file-json.js';
import { RUN_FILE_DEFAULTS } from '../../src/core/history/run-validators.js';
import type { JsonSyntaxErrorKind } from '../../src/core/history/validation-problem.js';
import { Run } from '../../src/core/history/run.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { parseRunFile, MAX_RUN_FILE_BYTES, formatRunFile } from '../../src/formats/run-file.js';
import {
  decodeRunLink,
  MAX_LINK_LENGTH,
  MAX_UNPACKED_LINK_BYTES,
  encodeRunLink,
} from '../../src/formats/run-link.js';
import { COMMAND_EXAMPLES } from '../support/command-examples.js';
import {
  arbitraryDocument,
  readOutcome,
  sampleDocuments,
  arbitrarySampleDocument,
} from '../support/random-documents.js';

/** The link to a run; throws if the run is too long. */
async function linkTo(document: RunWithSavedView): Promise<string> {
  const link = await encodeRunLink(document);
  if (link === null) throw new Error('too long for a link');
  return link;
}

/** A link that unpacks to this text or these bytes. */
const linkWithContent = (unpacked: string | Uint8Array) =>
  deflateRawSync(unpacked).toString('base64url');
const inflateLink = (link: string) => inflateRawSync(Buffer.from(link, 'base64url'));

const ALLOWED_RESULTS = ['run', 'problem'];

const COMMANDS: readonly SimulationCommand[] = [
  { do: 'request', to: 'leader', command: 'SET x = 5' },
  { do: 'kill', node: 'S1' },
  { do: 'request', to: 'leader', command: 'SET y = 12' },
  { do: 'restart', node: 'S1' },
  { do: 'cut', from: 'S1', to: 'S3' },
  { do: 'request', to: 'S2', command: 'GET x' },
  { do: 'time-out', node: 'S2' },
  { do: 'heal', from: 'S1', to: 'S3' },
  { do: 'request', to: 'leader', command: 'DEL y' },
  { do: 'delay', exchange: 90, by: 50 },
  { do: 'configure', settings: { latency: [20, 60] } },
  { do: 'request', to: 'leader', command: 'SET counter = 17' },
];

/** A run with this number of different commands at different intervals. */
function runWithCommands(commands: number): RunWithSavedView {
  const run = new Run({ seed: 123_456 });
  let moment = run.at(0, 0);
  for (let i = 0; i < commands; i++) {
    for (let events = 8 + ((i * 37) % 50); events > 0; events--) moment = run.next(0, moment);
    const command = COMMANDS[i % COMMANDS.length]!;
    moment = run.addAction(0, moment, { at: moment.world.time + (i % 3), command }).tip;
  }
  const { time, events } = moment.world;
  const view = { branch: 0, events, time: time + 0.372, speed: 1 / 50, selected: 'S1' };
  return { run: run.toData(), view };
}

/** Random letters, always the same ones. */
const randomLetters = (which: number, length: number) =>
  createHash('shake256', { outputLength: length })
    .update(`${which}`)
    .digest('base64url')
    .slice(0, length);

/** A run with forty branches, whose names have this length and don't compress. */
const runWithBranchNames = (characters: number): RunWithSavedView => {
  const [branch] = new Run({ seed: 1 }).toData().branches;
  const names = Array.from({ length: 40 }, (_, i) => randomLetters(i, characters));
  const branches = names.map((name, i) => ({ ...branch!, name, parent: i === 0 ? null : 0 }));
  return { run: { origin: { seed: 1 }, branches }, view: RUN_FILE_DEFAULTS.view };
};

describe('The generated test runs', () => {
  it('include several branches and every kind of command', () => {
    const runs = sampleDocuments.map(({ run }) => run);
    expect(runs.filter(({ branches }) => branches.length > 2).length).toBeGreaterThan(5);
    const commandKinds = runs.flatMap(({ branches, origin: { agenda = [] } }) => [
      ...agenda.map(({ command }) => command.do),
      ...branches.flatMap(({ actions }) => actions.map(({ timed }) => timed.command.do)),
    ]);
    expect([...new Set(commandKinds)].toSorted()).toEqual(Object.keys(COMMAND_EXAMPLES).toSorted());
  });
});

describe('A link', { tags: 'slow' }, () => {
  it('restores the run and the view', async () => {
    await fc.assert(
      fc.property(arbitraryDocument, async (document) => {
        expect(await decodeRunLink(await linkTo(document))).toEqual({ ok: true, value: document });
      }),
    );
  });

  it('contains only letters, digits, - and _', async () => {
    await fc.assert(
      fc.property(arbitraryDocument, async (document) => {
        expect(await linkTo(document)).toMatch(/^[\w-]+$/);
      }),
      { numRuns: 20 },
    );
  });

  it('stays under 300, 500 and 2,000 characters for 10, 20 and 100 commands', async ({
    annotate,
  }) => {
    for (const [commands, maxLength] of [
      [10, 300],
      [20, 500],
      [100, 2000],
    ] as const) {
      const { length } = await linkTo(runWithCommands(commands));
      await annotate(`${commands} commands: ${length} characters`);
      expect(length, `characters for ${commands} commands`).toBeLessThan(maxLength);
    }
  });

  it('is made up to the maximum length, and is null beyond it', async () => {
    const lengths = await Promise.all(
      Array.from(
        { length: 100 },
        async (_, i) => (await encodeRunLink(runWithBranchNames(100 + i)))?.length ?? null,
      ),
    );
    const firstTooLong = lengths.indexOf(null);
    expect(firstTooLong).toBeGreaterThan(0);
    expect(lengths[firstTooLong - 1]).toBeGreaterThan(MAX_LINK_LENGTH - 100);
    expect(lengths[firstTooLong - 1]).toBeLessThanOrEqual(MAX_LINK_LENGTH);
    expect(lengths.slice(firstTooLong)).toEqual(lengths.slice(firstTooLong).fill(null));
  });

  it('is null for a very long run, which still fits in a file', async () => {
    const long = runWithCommands(2000);
    expect(await encodeRunLink(long)).toBeNull();
    expect(parseRunFile(formatRunFile(long), 0)).toEqual({ ok: true, value: long });
  });
});

/** The problem of a text; null if there is none. */
const firstProblemOf = async (text: string) => {
  const result = await decodeRunLink(text);
  return result.ok ? null : (result.problems[0] ?? null);
};

describe('A link of version 1', () => {
  it('opens the documented example, with the earlier rule for late rejections', async () => {
    const page = readFileSync('docs/reference/run-file.md', 'utf8');
    const example = /```json\n([\s\S]*?)```/.exec(page)?.[1] ?? '';
    const result = await decodeRunLink(
      'TY6xDsIwDER_JfJ8qnxuQ8LAyBe0m5UBiY2qSJQK-HuUlIHFst9ZT-dEgkcs2zzDo-5LG9ppLAXu8hAMppDxPIV3OAVK4zTW9CZIRKSCBS6boB_AYz3rG63_OXLGQf80VjU5oyKG9Xn5rOF6fy3NTmYkWhfBvQ5L-QI',
    );
    const documented = parseRunFile(example, example.length);
    expect(await decodeRunLink(/#run=([\w-]+)/.exec(page)?.[1] ?? '')).toEqual(documented);
    if (!documented.ok) throw new Error('the example is invalid');
    const { run, view } = documented.value;
    const origin = { ...run.origin, ignoresSendOrder: true };
    expect(result).toEqual({ ok: true, value: { run: { ...run, origin }, view } });
  });

  it('decodes command letters, and times that are stored as differences', async () => {
    const agenda = [
      ['r', 5, 'GET x'],
      ['r', 5, 'GET x', 2],
      ['k', 5, 1],
      ['u', 0, 1],
      ['t', 5, 1],
      ['s', 5, [null, [200, 400]]],
      ['c', 5, 1, 2],
      ['h', 5, 1, 2],
      ['d', 5, 7],
      ['l', 5, 7, 50],
      ['b', -20, 7],
    ];
    const result = await decodeRunLink(linkWithContent(JSON.stringify([1, 1, null, agenda])));
    expect(result.ok && result.value.run.origin.agenda).toEqual([
      { at: 5, command: { do: 'request', to: 'leader', command: 'GET x' } },
      { at: 10, command: { do: 'request', to: 'S2', command: 'GET x' } },
      { at: 15, command: { do: 'kill', node: 'S1' } },
      { at: 15, command: { do: 'restart', node: 'S1' } },
      { at: 20, command: { do: 'time-out', node: 'S1', keepsClock: true } },
      { at: 25, command: { do: 'configure', settings: { electionTimeout: [200, 400] } } },
      { at: 30, command: { do: 'cut', from: 'S1', to: 'S2' } },
      { at: 35, command: { do: 'heal', from: 'S1', to: 'S2' } },
      { at: 40, command: { do: 'drop', exchange: 7 } },
      { at: 45, command: { do: 'delay', exchange: 7, by: 50 } },
      { at: 25, command: { do: 'duplicate', exchange: 7 } },
    ]);
  });
});

describe('An invalid link', () => {
  it('is rejected without decoding when it is too long', async () => {
    const problem = { kind: 'too-large', most: MAX_LINK_LENGTH };
    expect(await firstProblemOf('A'.repeat(MAX_LINK_LENGTH + 1))).toEqual(problem);
    expect(await firstProblemOf('A'.repeat(MAX_LINK_LENGTH))).toEqual({ kind: 'damaged' });
  });

  it('is rejected when it unpacks to more than a megabyte', async () => {
    const bomb = linkWithContent(new Uint8Array(5 * MAX_UNPACKED_LINK_BYTES));
    expect(bomb.length).toBeLessThan(MAX_LINK_LENGTH);
    expect(await firstProblemOf(bomb)).toEqual({
      kind: 'too-large',
      most: MAX_UNPACKED_LINK_BYTES,
    });
    const spaces = linkWithContent(`[1,1]${' '.repeat(MAX_UNPACKED_LINK_BYTES - 5)}`);
    expect(await firstProblemOf(spaces)).toBeNull();
  });

  it.each([
    ['is empty', ''],
    ['is not base64url', 'not a link!'],
    ['is base64 of the other alphabet', 'q1b+/A=='],
    ['has a length that base64 never has', 'AAAAA'],
    ['is not deflated', Buffer.from('{"raftarium":1,"seed":1}').toString('base64url')],
    ['is not UTF-8', linkWithContent(Uint8Array.of(0x22, 0xff, 0x22))],
    ['is not JSON', linkWithContent('[1,1')],
  ])('is reported as damaged when it %s', async (_, text) => {
    expect(await firstProblemOf(text)).toEqual({ kind: 'damaged' });
  });

  it('is reported as damaged when it is cut off at any position', async () => {
    const link = await linkTo(runWithCommands(5));
    for (let length = 0; length < link.length - 1; length++) {
      expect(await firstProblemOf(link.slice(0, length))).toEqual({ kind: 'damaged' });
    }
  });

  it.each([
    ['{ "raftarium": "2", "seed": 1 }', { kind: 'quoted-version' }],
    ['```json\n{ "raftarium": 2, "seed": 1 }\n```', { kind: 'no-json', line: 1, mistake: 'fence' }],
    ['{ "raftarium": 2, "seed": 1 }\n```', { kind: 'no-json', line: 2, mistake: 'fence' }],
  ])('gets an error that says what to remove when it contains the file %j', (text, problem) => {
    expect(parseRunFile(text, 0)).toMatchObject({ ok: false, problems: [problem] });
  });

  it.each([{ seed: 1 }, { raftarium: 0, seed: 1 }, { raftarium: 'one', seed: 1 }, { steps: [] }])(
    'is reported as lacking a version when it is the file %j',
    (value) => {
      expect(parseRunFile(JSON.stringify(value), 0)).toEqual({
        ok: false,
        problems: [{ kind: 'no-version', current: RUN_FILE_VERSION }],
      });
    },
  );

  it.each(['1', '"raftarium"', 'null', '{}', '[]', '[null,1]', '["1",1]', '[0,1]'])(
    'is reported as not a run when it contains %s',
    async (json) => {
      expect(await firstProblemOf(linkWithContent(json))).toEqual({ kind: 'not-a-run' });
    },
  );

  it('is reported as newer when it has a later version', async () => {
    expect(await firstProblemOf(linkWithContent('[99,"other"]'))).toEqual({
      kind: 'newer',
      version: 99,
    });
  });

  it('is reported with the path of the wrong field, like a file', async () => {
    const branches = [[9, [['k', 4, 10, 7]]]];
    expect(
      await firstProblemOf(linkWithContent(JSON.stringify([1, 1, null, null, branches]))),
    ).toEqual({
      kind: 'wrong',
      path: 'branches[0].actions[0].node',
      expected: 'node',
    });
    const unknown = [[9, [['?', 4, 10, 7]]]];
    expect(
      await firstProblemOf(linkWithContent(JSON.stringify([1, 1, null, null, unknown]))),
    ).toEqual({
      kind: 'wrong',
      path: 'branches[0].actions[0]',
      expected: 'object',
    });
  });
});

describe('A damaged link', { tags: 'slow' }, () => {
  it('yields a run or a problem when any bit is flipped', async () => {
    await fc.assert(
      fc.property(arbitrarySampleDocument, fc.nat(), fc.nat(7), async (document, where, bit) => {
        const bytes = Buffer.from(await linkTo(document), 'base64url');
        bytes[where % bytes.length]! ^= 1 << bit;
        expect(ALLOWED_RESULTS).toContain(
          readOutcome(await decodeRunLink(bytes.toString('base64url'))),
        );
      }),
      { numRuns: 100 },
    );
  });

  it('yields a run or a problem when a character of its JSON is changed', async () => {
    const changed = fc.tuple(
      arbitraryDocument,
      fc.nat(),
      fc.constantFrom('[', ']', ',', '-', '0', '9', '"', 'k', 'z'),
    );
    await fc.assert(
      fc.property(changed, async ([document, where, by]) => {
        const packed = inflateLink(await linkTo(document)).toString();
        const at = where % packed.length;
        expect(ALLOWED_RESULTS).toContain(
          readOutcome(
            await decodeRunLink(linkWithContent(packed.slice(0, at) + by + packed.slice(at + 1))),
          ),
        );
      }),
      { numRuns: 100 },
    );
  });

  it('yields a run or a problem for any packed JSON', async () => {
    await fc.assert(
      fc.property(fc.array(fc.jsonValue(), { maxLength: 6 }), async (rest) => {
        expect(ALLOWED_RESULTS).toContain(
          readOutcome(await decodeRunLink(linkWithContent(JSON.stringify([1, 1, ...rest])))),
        );
      }),
    );
  });

  it('yields a run or a problem for any text', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.string({ unit: 'binary' }), fc.base64String(), fc.stringMatching(/^[\w-]*$/)),
        async (text) => {
          expect(ALLOWED_RESULTS).toContain(readOutcome(await decodeRunLink(text)));
        },
      ),
      { numRuns: 100 },
    );
  });
});

describe('A file', () => {
  it('restores the run and the view', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(arbitraryDocument, (document) => {
        const text = formatRunFile(document);
        expect(parseRunFile(text, Buffer.byteLength(text))).toEqual({ ok: true, value: document });
      }),
    );
  });

  it('is indented JSON that ends with a newline', () => {
    const document = runWithCommands(2);
    const text = formatRunFile(document);
    expect(JSON.parse(text)).toEqual(toRunFileJson(document.run, document.view));
    expect(text).toMatch(/^\{\n {2}"raftarium": \d+,\n {2}"seed": 123456,\n[\s\S]*\}\n$/);
  });

  it('is rejected without parsing when it is too large', () => {
    const text = '{"raftarium":1,"seed":1}';
    const problem = { kind: 'too-large', most: MAX_RUN_FILE_BYTES };
    expect(parseRunFile(text, MAX_RUN_FILE_BYTES).ok).toBe(true);
    expect(parseRunFile(text, MAX_RUN_FILE_BYTES + 1)).toEqual({ ok: false, problems: [problem] });
    expect(parseRunFile(text.padEnd(MAX_RUN_FILE_BYTES + 1), 0)).toEqual({
      ok: false,
      problems: [problem],
    });
  });

  it.each<[string, number, number, JsonSyntaxErrorKind?]>([
    ['PNG\u0000', 1, 1],
    ['', 1, 1, 'unfinished'],
    ['{\n  "seed": 1,\n}', 2, 12, 'extra-comma'],
    ['{\n  "seed": 1,, "view": 1}', 2, 12, 'extra-comma'],
    ['{\n  "seed": 1\n  "view": {}\n}', 3, 3, 'missing-comma'],
    ['{ “seed”: 1 }', 1, 3, 'quotes'],
    ["{ 'seed': 1 }", 1, 3, 'quotes'],
    ['{ "title": "Who leads?” }', 1, 23, 'quotes'],
    ['{ "title": "Who leads?”, "seed": 1 }', 1, 23, 'quotes'],
    ['{ "seed"： 1 }', 1, 9, 'full-width'],
    ['{ "seed": 1，\n"view": {} }', 1, 12, 'full-width'],
    ['{ "title": "谁？"， "seed": 1 }', 1, 16, 'full-width'],
    ['{\u00a0"seed": 1 }', 1, 2, 'space'],
    ['{ "title": "“Next”, she said" "seed": 1 }', 1, 31, 'missing-comma'],
    ['{ "a": [1, 2', 1, 13, 'unfinished'],
    ['{ "a": [1, 2 }', 1, 14],
    ['{ "a" 1 }', 1, 7],
    ['{ a: 1 }', 1, 3],
    ['{ "a": 01 }', 1, 9],
    ['{ "a": 1. }', 1, 8],
    ['{ "a": nul }', 1, 8],
    ['[1, 2,]', 1, 6, 'extra-comma'],
    ['{ "a": "one\ntwo" }', 1, 8],
    ['{}\n{}', 2, 1],
    ['[1] // one', 1, 5, 'comment'],
  ])('reports the line and column of the JSON error in %j', (text, line, column, mistake) => {
    expect(parseRunFile(text, text.length)).toEqual({
      ok: false,
      problems: [{ kind: 'no-json', line, column, ...(mistake && { mistake }) }],
    });
  });

  it('is reported as invalid JSON when it is cut off at any position', () => {
    const text = formatRunFile(runWithCommands(3));
    for (let length = 0; length < text.length - 2; length++) {
      const cut = text.slice(0, length);
      const read = parseRunFile(cut, length);
      expect(read).toMatchObject({ ok: false, problems: [{ kind: 'no-json' }] });
    }
  });

  it('yields a run or a problem when any character is changed', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(
        arbitrarySampleDocument,
        fc.nat(),
        fc.string({ maxLength: 2 }),
        (document, where, by) => {
          const text = formatRunFile(document);
          const at = where % text.length;
          const other = text.slice(0, at) + by + text.slice(at + 1);
          expect(ALLOWED_RESULTS).toContain(readOutcome(parseRunFile(other, other.length)));
        },
      ),
      { numRuns: 100 },
    );
  });
});
