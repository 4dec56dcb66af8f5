import { isJoint } from '../../core/raft/configuration.js';
import type { ChangeRefusal } from '../../core/raft/capability-facts.js';
import { figure2 } from '../../core/raft/rules.js';
import { editable, enough, line, mark, ofAll, silent, type Procedure } from './pseudocode.js';

const VOTERS = ['joint-consensus', 'single-server'] as const;
const ANY = ['learners', ...VOTERS] as const;

const refusal = (text: string, ...reasons: readonly ChangeRefusal[]) =>
  line(1, text, 'members', 'configuration-refused', (f) =>
    reasons.includes(f.reason) ? '' : null,
  );

/** §6 and D§4. */
export const MEMBERS: readonly Procedure[] = [
  {
    id: 'members',
    head: 'to change the members:',
    lines: [
      ...ofAll(ANY, [
        refusal('if not leader, or handing over: refuse', 'not-leader', 'transferring'),
        refusal(
          'if it is not a valid change: refuse',
          'no-voters',
          'named-twice',
          'unchanged',
          'no-learners',
          'fixed-voters',
        ),
        editable(['change-open'], refusal('if another change is under way: refuse', 'under-way')),
      ]),
      ...ofAll('single-server', [
        editable(['small-change'], refusal('if more than one voter changes: refuse', 'too-many')),
        editable(
          ['ready-to-change'],
          refusal('if no entry of this term is committed: refuse', 'no-commit-in-term'),
        ),
      ]),
      ...ofAll('joint-consensus', [
        editable(
          ['needs-joint'],
          line(
            1,
            'append old + new voters; wait until that is committed',
            'members',
            'configured',
            (f) => (f.how === 'appended' && isJoint(f.configuration) ? '' : null),
          ),
        ),
        editable(
          ['both-majorities'],
          line(
            2,
            'votes and commits need a majority of each set',
            ['candidates-2', 'leaders-4'],
            ['became-leader', 'committed'],
            (f) => {
              if (f.old === undefined) return null;
              const count = f.kind === 'committed' ? f.copies : f.votes;
              return mark(
                f.despite !== 'too-few',
                enough(count, figure2.majority(f.clusterSize), f),
              );
            },
          ),
        ),
      ]),
      ...ofAll(ANY, [
        line(1, 'append the new configuration', 'members', 'configured', (f) =>
          f.how === 'appended' && !isJoint(f.configuration) ? '' : null,
        ),
      ]),
      ...ofAll(VOTERS, [
        editable(
          ['outsider-counts'],
          silent(2, 'a leader that is not a voter does not count itself'),
        ),
        line(2, 'and steps down once that is committed', 'members', 'stepped-down'),
      ]),
      ...ofAll(ANY, [
        silent(1, 'on every server:'),
        line(
          2,
          'use the latest configuration in the log, committed or not',
          'members',
          ['configured', 'entry-stored'],
          (f) => ('how' in f && (f.how === 'applied' || f.how === 'reported') ? null : ''),
        ),
        editable(
          ['considers-vote'],
          line(2, 'consider every RequestVote, voter or not', 'learners', 'vote-refused', () =>
            mark(false, ''),
          ),
        ),
      ]),
    ],
  },
  {
    id: 'learners',
    head: 'before a new server becomes a voter:',
    lines: ofAll('learners', [
      line(1, 'replicate to it as a learner, in rounds', 'learners', 'catch-up-started', (f) =>
        f.learners.join(', '),
      ),
      editable(['counts-learners'], silent(2, 'a learner counts in no majority')),
      editable(['learner-election'], silent(2, 'a learner starts no election')),
      line(1, 'if a round takes less than an election timeout: go on', 'learners', 'caught-up'),
      line(1, 'after ten rounds, or a long silence: give up', 'learners', 'catch-up-failed'),
    ]),
  },
];
