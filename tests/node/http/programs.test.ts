import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { describe, expect, it } from 'vitest';
import { until } from '../../../src/node/http/cluster.js';
import { clientOf, ownPlaces, buildCli } from '../../support/real-processes.js';
import { newFolder } from './nodes.js';
import { words } from '../../../src/node/http/words.js';

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** A running program with its output so far. */
async function start(args: readonly string[]) {
  const child = spawn(process.execPath, args, { env: { ...process.env, TMPDIR: newFolder() } });
  const said = { out: '', err: '' };
  child.stdout.on('data', (chunk: Buffer) => (said.out += String(chunk)));
  child.stderr.on('data', (chunk: Buffer) => (said.err += String(chunk)));
  const ended = once(child, 'close').then(([code]): Ended => ({
    code: code as number | null,
    ...said,
  }));
  return { child, said, ended };
}

const run = async (name: 'node' | 'cluster' | 'demo', ...args: readonly string[]) =>
  (await start([await buildCli(), name, ...args])).ended;

const isGone = (url: string) =>
  until(`${url} to be gone`, async () => {
    try {
      await fetch(`${url}/state`);
      return null;
    } catch {
      return true;
    }
  });

describe('raftarium node', () => {
  it('prints one sentence and exits with 1 when an option is invalid', async () => {
    const { code, out, err } = await run('node', '--id', 'S1', '--peers', 'S2');
    expect([code, out]).toEqual([1, '']);
    expect(err).toBe(`${words.badPeer('S2')}\n`);
  });

  it('prints an error and exits with 1 when --listen is not an address of this machine', async () => {
    const { code, err } = await run('node', '--id', 'S1', '--listen', '192.0.2.1:7001');
    expect([code, err]).toEqual([1, `${words.cannotListen('192.0.2.1', 7001, 'EADDRNOTAVAIL')}\n`]);
  });

  it('prints an error and exits with 1 when its port is in use', async () => {
    const [place] = await ownPlaces(1);
    const { port, host } = new URL(place?.url as string);
    const server = createServer().listen(Number(port), '127.0.0.1');
    await once(server, 'listening');
    const { code, err } = await run('node', '--id', 'S1', '--listen', host);
    server.close();
    expect([code, err]).toEqual([
      1,
      `${words.cannotListen('127.0.0.1', Number(port), 'EADDRINUSE')}\n`,
    ]);
  });

  it('prints its options for --help when run from a checkout', async () => {
    const { code, out } = await start([
      'scripts/program.mjs',
      'src/node/cli/main.ts',
      'node',
      '--help',
    ]).then(({ ended }) => ended);
    expect(code).toBe(0);
    for (const option of ['--id', '--listen', '--peers', '--cors', '--allow-faults']) {
      expect(out).toContain(option);
    }
  });

  it('serves requests as a cluster of one, and exits with 0 on Ctrl-C', async () => {
    const [place] = await ownPlaces(1);
    const { url } = place as { url: string };
    const file = await buildCli();
    const { child, said, ended } = await start([
      file,
      'node',
      '--id',
      'A',
      '--listen',
      new URL(url).host,
    ]);
    await until('the node to listen', () =>
      said.out === `${words.listens('A', [url], [])}\n` ? true : null,
    );
    await until('its answer', async () => {
      const body = JSON.stringify({ command: 'SET x = 1' });
      return (await fetch(`${url}/request`, { method: 'POST', body })).status === 200 ? true : null;
    });
    child.kill('SIGINT');
    expect(await ended).toMatchObject({ code: 0, err: '' });
  });

  it('exits with 0 on POST /fault/stop when faults are allowed', async () => {
    const [place] = await ownPlaces(1);
    const { url } = place as { url: string };
    const args = ['--id', 'A', '--listen', new URL(url).host, '--allow-faults'];
    const { said, ended } = await start([await buildCli(), 'node', ...args]);
    await until('the node to listen', () => (said.out === '' ? null : true));
    const answer = await fetch(`${url}/fault/stop`, { method: 'POST' });
    expect(answer.status).toBe(200);
    expect(await ended).toMatchObject({ code: 0, err: '' });
  });
});

