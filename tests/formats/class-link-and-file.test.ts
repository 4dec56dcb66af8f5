import { describe, expect, it } from 'vitest';
import { RUN_FILE_VERSION } from '../../src/core/history/run-file-json.js';
import { BUILT_IN_ITEMS, type ClassDocument } from '../../src/formats/class-document.js';
import { formatClassFile, parseClassFile } from '../../src/formats/class-file.js';
import { decodeClassLink, encodeClassLink } from '../../src/formats/class-link.js';
import { decodeRunLink, packRunJson, unpackRunJson } from '../../src/formats/run-link.js';
import { parseScenario } from '../../src/formats/run-file.js';

const RUN = {
  raftarium: RUN_FILE_VERSION,
  seed: 7,
  agenda: [{ at: 300, do: 'kill', node: 'S1' }],
  from: 200,
};
const CLASS: ClassDocument = {
  name: 'Week 4: 选举?',
  items: [
    { title: 'My run', run: RUN },
    {
      title: '谁, a/b & 100% ~2c',
      logs: '1,2/1/-&names=a,b,c',
      headline: 'Who leads?',
      why: 'A) S1\nB) S2',
    },
    { scenario: 'figure-8-saved' },
    { title: 'Home work.', lesson: 'write' },
  ],
};
const UNNAMED = { ...CLASS, name: '' };

const problemsOf = (json: object) =>
  parseClassFile(JSON.stringify({ raftarium: 12, name: 'A', ...json }));

const withStops = (title: string) => ({
  title: 'Election',
  run: { raftarium: RUN_FILE_VERSION, seed: 1, title, end: { at: 300, explains: 'result' } },
});

describe('The file of a class', () => {
  it('keeps the whole class, including the start of a handwritten run', () => {
    expect(parseClassFile(formatClassFile(CLASS))).toEqual({ ok: true, value: CLASS });
  });

  it('holds a title once, so that one correction changes the list and the title page', () => {
    const file = formatClassFile({ name: 'A', items: [withStops('Election')] });
    expect(file.match(/Election/g)).toHaveLength(1);
    expect(parseClassFile(file.replace('Election', 'Wahl'))).toMatchObject({
      value: { items: [{ title: 'Wahl', run: { title: 'Wahl' } }] },
    });
  });

  it('reports two different titles in version 12, and keeps both through saving', () => {
    expect(problemsOf({ items: [withStops('Election')] })).not.toHaveProperty('doubleTitles');
    const read = problemsOf({ items: [withStops('Elektion')] });
    expect(read.doubleTitles).toEqual([{ ofItem: 'Election', ofRun: 'Elektion' }]);
    expect(read.ok && parseClassFile(formatClassFile(read.value))).toMatchObject({
      value: { items: [withStops('Elektion')] },
    });
  });

  it.each([
    [{ items: [{ scenario: 'figure-88' }] }, { path: 'items[0].scenario', nearest: 'figure-8' }],
    [{ items: [{ title: 'A', run: { seed: 'x' } }] }, { path: 'items[0].run.seed' }],
    [{ items: [{ title: 'A', logs: 'x' }] }, { path: 'items[0].logs' }],
    [{ items: [{ lesson: 'write', scenario: 'figure-8' }] }, { expected: 'class-item' }],
    [{ items: [], raftarium: 99 }, { kind: 'newer' }],
    [{ items: [], seed: 1 }, { kind: 'not-a-class' }],
  ])('names the problem in %j', (json, problem) => {
    expect(problemsOf(json)).toMatchObject({ problems: [problem] });
  });

  it('is refused if it is too large', () => {
    expect(problemsOf({ items: [], name: 'x'.repeat(5e6) })).toMatchObject({
      problems: [{ kind: 'too-large' }],
    });
  });

  it('reports a misspelled field inside a run', () => {
    expect(problemsOf({ items: [{ title: 'A', run: { seed: 1, wacth: 'B' } }] })).toMatchObject({
      ignored: [{ path: 'items[0].run.wacth' }],
    });
  });
});

const MAIL_DAMAGE: readonly ((link: string) => string)[] = [
  ...['.', ',', ').', '%3E', '%E3%80%82', '”', '%20'].map((end) => (link: string) => link + end),
  ...['%20', '\r\n', '%0A%3E%20'].map(
    (wrap) => (link: string) => link.replaceAll(/.{7}/g, `$&${wrap}`),
  ),
];

