import { isJointConfiguration } from '../../../core/raft/configuration.js';
import type { MembershipChangeRefusal } from '../../../core/raft/capability-facts.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import {
  editableLine,
  formatMajorityCheck,
  codeLine,
  lineExecution,
  capabilityLines,
  structuralLine,
  type PseudocodeProcedure,
} from './pseudocode-line.js';

const VOTER_CHANGE_CAPABILITIES = ['joint-consensus', 'single-server'] as const;
const MEMBERSHIP_CAPABILITIES = ['learners', ...VOTER_CHANGE_CAPABILITIES] as const;

const rejectionLine = (text: string, ...reasons: readonly MembershipChangeRefusal[]) =>
  codeLine(1, text, 'members', 'configuration-refused', (f) =>
    reasons.includes(f.reason) ? '' : null,
  );

/** The pseudocode for membership changes (§6 and D§4). */
export const MEMBERSHIP_PROCEDURES: readonly PseudocodeProcedure[] = [
  {
    id: 'members',
    head: 'to change the members:',
    lines: [
      ...capabilityLines(MEMBERSHIP_CAPABILITIES, [
        rejectionLine('if not leader, or handing over: refuse', 'not-leader', 'transferring'),
        rejectionLine(
          'if it is not a valid change: refuse',
          'no-voters',
          'named-twice',
          'unchanged',
          'no-learners',
          'fixed-voters',
        ),
        editableLine(
          ['change-open'],
          rejectionLine('if another change is under way: refuse', 'under-way'),
        ),
      ]),
      ...capabilityLines('single-server', [
        editableLine(
          ['small-change'],
          rejectionLine('if more than one voter changes: refuse', 'too-many'),
        ),
        editableLine(
          ['ready-to-change'],
          rejectionLine('if no entry of this term is committed: refuse', 'no-commit-in-term'),
        ),
      ]),
      ...capabilityLines('joint-consensus', [
        editableLine(
          ['needs-joint'],
          codeLine(
            1,
            'append old + new voters; wait until that is committed',
            'members',
            'configured',
            (f) => (f.how === 'appended' && isJointConfiguration(f.configuration) ? '' : null),
          ),
        ),
        editableLine(
          ['both-majorities'],
          codeLine(
            2,
            'votes and commits need a majority of each set',
            ['candidates-2', 'leaders-4'],
            ['became-leader', 'committed'],
            (f) => {
              if (f.old === undefined) return null;
              const count = f.kind === 'committed' ? f.copies : f.votes;
              return lineExecution(
                f.despite !== 'too-few',
                formatMajorityCheck(count, FIGURE_2_RULES.majority(f.clusterSize), f),
              );
            },
          ),
        ),
      ]),
      ...capabilityLines(MEMBERSHIP_CAPABILITIES, [
        codeLine(1, 'append the new configuration', 'members', 'configured', (f) =>
          f.how === 'appended' && !isJointConfiguration(f.configuration) ? '' : null,
        ),
      ]),
      ...capabilityLines(VOTER_CHANGE_CAPABILITIES, [
        editableLine(
          ['outsider-counts'],
          structuralLine(2, 'a leader that is not a voter does not count itself'),
        ),
        codeLine(2, 'and steps down once that is committed', 'members', 'stepped-down'),
      ]),
      ...capabilityLines(MEMBERSHIP_CAPABILITIES, [
        structuralLine(1, 'on every server:'),
        codeLine(
          2,
          'use the latest configuration in the log, committed or not',
          'members',
          ['configured', 'entry-stored'],
          (f) => ('how' in f && (f.how === 'applied' || f.how === 'reported') ? null : ''),
        ),
        editableLine(
          ['considers-vote'],
          codeLine(2, 'consider every RequestVote, voter or not', 'learners', 'vote-refused', () =>
            lineExecution(false, ''),
          ),
        ),
      ]),
    ],
  },
  {
    id: 'learners',
    head: 'before a new server becomes a voter:',
    lines: capabilityLines('learners', [
      codeLine(1, 'replicate to it as a learner, in rounds', 'learners', 'catch-up-started', (f) =>
        f.learners.join(', '),
      ),
      editableLine(['counts-learners'], structuralLine(2, 'a learner counts in no majority')),
      editableLine(['learner-election'], structuralLine(2, 'a learner starts no election')),
      codeLine(1, 'if a round takes less than an election timeout: go on', 'learners', 'caught-up'),
      codeLine(
        1,
        'after ten rounds, long silence or stepping down: give up',
        'learners',
        'catch-up-failed',
      ),
    ]),
  },
];
