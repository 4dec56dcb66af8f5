import { Disturbed } from './case-errors.js';
import type { Case } from './case.js';
import { startWithEntries } from './log-cases.js';

export const DISK_CASES: readonly Case[] = [
  {
    name: 'saves-term',
    stage: 'disk',
    title: 'Remembers its term after a crash',
    rule: 'Persistent state',
    servers: 3,
    needs: ['old-candidate'],
    option: '--durable',
    async play(node, others) {
      await node.timeOut();
      const late = others.delay(others.voteRequest('S3', node.freshTerm()));
      const { term } = await node.receive(others.voteRequest('S2', node.freshTerm()));
      await node.restart();
      node.expect(
        (await node.receive(late, { mayTimeOut: true })).term >= term,
        'After a restart, your node replied with an older term than before.',
        'A server writes currentTerm to its disk before it replies.',
      );
    },
  },
  {
    name: 'saves-vote',
    stage: 'disk',
    title: 'Remembers its vote after a crash',
    rule: 'Persistent state',
    servers: 3,
    needs: ['saves-term', 'one-vote'],
    option: '--durable',
    async play(node, others) {
      await node.timeOut();
      const term = node.freshTerm();
      const { voteGranted } = await node.receive(others.voteRequest('S2', term));
      if (!voteGranted)
        throw new Disturbed('Your node refused the vote that this case starts with.');
      await node.restart();
      node.expect(
        !(await node.receive(others.voteRequest('S3', term))).voteGranted,
        'Your node voted for S2, restarted, and voted for S3 in the same term.',
        'A server writes votedFor to its disk before it replies.',
      );
    },
  },
  {
    name: 'saves-log',
    stage: 'disk',
    title: 'Remembers its log after a crash',
    rule: 'Persistent state',
    servers: 3,
    needs: ['saves-term', 'stores-entries'],
    option: '--durable',
    async play(node, others) {
      await startWithEntries(node, others, 2);
      await node.restart();
      const { lastLogIndex } = (await node.timeOut()).request;
      node.expect(
        lastLogIndex === 2,
        `Your node acknowledged 2 entries. After a restart, it had ${lastLogIndex}.`,
        'A server writes new entries to its disk before it replies.',
      );
    },
  },
];
