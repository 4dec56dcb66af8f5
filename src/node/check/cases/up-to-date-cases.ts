import type { Case } from './case.js';
import { startWithEntries } from './log-cases.js';

/** The election restriction (§5.4.1). These cases are about votes, but they need a node that stores entries. */
export const UP_TO_DATE_CASES: readonly Case[] = [
  {
    name: 'shorter-log',
    stage: 'log',
    title: 'Refuses a candidate with a shorter log',
    rule: 'RequestVote 2; §5.4.1',
    servers: 3,
    needs: ['grants-vote', 'stores-entries'],
    async play(node, others) {
      others.elect('S2', node.freshTerm());
      others.write('S2', 1);
      others.replicate('S2', ['S3']);
      others.write('S2', 1);
      await node.store('S2');
      await node.timeOut();
      node.expect(
        !(await node.receive(others.voteRequest('S3', node.freshTerm()))).voteGranted,
        'Your node voted for S3, whose log has the same last term but is shorter.',
        'If the last terms are equal, the longer log is more up to date. S3 would overwrite a committed entry.',
      );
    },
  },
  {
    name: 'older-log',
    stage: 'log',
    title: 'Refuses a candidate with a longer but older log',
    rule: 'RequestVote 2; §5.4.1',
    servers: 5,
    needs: ['shorter-log'],
    async play(node, others) {
      others.elect('S2', node.freshTerm());
      others.write('S2', 3);
      others.elect('S3', node.freshTerm(), ['S4', 'S5']);
      others.write('S3', 1);
      await node.store('S3');
      await node.timeOut();
      node.expect(
        !(await node.receive(others.voteRequest('S2', node.freshTerm()))).voteGranted,
        'Your node voted for S2, whose log is longer but ends in an older term.',
        'The log with the later last term is more up to date. Length counts only if the last terms are equal.',
      );
    },
  },
  {
    name: 'up-to-date-log',
    stage: 'log',
    title: 'Votes for a candidate with an equal or newer log',
    rule: 'RequestVote 2; §5.4.1',
    servers: 5,
    needs: ['older-log'],
    dependsOnTiming: true,
    async play(node, others) {
      await startWithEntries(node, others, 2);
      await node.timeOut();
      node.expect(
        (await node.receive(others.voteRequest('S2', node.freshTerm()))).voteGranted,
        'Your node refused S2, whose log is the same as its own.',
        'A candidate’s log must be at least as up to date as the voter’s, so an equal log is enough.',
      );
      others.elect('S3', node.freshTerm());
      others.write('S3', 1);
      await node.timeOut();
      node.expect(
        (await node.receive(others.voteRequest('S3', node.freshTerm()))).voteGranted,
        'Your node refused S3, whose log is shorter but ends in a later term.',
        'The log with the later last term is more up to date, however short it is.',
      );
    },
  },
];
