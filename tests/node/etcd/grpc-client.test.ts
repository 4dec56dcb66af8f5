import { expect, it } from 'vitest';
import { responseForEtcdRejection } from '../../../src/node/etcd/grpc-client.js';
import { encodeProtobuf } from '../../../src/node/etcd/protobuf.js';

it.each([
  [9, 'etcdserver: rpc not supported for learner', 'not-leader'],
  [14, 'etcdserver: no leader', 'no-leader'],
  [3, 'etcdserver: user name is empty', 'etcdserver: user name is empty'],
  [2, 'raft proposal dropped', 'raft proposal dropped'],
])('etcd’s error %i “%s” is passed on as a refusal', (code, message, error) => {
  expect(responseForEtcdRejection({ code, message })?.body).toEqual({ error });
});

it.each([
  [14, 'etcdserver: request timed out, possibly due to previous leader failure'],
  [14, 'etcdserver: server stopped'],
  // The put that exceeds the quota can still be applied.
  [8, 'etcdserver: mvcc: database space exceeded'],
])('etcd’s error %i “%s” leaves the outcome unknown', (code, message) => {
  expect(responseForEtcdRejection({ code, message })).toBeNull();
});

it('encodes the examples of the protobuf guide, and a member ID of 64 bits', () => {
  expect(encodeProtobuf({ 1: 150n, 2: 'testing' }).toString('hex')).toBe(
    '089601120774657374696e67',
  );
  expect(encodeProtobuf({ 1: 2n ** 64n - 1n }).toString('hex')).toBe('08ffffffffffffffffff01');
});
