import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { beforeAll, expect, it } from 'vitest';
import { inlineScripts } from '../scripts/build/inline-scripts.js';

const SCRIPTS = ['entry.js', 'react.js'];
let headScript = '';

beforeAll(async () => {
  const [head = ''] = readFileSync('index.html', 'utf8').split('<body>');
  headScript = /<script>(.*?)<\/script>/s.exec(await inlineScripts(head))![1]!;
});

/** Runs the script in the head of `index.html`, and returns the files that it requests. */
function listEarlyRequests({
  address = '/',
  hidden = false,
  responseMs = 50,
  globals = {},
}): readonly string[] {
  const requested: string[] = [];
  const baseURI = 'https://raftarium.example/';
  const window = {};
  const scriptList = { content: JSON.stringify(SCRIPTS), dataset: {} };
  runInNewContext(headScript, {
    URL,
    URLSearchParams,
    window,
    parent: window,
    location: new URL(address, baseURI),
    performance: {
      getEntriesByType: () => [{ requestStart: 500, responseStart: 500 + responseMs }],
    },
    navigator: { language: 'en' },
    matchMedia: () => ({ matches: false }),
    document: {
      baseURI,
      hidden,
      documentElement: { dataset: {}, style: { setProperty: () => {} } },
      getElementById: () => scriptList,
      createElement: () => ({}),
      head: { dataset: {}, appendChild: ({ href }: { href: string }) => requested.push(href) },
    },
    ...globals,
  });
  return requested;
}

it.each(['/', '/index.html?lang=zh'])('a first visit to %s delays the main scripts', (address) => {
  expect(listEarlyRequests({ address })).toEqual([]);
});

it.each([
  ['a lesson', { address: '/lesson/majority/' }],
  ['a shared run', { address: '/#run=abc' }],
  ['a background tab', { hidden: true }],
  ['a slow network', { responseMs: 51 }],
  ['a frame', { globals: { parent: {} } }],
  ['a saved tab', { globals: { sessionStorage: { 'raftarium.run': '' } } }],
  ['a later visit', { globals: { localStorage: { getItem: () => '{"newcomer":false}' } } }],
])('%s requests the main scripts at once', (_, visit) => {
  expect(listEarlyRequests(visit)).toEqual(SCRIPTS);
});
