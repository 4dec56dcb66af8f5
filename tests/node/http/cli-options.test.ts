import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseNodeArgs, parsePageUrlFlag } from '../../../src/node/http/cli-options.js';
import { UsageError } from '../../../src/node/terminal/usage-error.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';

/** Too long for a name server, so none is asked. */
const UNRESOLVABLE_HOST = `${'x'.repeat(64)}.invalid`;

describe('parsing a node’s arguments', () => {
  it('uses defaults when only --id is given', async () => {
    expect(await parseNodeArgs(['--id', 'S1'])).toEqual({
      settings: {
        id: 'S1',
        peers: new Map(),
        heartbeatInterval: 100,
        electionTimeout: [150, 300],
        capabilities: [],
        snapshotAfter: 0,
        joins: false,
      },
      listen: { host: '127.0.0.1', port: 7001 },
      origins: [],
      faults: false,
      data: resolve('raftarium-data/S1-3696ad59'),
    });
  });

  it('reads every option', async () => {
    const line =
      '--id S2 --listen [::1]:0 --peers S1=http://127.0.0.1:1,S3=http://localhost:3 --heartbeat 50 ' +
      '--election 500-500 --cors http://a.test --cors https://b.test:8443 --allow-faults ' +
      '--data here --capabilities read-index,learners,snapshots --snapshot-after 7 --join';
    expect(await parseNodeArgs(line.split(' '))).toEqual({
      settings: {
        id: 'S2',
        peers: new Map([
          ['S1', new URL('http://127.0.0.1:1')],
          ['S3', new URL('http://localhost:3')],
        ]),
        heartbeatInterval: 50,
        electionTimeout: [500, 500],
        capabilities: ['no-op', 'read-index', 'snapshots', 'learners'],
        snapshotAfter: 7,
        joins: true,
      },
      listen: { host: '::1', port: 0 },
      origins: ['http://a.test', 'https://b.test:8443'],
      faults: true,
      data: resolve('here'),
    });
  });

  it('returns null for --help, even without --id', async () => {
    expect(await parseNodeArgs(['--help'])).toBeNull();
  });

  it.each([
    [
      'an unknown capability',
      ['--id', 'S1', '--capabilities', 'prevote'],
      httpNodeTexts.badCapability('prevote'),
    ],
    [
      'snapshots without a disk',
      ['--id=S1', '--capabilities=snapshots', '--no-disk'],
      httpNodeTexts.needsDisk('--capabilities snapshots'),
    ],
    [
      'joining without a disk',
      ['--id=S1', '--join', '--no-disk'],
      httpNodeTexts.needsDisk('--join'),
    ],
    [
      '--data with --no-disk',
      ['--id=S1', '--data=here', '--no-disk'],
      httpNodeTexts.needsDisk('--data'),
    ],
    [
      '--join without a membership capability',
      ['--id=S1', '--join', '--data=here'],
      httpNodeTexts.needsMembershipCapability('--join'),
    ],
    [
      '--snapshot-after without snapshots',
      ['--id=S1', '--snapshot-after=5'],
      httpNodeTexts.needsSnapshots,
    ],
    [
      'both single-server and joint-consensus',
      ['--id=S1', '--capabilities=single-server,joint-consensus'],
      httpNodeTexts.incompatible,
    ],
    ['a missing --id', [], httpNodeTexts.noId],
    ['an invalid name', ['--id', 'S 1'], httpNodeTexts.badId('S 1')],
    ['a name that is a path', ['--id', '../S1'], httpNodeTexts.badId('../S1')],
    ['an unknown option', ['--id', 'S1', '--port', '1'], "Unknown option '--port'."],
    [
      'an address without a port',
      ['--id', 'S1', '--listen', '127.0.0.1'],
      httpNodeTexts.badAddress('127.0.0.1'),
    ],
    [
      'a port above 65535',
      ['--id', 'S1', '--listen', 'localhost:70000'],
      httpNodeTexts.badAddress('localhost:70000'),
    ],
    ['a peer without an address', ['--id', 'S1', '--peers', 'S2'], httpNodeTexts.badPeer('S2')],
    [
      'a peer whose URL is not HTTP',
      ['--id', 'S1', '--peers', 'S2=ftp://a:1'],
      httpNodeTexts.badPeer('S2=ftp://a:1'),
    ],
    [
      'itself as a peer',
      ['--id', 'S1', '--peers', 'S1=http://127.0.0.1:1'],
      httpNodeTexts.selfAsPeer('S1'),
    ],
    [
      'a duplicate peer',
      ['--id', 'S1', '--peers', 'S2=http://127.0.0.1:1,S2=http://127.0.0.1:2'],
      httpNodeTexts.duplicatePeer('S2'),
    ],
    [
      'a peer whose host cannot be resolved',
      ['--id', 'S1', '--peers', `S2=http://${UNRESOLVABLE_HOST}:7002`],
      httpNodeTexts.unknownPeer('S2', UNRESOLVABLE_HOST),
    ],
    [
      'a heartbeat that is not a number',
      ['--id', 'S1', '--heartbeat', 'often'],
      httpNodeTexts.badNumber('--heartbeat', 'often', 10, 60_000),
    ],
    [
      'an election timeout that is not a range',
      ['--id', 'S1', '--election', '300'],
      httpNodeTexts.badRange('300'),
    ],
    [
      'a reversed range',
      ['--id', 'S1', '--election', '300-150'],
      httpNodeTexts.badRange('300-150'),
    ],
    [
      'a remote peer when the node listens only on loopback',
      ['--id', 'S1', '--peers', 'S2=http://localhost:7002,S3=http://192.0.2.1:7001'],
      httpNodeTexts.unreachableFromPeer('127.0.0.1', 7001, 'S3'),
    ],
    ...['null', 'localhost:5173', 'file:///page.html'].map((origin): [string, string[], string] => [
      `the origin ${origin}`,
      ['--id', 'S1', '--cors', origin],
      httpNodeTexts.badOrigin(origin),
    ]),
    ['an invalid origin', ['--id', 'S1', '--cors', '*'], httpNodeTexts.badOrigin('*')],
  ])('throws a one-sentence usage error for %s', async (_, args, message) => {
    const thrown = await parseNodeArgs(args).catch((error: unknown) => error);
    expect(thrown).toBeInstanceOf(UsageError);
    expect((thrown as UsageError).message).toContain(message);
    expect((thrown as UsageError).message).toMatch(/^[^\n]+\.$/);
  });
});