describe('The link to a class', () => {
  it.each([CLASS, UNNAMED, { name: 'All', items: BUILT_IN_ITEMS }])(
    'keeps the class "$name" and the position',
    async (document) => {
      expect(await decodeClassLink(`${await encodeClassLink(document)}&at=3`)).toEqual({
        document,
        at: 2,
        problems: [],
      });
    },
  );

  it.each([CLASS, UNNAMED])(
    'opens the class "$name" after punctuation or line wraps were added',
    async (document) => {
      const link = (await encodeClassLink(document))!;
      for (const damage of MAIL_DAMAGE)
        expect(await decodeClassLink(damage(link))).toEqual({ document, at: 0, problems: [] });
    },
  );

  it('reports a cut at any place among the items, and keeps exactly the whole ones', async () => {
    const link = (await encodeClassLink(CLASS))!;
    const endOfRun = link.indexOf(',logs');
    for (let length = 1; length < link.indexOf('&'); length++) {
      const text = link.slice(0, length);
      const whole = length === endOfRun ? 1 : text.split(',').length - 2;
      const { document, problems } = await decodeClassLink(text);
      expect([document.items, problems]).toEqual([
        CLASS.items.slice(0, whole),
        [{ kind: 'cut-class', items: whole }],
      ]);
    }
  });

  it.each(['run/Mine/izbUMT', 'run/Mi', 'ru', 'scenario/fig'])(
    'reports that an older link is cut at %s',
    async (end) => {
      expect((await decodeClassLink(`lesson/write,${end}`)).problems).toEqual([
        { kind: 'cut-class', items: 1 },
      ]);
    },
  );

  it.each(['lesson/nope', '100%'])(
    'reports %s as unknown, and keeps the other items',
    async (path) => {
      expect(await decodeClassLink(`lesson/write,${path}`)).toMatchObject({
        document: { items: [{ lesson: 'write' }] },
        problems: [{ kind: 'unknown', path: `"${path}"` }],
      });
    },
  );

  it('keeps the spaces and punctuation of a handwritten title', async () => {
    expect((await decodeClassLink('lesson/write/Who%20leads?')).document.items[0]?.title).toBe(
      'Who leads?',
    );
  });
});

it('The link to a run opens after punctuation or line wraps were added', async () => {
  const link = (await packRunJson(RUN, 8000))!;
  for (const damage of MAIL_DAMAGE)
    expect(await decodeRunLink(damage(link))).toEqual(parseScenario(RUN));
});

it('writes a stored class with an older run in the current version, as a file and as a link', async () => {
  const timer = { at: 0, do: 'beat', node: 'S1' };
  const stored = {
    name: '',
    items: [{ title: 'A', run: { raftarium: 5, seed: 1, agenda: [timer] } }],
  };
  const run = { raftarium: RUN_FILE_VERSION, agenda: [{ ...timer, keepsClock: true }] };
  expect(JSON.parse(formatClassFile(stored))).toMatchObject({
    raftarium: RUN_FILE_VERSION,
    items: [{ run }],
  });
  const packed = (await encodeClassLink(stored))!.replace('run/A/', '');
  expect(await unpackRunJson(packed, 8000)).toMatchObject({ json: run });
});

function runIn(raftarium: number): unknown {
  const run = { seed: 1, end: { at: 300, explains: 'result' } };
  const read = problemsOf({ raftarium, items: [{ title: 'A', run }] });
  return read.ok && (read.value.items[0] as { run: unknown }).run;
}

describe('A run in a class file', () => {
  it('takes its item’s title from version 13 on', () => {
    expect(runIn(12)).not.toHaveProperty('title');
    expect(runIn(13)).toHaveProperty('title', 'A');
  });

  it('is as old as the file if it states no version', () => {
    expect(runIn(16)).toHaveProperty('cluster.ignoresSendOrder', true);
    expect(runIn(17)).not.toHaveProperty('cluster');
  });
});

it('keeps the edition that a lesson corrects in its link', async () => {
  const lesson = {
    raftarium: RUN_FILE_VERSION,
    seed: 1,
    corrects: 'abc',
    steps: [{ say: 'Look.' }],
  };
  expect(await decodeRunLink((await packRunJson(lesson, 8000))!)).toMatchObject({
    value: { runDescription: { lesson: { corrects: 'abc' } } },
  });
});

const linkOf = (length: number) => Array.from({ length }, () => 'lesson/leader').join();

it('reads a link of 1,000 items, and refuses one more as it does in a file', async () => {
  const full = await decodeClassLink(linkOf(1000));
  expect([full.document.items.length, full.problems]).toEqual([1000, []]);
  const { document, problems } = await decodeClassLink(linkOf(1001));
  expect(document.items).toEqual([]);
  const items = [...full.document.items, { lesson: 'leader' }];
  expect(problemsOf({ items })).toEqual({ ok: false, problems });
});