describe('raftarium cluster', () => {
  it('starts three nodes, prints their URLs and the link, and stops them on Ctrl-C', async () => {
    const places = await ownPlaces(3);
    const urls = places.map(({ url }) => url);
    const port = new URL(urls[0] as string).port;
    const { child, said, ended } = await start([await buildCli(), 'cluster', '--port', port]);
    const link = `http://localhost:5173/#attach=${urls.join(',')}`;
    await until('the link', () => (said.out.includes(link) ? true : null));
    for (const { id, url } of places) expect(said.out).toContain(`${id}  ${url}\n`);
    const headers = { Origin: 'http://localhost:5173' };
    const answer = await fetch(`${urls[0]}/state`, { headers });
    expect(answer.headers.get('access-control-allow-origin')).toBe('http://localhost:5173');
    expect(await answer.json()).toMatchObject({ id: 'S1', allowsFaults: true });
    child.kill('SIGINT');
    expect(await ended).toMatchObject({ code: 0, err: '' });
    await Promise.all(urls.map(isGone));
  });

  it('kills a node when its name is typed, and restarts it when it is typed again', async () => {
    const places = await ownPlaces(3);
    const { url } = places[1] as { url: string };
    const port = new URL(places[0]?.url as string).port;
    const { child, said, ended } = await start([await buildCli(), 'cluster', '--port', port]);
    await until('the link', () => (said.out.includes('#attach=') ? true : null));
    const bootOf = async () =>
      ((await (await fetch(`${url}/state`)).json()) as { boot: string }).boot;
    const before = await bootOf();
    child.stdin.write('S2\n');
    await until('S2 to end', () => (said.out.includes(words.ended('S2')) ? true : null));
    child.stdin.write('s2\n');
    const after = await until('S2 to run', () => bootOf().catch(() => null));
    expect(after).not.toBe(before);
    child.stdin.write('S9\n');
    await until('an answer', () =>
      said.out.includes(words.whichNode(['S1', 'S2', 'S3'])) ? true : null,
    );
    child.kill('SIGTERM');
    expect((await ended).code).toBe(0);
  });

  it('restores a cluster’s data and options when given its folder', async () => {
    const [place] = await ownPlaces(1);
    const node = clientOf(place?.url as string);
    const serve = async (command: string, ...args: string[]) => {
      const { child, said, ended } = await start([await buildCli(), 'cluster', ...args]);
      const folder = await until(
        'the folder',
        () => /data is in (.*)\n/.exec(said.out)?.[1] ?? null,
      );
      await until('a leader', async () => (await node.state()).leaderId);
      const { body } = await node.post('/request', { command });
      child.kill('SIGINT');
      await ended;
      return { folder, body };
    };
    const options = ['--nodes=1', `--port=${new URL(node.url).port}`, '--election=10-10'];
    const { folder } = await serve('SET x = 1', ...options);
    expect(await serve('GET x', '--data', folder)).toMatchObject({ folder, body: { result: '1' } });
    const { err } = await run('cluster', '--data', folder, '--nodes', '3');
    expect(err).toBe(`${words.disk.otherSize('1')}\n`);
  });

  it('leaves no node running when it is killed', async () => {
    const places = await ownPlaces(3);
    const port = new URL(places[0]?.url as string).port;
    const { child, said } = await start([await buildCli(), 'cluster', '--port', port]);
    await until('the link', () => (said.out.includes('#attach=') ? true : null));
    child.kill('SIGKILL');
    const gone = await Promise.all(places.map(({ url }) => isGone(url)));
    expect(gone).toEqual([true, true, true]);
  });

  it('names the port, stops the other nodes and exits with 1 when a port is in use', async () => {
    const places = await ownPlaces(3);
    const ports = places.map(({ url }) => new URL(url).port);
    const server = createServer().listen(Number(ports[1]), '127.0.0.1');
    await once(server, 'listening');
    const { code, err } = await run('cluster', '--port', ports[0] as string);
    server.close();
    expect([code, err]).toEqual([
      1,
      `${words.cannotListen('127.0.0.1', Number(ports[1]), 'EADDRINUSE')}\n`,
    ]);
    await isGone(places[0]?.url as string);
  });

  it.each([
    [['--nodes', '10'], words.badNumber('--nodes', '10', 1, 9)],
    [['--election', 'never'], words.badRange('never')],
    [['--page', 'here'], words.badOrigin('here')],
  ])('prints one sentence and exits with 1 when given %j', async (args, sentence) => {
    const { code, err } = await run('cluster', ...args);
    expect([code, err]).toEqual([1, expect.stringContaining(sentence)]);
    expect(err.trimEnd().split('\n')).toHaveLength(1);
  });
});

describe('raftarium demo', () => {
  it('passes all five steps: election, replication, crash, new request and restart', async () => {
    const { code, out, err } = await run('demo', '--election', '1000-2000');
    expect([code, err]).toEqual([0, '']);
    expect(out.match(/✓/g)).toHaveLength(5);
  });
});