describe('a node’s default data folder', () => {
  const PEERS = 'S2=http://127.0.0.1:7002,S3=http://127.0.0.1:7003';
  const folderOf = async (...args: readonly string[]) =>
    (await parseNodeArgs(['--id=S1', `--peers=${PEERS}`, ...args]))?.data;

  it('has the name under which released versions store the data', async () => {
    expect(await folderOf()).toBe(resolve('raftarium-data/S1-e64989bc'));
  });

  it.each([
    '--peers=S3=http://127.0.0.1:7003,S2=http://127.0.0.1:7002',
    '--peers=S2=http://localhost:7002/, S3=http://127.0.0.1:7003',
    '--listen=0.0.0.0:7001',
    '--capabilities=snapshots',
  ])('stays the same with %s', async (option) => {
    expect(await folderOf(option)).toBe(await folderOf());
  });

  it.each([
    '--id=s1',
    '--peers=',
    '--peers=S2=http://127.0.0.1:8002,S3=http://127.0.0.1:8003',
    '--peers=S2=http://127.0.0.2:7002,S3=http://127.0.0.1:7003',
    '--peers=S2=http://127.0.0.1:7002,S4=http://127.0.0.1:7003',
  ])('differs with %s, even if the file system ignores case', async (option) => {
    expect((await folderOf(option))?.toLowerCase()).not.toBe((await folderOf())?.toLowerCase());
  });

  it('is not used with --no-disk', async () => {
    expect(await folderOf('--no-disk')).toBeNull();
  });
});

describe('parsing --page', () => {
  it.each([
    ['localhost:5173', 'http://localhost:5173/'],
    ['127.0.0.1:80/raft/', 'http://127.0.0.1/raft/'],
    ['https://page.test/raft/', 'https://page.test/raft/'],
  ])('reads %s as %s', (text, href) => {
    expect(parsePageUrlFlag(text).href).toBe(href);
  });
});
