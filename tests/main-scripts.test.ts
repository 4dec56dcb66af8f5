import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';

const SCRIPTS = ['entry.js', 'react.js'];
const HEAD_SCRIPT = /<script>(.*?)<\/script>/s.exec(readFileSync('index.html', 'utf8'))?.[1] ?? '';

/** Runs the script in the head of `index.html`, and returns the files that it requests. */
function listEarlyRequests({
  address = '/',
  hidden = false,
  responseMs = 60,
  globals = {},
}): readonly string[] {
  const requested: string[] = [];
  const baseURI = 'https://raftarium.example/';
  const window = {};
  runInNewContext(HEAD_SCRIPT, {
    URL,
    URLSearchParams,
    window,
    parent: window,
    location: new URL(address, baseURI),
    performance: { getEntriesByType: () => [{ requestStart: 500 }], now: () => 500 + responseMs },
    matchMedia: () => ({ matches: false }),
    document: {
      baseURI,
      hidden,
      documentElement: { dataset: {}, style: { setProperty: () => {} } },
      getElementById: () => ({ content: JSON.stringify(SCRIPTS) }),
      createElement: () => ({}),
      head: { appendChild: ({ href }: { href: string }) => requested.push(href) },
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
  ['a slow network', { responseMs: 61 }],
  ['a frame', { globals: { parent: {} } }],
  ['a saved tab', { globals: { sessionStorage: { 'raftarium.run': '' } } }],
  ['a later visit', { globals: { localStorage: { getItem: () => '{"newcomer":false}' } } }],
])('%s requests the main scripts at once', (_, visit) => {
  expect(listEarlyRequests(visit)).toEqual(SCRIPTS);
});
