import { describe, expect, it } from 'vitest';
import type { LiveNodeInfo } from '../../../../src/external/live/parse-node-responses.js';
import {
  hasRemoteAddress,
  resolveClusterNodes,
  parseNodeAddresses,
} from '../../../../src/app/store/live-cluster/node-addresses.js';

describe('Parsing node addresses', () => {
  it.each([
    ['as the cluster command prints them', 'http://127.0.0.1:7001,http://127.0.0.1:7002'],
    ['without their scheme', '127.0.0.1:7001, 127.0.0.1:7002'],
    ['with spaces and trailing slashes', ' http://127.0.0.1:7001/  http://127.0.0.1:7002/ '],
    ['with duplicates', '127.0.0.1:7001 127.0.0.1:7002 http://127.0.0.1:7001'],
  ])('accepts addresses %s', (_, text) => {
    expect(parseNodeAddresses(text)).toEqual({
      origins: ['http://127.0.0.1:7001', 'http://127.0.0.1:7002'],
    });
  });

  it('accepts host names and IPv6 addresses', () => {
    expect(parseNodeAddresses('localhost:7001 [::1]:7002 https://node.example')).toEqual({
      origins: ['http://localhost:7001', 'http://[::1]:7002', 'https://node.example'],
    });
  });

  it.each([
    ['127.0.0.1:7001 localhost:7002 [::1]:7003 http://127.1:7004', false],
    ['', false],
    ['nonsense', false],
    ['127.0.0.1:7001 10.0.0.7:7002', true],
    ['https://node.example', true],
    ['127.0.0.1.node.example:7001', true],
    ['localhost.example:7001', true],
  ])('detects whether “%s” contains a remote address', (text, isRemote) => {
    expect(hasRemoteAddress(text)).toBe(isRemote);
  });

  it.each([
    ['', { kind: 'no-address' }],
    [' , ', { kind: 'no-address' }],
    ['7001', { kind: 'bad-address', text: '7001' }],
    ['127.0.0.1', { kind: 'bad-address', text: '127.0.0.1' }],
    ['127.0.0.1:70011', { kind: 'bad-address', text: '127.0.0.1:70011' }],
    ['127.0.0.1:7001/state', { kind: 'bad-address', text: '127.0.0.1:7001/state' }],
    ['http://a:b@127.0.0.1:7001', { kind: 'bad-address', text: 'http://a:b@127.0.0.1:7001' }],
    ['javascript:alert(1)', { kind: 'bad-address', text: 'javascript:alert(1)' }],
    ['ftp://127.0.0.1:21', { kind: 'bad-address', text: 'ftp://127.0.0.1:21' }],
  ])('rejects “%s”, which is not a list of addresses', (text, problem) => {
    expect(parseNodeAddresses(text)).toEqual(problem);
  });

  it('rejects more addresses than the page can show', () => {
    const text = Array.from({ length: 10 }, (_, i) => `127.0.0.1:700${i}`).join(' ');
    expect(parseNodeAddresses(text)).toEqual({ kind: 'too-many', most: 9 });
  });
});

const origin = (i: number) => `http://127.0.0.1:700${i}`;
const ids = ['S1', 'S2', 'S3'];

function nodeInfo(id: string, peers = ids): LiveNodeInfo {
  return {
    id,
    boot: `boot of ${id}`,
    now: 0,
    peers: Object.fromEntries(
      peers.filter((peer) => peer !== id).map((peer) => [peer, origin(Number(peer.slice(1)))]),
    ),
    heartbeatInterval: 100,
    electionTimeout: [150, 300],
    allowsFaults: true,
  };
}

describe('Resolving the nodes of a cluster', () => {
  it('lists the nodes that replied, sorted by name', () => {
    const found = resolveClusterNodes(
      [origin(2), origin(1), origin(3)],
      ['S2', 'S1', 'S3'].map((id) => nodeInfo(id)),
    );
    expect(found).toMatchObject({
      nodes: ids.map((id, i) => ({ id, origin: origin(i + 1), info: { id } })),
    });
  });

  it('finds all peers from a single address', () => {
    expect(resolveClusterNodes([origin(2)], [nodeInfo('S2')])).toMatchObject({
      nodes: [
        { id: 'S1', origin: origin(1), info: null },
        { id: 'S2', origin: origin(2) },
        { id: 'S3', origin: origin(3), info: null },
      ],
    });
  });

  it('names a node that does not reply as its peers do', () => {
    expect(resolveClusterNodes([origin(1), origin(2)], [null, nodeInfo('S2')])).toMatchObject({
      nodes: [{ id: 'S1', origin: origin(1), info: null }, { id: 'S2' }, { id: 'S3' }],
    });
  });

  it.each([
    ['no node replies', [origin(1)], [null], { kind: 'nobody-answers' }],
    [
      'a server replies that is not a node',
      [origin(1), origin(5)],
      [nodeInfo('S1'), undefined],
      { kind: 'no-node', address: origin(5) },
    ],
    [
      'two nodes have the same name',
      [origin(1), 'http://localhost:7001'],
      [nodeInfo('S1'), nodeInfo('S1')],
      { kind: 'same-node', id: 'S1', addresses: [origin(1), 'http://localhost:7001'] },
    ],
    [
      'a node belongs to another cluster',
      [origin(1), origin(4)],
      [nodeInfo('S1'), nodeInfo('S4', ['S4', 'S5'])],
      { kind: 'stranger', address: origin(4) },
    ],
    [
      'an address does not reply and no node lists it as a peer',
      [origin(1), origin(8)],
      [nodeInfo('S1'), null],
      { kind: 'stranger', address: origin(8) },
    ],
  ])('fails when %s', (_, origins, replies, problem) => {
    expect(resolveClusterNodes(origins, replies)).toEqual(problem);
  });
});
