import { RetryableCaseError } from './case-errors.js';
import type { Case } from './case.js';
import { deliverOnlyTo } from './commit-cases.js';
import { announcesCommitIndex, repairs } from './expectations.js';
import { startWithEntries } from './log-cases.js';
import { lastIndexOf, type SentAppendEntries } from './node-link.js';

export const DISK_CASES: readonly Case[] = [
  {
    name: 'saves-term',
    stage: 'disk',
    title: 'Remembers its term after a crash',
    rule: 'Persistent state',
    servers: 3,
    needs: ['old-candidate'],
    options: ['--durable'],
    async play(node, others) {
      await node.timeOut();
      const late = others.delay(others.voteRequest('S3', node.freshTerm()));
      await node.receive(others.voteRequest('S2', node.freshTerm()));
      await node.restart();
      await node.receive(late, { mayTimeOut: true });
    },
  },
  {
    name: 'saves-vote',
    stage: 'disk',
    title: 'Remembers its vote after a crash',
    rule: 'Persistent state',
    servers: 3,
    needs: ['saves-term', 'one-vote'],
    options: ['--durable'],
    async play(node, others) {
      await node.timeOut();
      const term = node.freshTerm();
      const { voteGranted } = await node.receive(others.voteRequest('S2', term));
      if (!voteGranted)
        throw new RetryableCaseError('Your node refused the vote that this case starts with.');
      await node.restart();
      await node.receive(others.voteRequest('S3', term));
    },
  },
  {
    name: 'saves-log',
    stage: 'disk',
    title: 'Remembers its log after a crash',
    rule: 'Persistent state',
    servers: 3,
    needs: ['saves-term', 'stores-entries'],
    options: ['--durable'],
    async play(node, others) {
      await startWithEntries(node, others, 2);
      await node.restart();
      await node.timeOut();
    },
  },
  {
    name: 'saves-own-vote',
    stage: 'disk',
    title: 'Remembers its vote for itself after a crash',
    rule: 'Persistent state; Candidates 1',
    servers: 3,
    needs: ['saves-vote', 'wins-election'],
    options: ['--durable'],
    async play(node, others) {
      // Raise the term first. In an early term, a node that lost its state would vote for itself again at its first
      // timeout.
      for (let i = 0; i < 3; i++) await node.timeOut();
      // Forgetting its own vote is harmful only after the node has counted that vote, so make it win with only S2's
      // vote and its own.
      const term = await node.lead(() => 'drop', ['S2']);
      await node.restart();
      await node.receive(others.voteRequest('S3', term));
    },
  },
  {
    name: 'saves-command',
    stage: 'disk',
    title: 'Remembers a command that it committed as leader',
    rule: 'Persistent state; Leaders 2 and 4',
    servers: 3,
    needs: ['saves-log', 'commits', 'repairs-follower'],
    options: ['--submit', '--durable'],
    async play(node) {
      const term = await node.lead(deliverOnlyTo('S2'));
      const [first] = node.sent.appends(term) as [SentAppendEntries];
      const index = lastIndexOf(await node.submit(term, lastIndexOf(first)));
      // Wait for the commit, because a leader may send an entry before saving it (D§10.2.1). To commit with only S2's
      // confirmation, the leader must count its own copy, so that copy must be on disk.
      if (!(await announcesCommitIndex(node, term, index)))
        throw new RetryableCaseError(
          'Your node did not commit the command that this case starts with.',
        );
      node.sent.show(node.sent.appends(term).at(-1) as SentAppendEntries);
      await node.restart();
      node.expect(
        (await node.timeOut()).request.lastLogIndex >= index,
        'Your node committed an entry that only it and S2 had. After a restart, it no longer had that entry.',
        'A leader writes a new entry to its disk before it counts itself toward the majority.',
      );
      // S3 lacks the entry, so the node shows the command that it has read from its disk.
      await repairs(node, await node.lead(() => 'deliver'), 'S3', index);
    },
  },
];
