import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';

const SITE = 'https://raftarium.example';

it.each([
  ['/raft/assets/x', '/raft/assets/'],
  ['/raft/scenario/nope/', '/raft/#scenario=nope'],
  ['//assets/x', '/assets/'],
  ['//scenario/nope/', '/#scenario=nope'],
  ['///lesson//nope', '/#lesson=nope'],
])('The 404 page redirects %s to %s on the same site', (pathname, expected) => {
  const [, script = ''] = /<script>([^]*)<\/script>/.exec(readFileSync('public/404.html', 'utf8'))!;
  const targets: string[] = [];
  const replace = (url: string): number => targets.push(new URL(url, SITE + pathname).href);
  runInNewContext(script, { location: { pathname, replace } });
  expect(targets).toEqual([SITE + expected]);
});

it.each(['src/app/inline-scripts/failed-start.ts', 'src/app/ui/lazy-component.tsx'])(
  '%s does not fetch a bare path, which could start with two slashes and name another host',
  (file) => {
    expect(readFileSync(file, 'utf8')).not.toMatch(/fetch\(\s*(?:window\.)?location\.pathname/);
  },
);
