// @module-tag slow
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { execPath } from 'node:process';
import { describe, expect, it, onTestFinished } from 'vitest';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';
import { buildCli } from '../../support/real-processes.js';

const OWN_NODE = ['--', execPath, 'examples/node.mjs'];

/** Watches the example node. Returns a function that requests its state as a page from some origin. */
async function watchExample(page: string) {
  const child = spawn(execPath, [await buildCli(), 'cluster', '--page', page, ...OWN_NODE]);
  const closed = once(child, 'close');
  onTestFinished(async () => {
    child.kill();
    await closed;
  });
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => (output += String(chunk)));
  const url = await pollUntil('the link', () => /#attach=([^,]+),/.exec(output)?.[1] ?? null);
  return (origin: string) => fetch(`${url}/state`, { headers: { origin } });
}

describe('--page', () => {
  it.each([
    ['cluster', 'about:blank', []],
    ['cluster', 'file:///raftarium.html', []],
    ['cluster', 'localhost:page', OWN_NODE],
    ['cluster', 'file:///raftarium.html', OWN_NODE],
    ['etcd', 'file:///raftarium.html', []],
    ['etcd', 'htp://localhost:5173', []],
  ])('makes %s exit with one sentence for %s', async (name, page, command) => {
    const args = [await buildCli(), name, '--page', page, ...command];
    const { status, stderr } = spawnSync(execPath, args, { encoding: 'utf8', timeout: 60_000 });
    expect([status, stderr]).toEqual([1, `${httpNodeTexts.badPage(page)}\n`]);
  });

  it('allows only the page’s origin when the address lacks http://', async () => {
    const requestFrom = await watchExample('localhost:5173');
    expect((await requestFrom('http://localhost:5173')).status).toBe(200);
    expect((await requestFrom('null')).status).toBe(403);
    expect(await (await requestFrom('http://page.test')).text()).toContain(
      '--page http://page.test',
    );
  });
});
