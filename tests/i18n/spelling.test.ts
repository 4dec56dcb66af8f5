import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { formatPhrase, phrase } from '../../src/i18n/phrases.js';

const FOLDERS = ['src/i18n/en', 'src/i18n/zh', 'src/teaching/scenarios/lessons'];

const files = FOLDERS.flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(?:ts|json)$/.test(file))
    .map((file) => join(folder, file)),
);

/** The lines of all text in both languages, without comments. */
const lines = [...files, 'README.md', 'docs/manual.md', 'docs/lessons.md'].flatMap((file) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .map((text, i) => ({ text, place: `${file}:${i + 1}` }))
    .filter(({ text }) => !/^\s*(?:\/\/|\/?\*\s|\/\*\*)/.test(text)),
);

/** Each rule has the spelling to use, an example that breaks it, and the pattern that finds such cases. */
const RULES: readonly (readonly [string, string, RegExp])[] = [
  ['x = 2', 'S1 stores x=2', /(?<![?&#])\b[a-z]\+?=\d/],
  ['3,611 ms', 'after 3611 ms', /\d{4} (?:ms\b|毫秒)/],
  ['150 ms', 'after 150ms', /\d(?:ms\b|毫秒)/],
  ['server', 'all 3 nodes have it', /\b(?:\d+|[Aa]|[Tt]he|[Ee]ach|[Ee]very|other) nodes?[ .,’]/],
  ['服务器', '3 个节点', /节点/],
  [
    'commits entry 3',
    'S1 commits index 3',
    /commit(?:s|ted) (?:up to )?index [\d{$]|提交索引 [\d{$]/,
  ],
  ['client’s request', 'the client’s command', /[Cc]lient’s command|客户端的?命令/],
  ['Partition and Heal', 'Heal all', /network is split|Heal (?:all|the network)/],
  ['Space-time', 'Space and time', /Space and time/],
  ['Time out', 'Time out now', /Time out now|\bExpire\b/],
  ['fast log repair', 'Fast log backup', /log backup/i],
  ['thesis', 'dissertation §9.6', /dissertation,? §|D§\d/],
  ['Bug 实验室', '错误实验室', /错误实验室/],
];

it.each(RULES)('All text says “%s”, not “%s”', (_, example, pattern) => {
  expect(example).toMatch(pattern);
  expect(lines.filter(({ text }) => pattern.test(text)).map(({ place }) => place)).toEqual([]);
});

it.each([en, zh])(
  'A template groups the digits of a time, but of no other number, in $language',
  ({ facts }) => {
    expect(formatPhrase(facts, phrase('timer-ran-out', { ms: 3611 }))).toContain('3,611 ');
    expect(formatPhrase(facts, phrase('one-index', { last: 3611 }))).toContain('3611');
  },
);
