import { EDITABLE_LINES, type EditableLineName } from '../../../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import type { BugLabWords } from '../../../../i18n/en/bug-lab.js';

export type RuleTopic = keyof BugLabWords['topics'];

/** The rules that apply in one situation, or that one capability adds. */
export type RuleGroup = {
  readonly topic: RuleTopic;
  readonly lines: readonly EditableLineName[];
} & (
  | { readonly situation: keyof BugLabWords['situations'] }
  | { readonly capability: CapabilityName }
);

export const RULE_TOPICS: readonly RuleTopic[] = [
  'elections',
  'log',
  'commitment',
  'disk',
  'capabilities',
];

const FIGURE_2_GROUPS: readonly RuleGroup[] = [
  { topic: 'elections', situation: 'counting', lines: ['vote-reply', 'count-vote', 'majority'] },
  { topic: 'elections', situation: 'voting', lines: ['vote', 'up-to-date', 'vote-resets-timer'] },
  { topic: 'elections', situation: 'timeout', lines: ['election-term', 'election-timeout'] },
  { topic: 'elections', situation: 'elected', lines: ['leader-timer', 'heartbeat-interval'] },
  {
    topic: 'elections',
    situation: 'heartbeat',
    lines: ['append-resets-timer', 'vote-after-yielding'],
  },
  { topic: 'elections', situation: 'terms', lines: ['stale', 'newer-request', 'newer-reply'] },
  {
    topic: 'log',
    situation: 'receiving',
    lines: ['checked', 'log-matches', 'conflict', 'delete-to', 'append', 'tells-length'],
  },
  {
    topic: 'log',
    situation: 'replicating',
    lines: ['heartbeat-entries', 'append-reply', 'success', 'next-index', 'log-after-leading'],
  },
  { topic: 'commitment', situation: 'committing', lines: ['first-match', 'match-index', 'commit'] },
  { topic: 'commitment', situation: 'following', lines: ['follower-commit'] },
  { topic: 'disk', situation: 'restarting', lines: ['disk-term', 'disk-vote', 'disk-log'] },
];

const LINE_NAMES = Object.keys(EDITABLE_LINES) as readonly EditableLineName[];

const capabilityOf = (line: EditableLineName) => EDITABLE_LINES[line].needs[0];

/** All groups of rules. Every editable line is in exactly one group. */
export const RULE_GROUPS: readonly RuleGroup[] = [
  ...FIGURE_2_GROUPS,
  ...[...new Set(LINE_NAMES.flatMap((line) => capabilityOf(line) ?? []))].map(
    (capability): RuleGroup => ({
      topic: 'capabilities',
      capability,
      lines: LINE_NAMES.filter((line) => capabilityOf(line) === capability),
    }),
  ),
];

/** The topic of the first of these lines. */
export function ruleTopicOfLines(lines: readonly string[]): RuleTopic {
  const group = RULE_GROUPS.find((one) => one.lines.some((line) => line === lines[0]));
  return group?.topic ?? 'elections';
}
