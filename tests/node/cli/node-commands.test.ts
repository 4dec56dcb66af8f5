// @module-tag slow
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { checkStoredPorts } from '../../../src/node/http/cluster-folder.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import {
  createNodeClient,
  findFreePortAmong,
  NO_TIMEOUT_ARGS,
  reserveEndpoints,
  buildCli,
} from '../../support/real-processes.js';
import { createTempFolder, InProcessCluster } from '../http/in-process-cluster.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';

interface ExitResult {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** A running program with its output so far. */
async function start(args: readonly string[], env: NodeJS.ProcessEnv = {}, cwd = '.') {
  const child = spawn(process.execPath, args, {
    cwd,
    env: { ...process.env, TMPDIR: createTempFolder(), ...env },
  });
  onTestFinished(() => void child.kill());
  const output = { out: '', err: '' };
  child.stdout.on('data', (chunk: Buffer) => (output.out += String(chunk)));
  child.stderr.on('data', (chunk: Buffer) => (output.err += String(chunk)));
  const exited = once(child, 'close').then(([code]): ExitResult => ({
    code: code as number | null,
    ...output,
  }));
  return { child, said: output, ended: exited };
}

const run = async (name: 'node' | 'cluster' | 'demo', ...args: readonly string[]) =>
  (await start([await buildCli(), name, ...args])).ended;

const waitUntilDown = (url: string) =>
  pollUntil(`${url} to be gone`, async () => {
    try {
      await fetch(`${url}/state`);
      return null;
    } catch {
      return true;
    }
  });

/** Runs the lone node A in a directory for one command, and stops it with Ctrl-C. */
async function serveOnce(cwd: string, command: string | null, ...options: readonly string[]) {
  const [endpoint] = await reserveEndpoints(1);
  const node = createNodeClient(endpoint?.url as string);
  const args = ['node', '--id=A', `--listen=${new URL(node.url).host}`, ...options];
  const { child, said, ended } = await start([resolve(await buildCli()), ...args], {}, cwd);
  await expect.poll(() => said.out).toContain(`A listens on ${node.url}`);
  if (command !== null) await pollUntil('a leader', async () => (await node.state()).leaderId);
  const reply = command === null ? null : (await node.post('/request', { command })).body;
  child.kill('SIGINT');
  expect(await ended).toMatchObject({ code: 0, err: '' });
  return { reply, out: said.out };
}

describe('raftarium node', () => {
  it('prints one sentence and exits with 1 when an option is invalid', async () => {
    const { code, out, err } = await run('node', '--id', 'S1', '--peers', 'S2');
    expect([code, out]).toEqual([1, '']);
    expect(err).toBe(`${httpNodeTexts.badPeer('S2')}\n`);
  });

  it('prints an error and exits with 1 when --listen is not an address of this machine', async () => {
    const { code, err } = await run('node', '--id', 'S1', '--listen', '192.0.2.1:7001');
    expect([code, err]).toEqual([
      1,
      `${httpNodeTexts.cannotListen('192.0.2.1', 7001, 'EADDRNOTAVAIL')}\n`,
    ]);
  });

  it('prints an error and exits with 1 when its port is in use', async () => {
    const [endpoint] = await reserveEndpoints(1);
    const { port, host } = new URL(endpoint?.url as string);
    const server = createServer().listen(Number(port), '127.0.0.1');
    await once(server, 'listening');
    const { code, err } = await run('node', '--id', 'S1', '--listen', host);
    server.close();
    expect([code, err]).toEqual([
      1,
      `${httpNodeTexts.cannotListen('127.0.0.1', Number(port), 'EADDRINUSE')}\n`,
    ]);
  });

  it('prints its options for --help when run from a checkout', async () => {
    const { code, out } = await start([
      'scripts/program.mjs',
      'src/node/cli/main.ts',
      'node',
      '--help',
    ]).then(({ ended: exited }) => exited);
    expect(code).toBe(0);
    for (const option of ['--id', '--listen', '--peers', '--cors', '--allow-faults']) {
      expect(out).toContain(option);
    }
  });

  it('keeps a write through a restart, in a folder that it names and git ignores', async () => {
    const cwd = realpathSync(createTempFolder());
    const first = await serveOnce(cwd, 'SET x = 5');
    const folder = /starts with an empty log, and keeps its state in (.*)\n/.exec(first.out)?.[1];
    expect(folder).toContain(join(cwd, 'raftarium-data', 'A-'));
    execFileSync('git', ['init', '-q'], { cwd, stdio: 'ignore' });
    expect(execFileSync('git', ['status', '--porcelain'], { cwd, encoding: 'utf8' })).toBe('');

    const second = await serveOnce(cwd, 'GET x');
    expect(second.reply).toMatchObject({ result: '5' });
    expect(second.out).toContain(
      `resumed in term 1 with a log up to index 1, and keeps its state in ${folder}\nTo start afresh,`,
    );

    const withPeer = await serveOnce(cwd, null, '--peers=B=http://127.0.0.1:1', ...NO_TIMEOUT_ARGS);
    expect(withPeer.out).toContain('starts with an empty log');

    rmSync(folder as string, { recursive: true });
    expect((await serveOnce(cwd, 'GET x')).reply).toMatchObject({ result: null });
  });

  it('writes no file and forgets a write with --no-disk', async () => {
    const cwd = createTempFolder();
    expect((await serveOnce(cwd, 'SET x = 5', '--no-disk')).out).toContain('only in memory');
    expect((await serveOnce(cwd, 'GET x', '--no-disk')).reply).toMatchObject({ result: null });
    expect(readdirSync(cwd)).toEqual([]);
  });

  it('adds no .gitignore to a folder that the user chose', async () => {
    const cwd = createTempFolder();
    await serveOnce(cwd, 'SET x = 5', '--data=.');
    expect(readdirSync(cwd)).toEqual(['raft.log']);
  });

  it('keeps running when it warns and nothing reads its output', async () => {
    const nodes = new InProcessCluster(await reserveEndpoints(1), []);
    await nodes.start('S1');
    await nodes.stop('S1');
    appendFileSync(join(nodes.folder, 'S1/raft.log'), 'torn');
    const node = nodes.client('S1');
    const args = [
      '--id=S1',
      `--listen=${new URL(node.url).host}`,
      `--data=${join(nodes.folder, 'S1')}`,
    ];
    const { child, ended } = await start([await buildCli(), 'node', ...args]);
    child.stdout.destroy();
    child.stderr.destroy();
    await pollUntil('the node to listen or exit', () => node.state().catch(() => child.exitCode));
    child.kill('SIGINT');
    expect((await ended).code).toBe(0);
    expect(existsSync(join(nodes.folder, 'S1/raft.log.removed-1'))).toBe(true);
  });

  it('exits with 0 on POST /fault/stop when faults are allowed', async () => {
    const [endpoint] = await reserveEndpoints(1);
    const { url } = endpoint as { url: string };
    const args = ['--id', 'A', '--listen', new URL(url).host, '--allow-faults', '--no-disk'];
    const { said: output, ended: exited } = await start([await buildCli(), 'node', ...args]);
    await pollUntil('the node to listen', () => (output.out === '' ? null : true));
    const response = await fetch(`${url}/fault/stop`, { method: 'POST' });
    expect(response.status).toBe(200);
    expect(await exited).toMatchObject({ code: 0, err: '' });
  });
});

describe('raftarium cluster', () => {
  it('starts three nodes, prints their URLs and the link, and stops them on Ctrl-C', async () => {
    const endpoints = await reserveEndpoints(3);
    const urls = endpoints.map(({ url }) => url);
    const port = new URL(urls[0] as string).port;
    const {
      child,
      said: output,
      ended: exited,
    } = await start([await buildCli(), 'cluster', '--port', port]);
    const link = `http://localhost:5173/#attach=${urls.join(',')}`;
    await pollUntil('the link', () => (output.out.includes(link) ? true : null));
    for (const { id, url } of endpoints) expect(output.out).toContain(`${id}  ${url}\n`);
    const headers = { Origin: 'http://localhost:5173' };
    const response = await fetch(`${urls[0]}/state`, { headers });
    expect(response.headers.get('access-control-allow-origin')).toBe('http://localhost:5173');
    expect(await response.json()).toMatchObject({ id: 'S1', allowsFaults: true });
    child.kill('SIGINT');
    expect(await exited).toMatchObject({ code: 0, err: '' });
    await Promise.all(urls.map(waitUntilDown));
  });

  it('warns about a port that browsers block, and still starts', async () => {
    const port = await findFreePortAmong([6000, 6566, 10_080]);
    const args = ['cluster', '--nodes=1', `--port=${port}`];
    const { child, said, ended } = await start([await buildCli(), ...args]);
    await expect.poll(() => said.out).toContain(`#attach=http://127.0.0.1:${port}`);
    child.kill('SIGINT');
    expect(await ended).toMatchObject({ code: 0, err: `${httpNodeTexts.blockedPort(port)}\n` });
  });

  it('kills a node when its name is typed, and restarts it when it is typed again', async () => {
    const endpoints = await reserveEndpoints(3);
    const { url } = endpoints[1] as { url: string };
    const port = new URL(endpoints[0]?.url as string).port;
    const {
      child,
      said: output,
      ended: exited,
    } = await start([await buildCli(), 'cluster', '--port', port]);
    await pollUntil('the link', () => (output.out.includes('#attach=') ? true : null));
    const bootOf = async () =>
      ((await (await fetch(`${url}/state`)).json()) as { boot: string }).boot;
    const before = await bootOf();
    child.stdin.write('S2\n');
    await pollUntil('S2 to end', () =>
      output.out.includes(httpNodeTexts.nodeStopped('S2')) ? true : null,
    );
    child.stdin.write('s2\n');
    const after = await pollUntil('S2 to run', () => bootOf().catch(() => null));
    expect(after).not.toBe(before);
    child.stdin.write('S9\n');
    await pollUntil('an answer', () =>
      output.out.includes(httpNodeTexts.whichNode(['S1', 'S2', 'S3'])) ? true : null,
    );
    child.kill('SIGTERM');
    expect((await exited).code).toBe(0);
  });

  it('restores a cluster’s data and options when given its folder', async () => {
    const [endpoint] = await reserveEndpoints(1);
    const node = createNodeClient(endpoint?.url as string);
    const serve = async (command: string, ...args: string[]) => {
      const {
        child,
        said: output,
        ended: exited,
      } = await start([await buildCli(), 'cluster', ...args]);
      const folder = await pollUntil(
        'the folder',
        () => /data is in (.*)\n/.exec(output.out)?.[1] ?? null,
      );
      await pollUntil('a leader', async () => (await node.state()).leaderId);
      const { body } = await node.post('/request', { command });
      child.kill('SIGINT');
      await exited;
      return { folder, body, hasResumed: output.out.includes('has resumed') };
    };
    const options = ['--nodes=1', `--port=${new URL(node.url).port}`, '--election=10-10'];
    const { folder, hasResumed } = await serve('SET x = 1', ...options);
    expect(hasResumed).toBe(false);
    expect(await serve('GET x', '--data', folder)).toMatchObject({
      folder,
      hasResumed: true,
      body: { result: '1' },
    });
    const { err } = await run('cluster', '--data', folder, '--nodes', '3');
    expect(err).toBe(`${httpNodeTexts.disk.otherSize('1')}\n`);
  });

  it.each([false, true])(
    'rejects a port change only once its logs contain addresses (snapshot: %s)',
    async (compacts) => {
      const capabilities = 'joint-consensus,snapshots';
      const nodes = await InProcessCluster.startWithLeader(capabilities);
      await nodes.sendCommand('S1', 'SET x = 1');
      const elsewhere = await reserveEndpoints(3);
      expect(() => checkStoredPorts(nodes.folder, elsewhere)).not.toThrow();
      await nodes.client('S1').post('/members', { voters: ['S1'] });
      await nodes.stop('S2', 'S3');
      for (const id of ['S2', 'S3']) rmSync(join(nodes.folder, id), { recursive: true });
      if (compacts) await nodes.client('S1').post('/compact', {});
      await nodes.stop('S1');
      expect(() => checkStoredPorts(nodes.folder, nodes.endpoints)).not.toThrow();
      const port = new URL(elsewhere[0]?.url ?? '').port;
      const { code, err } = await run('cluster', '--data', nodes.folder, '--port', port);
      const firstPort = Number(new URL(nodes.client('S1').url).port);
      expect([code, err]).toEqual([1, `${httpNodeTexts.disk.otherPort(firstPort)}\n`]);
    },
  );

  it('accepts a folder in which only one member has another port', async () => {
    const nodes = await InProcessCluster.startWithLeader('joint-consensus');
    await nodes.sendCommand('S1', 'SET x = 1');
    await nodes.client('S1').post('/members', { voters: ['S1', 'S2'] });
    const [, moved] = await reserveEndpoints(2);
    const endpoints = nodes.endpoints.map((one) => (one.id === moved?.id ? moved : one));
    expect(() => checkStoredPorts(nodes.folder, endpoints)).not.toThrow();
  });

  it('serves the page that it links to, and uses the user’s folder, when run from a checkout', async () => {
    const [endpoint] = await reserveEndpoints(1);
    const folder = createTempFolder();
    const args = ['--nodes=1', `--port=${new URL(endpoint?.url ?? '').port}`, '--data=mine'];
    const { child, said, ended } = await start(
      ['scripts/program.mjs', 'src/node/cli/main.ts', 'cluster', ...args],
      { INIT_CWD: folder, npm_package_name: 'raftarium' },
    );
    const page = await pollUntil('the link', () => /(\S+)#attach=/.exec(said.out)?.[1] ?? null);
    expect(await (await fetch(`${page}package.json`)).text()).toContain('raftarium');
    const state = await fetch(`${endpoint?.url}/state`, {
      headers: { Origin: new URL(page).origin },
    });
    expect(state.status).toBe(200);
    expect(existsSync(join(folder, 'mine/S1/raft.log'))).toBe(true);
    child.kill('SIGINT');
    await ended;
  });

  it('adds nothing to the command of the user’s own node when run from a checkout', async () => {
    const printArguments = 'console.log("arguments: [" + process.argv.slice(1) + "]")';
    const command = [process.execPath, '-e', printArguments, 'mine'];
    const { said, ended } = await start([
      'scripts/program.mjs',
      'src/node/cli/main.ts',
      'cluster',
      '--',
      ...command,
    ]);
    await ended;
    expect(said.out + said.err).toContain('arguments: [mine]');
  });

  it('leaves no node running when it is killed', async () => {
    const endpoints = await reserveEndpoints(3);
    const port = new URL(endpoints[0]?.url as string).port;
    const { child, said: output } = await start([await buildCli(), 'cluster', '--port', port]);
    await pollUntil('the link', () => (output.out.includes('#attach=') ? true : null));
    child.kill('SIGKILL');
    const gone = await Promise.all(endpoints.map(({ url }) => waitUntilDown(url)));
    expect(gone).toEqual([true, true, true]);
  });

  it('names the port, stops the other nodes and exits with 1 when a port is in use', async () => {
    const endpoints = await reserveEndpoints(3);
    const ports = endpoints.map(({ url }) => new URL(url).port);
    const server = createServer().listen(Number(ports[1]), '127.0.0.1');
    await once(server, 'listening');
    const { code, err } = await run('cluster', '--port', ports[0] as string);
    server.close();
    expect([code, err]).toEqual([
      1,
      `${httpNodeTexts.cannotListen('127.0.0.1', Number(ports[1]), 'EADDRINUSE')}\n`,
    ]);
    await waitUntilDown(endpoints[0]?.url as string);
  });

  it.each([
    [['--nodes', '10'], httpNodeTexts.badNumber('--nodes', '10', 1, 9)],
    [['--election', 'never'], httpNodeTexts.badRange('never')],
    [['--page', 'here'], httpNodeTexts.badPage('here')],
  ])('prints one sentence and exits with 1 when given %j', async (args, message) => {
    const { code, err } = await run('cluster', ...args);
    expect([code, err]).toEqual([1, expect.stringContaining(message)]);
    expect(err.trimEnd().split('\n')).toHaveLength(1);
  });
});

describe('raftarium demo', () => {
  it('passes all five steps: election, replication, crash, new request and restart', async () => {
    const cwd = createTempFolder();
    const demo = await start([resolve(await buildCli()), 'demo', '--election=1000-2000'], {}, cwd);
    const { code, out, err } = await demo.ended;
    expect([code, err, readdirSync(cwd)]).toEqual([0, '', []]);
    expect(out.match(/✓/g)).toHaveLength(5);
  });
});
