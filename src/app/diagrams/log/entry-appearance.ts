import type { Moment } from '../../../core/history/moment.js';
import type { LogAnnotationWords } from '../../../i18n/en/log-annotations.js';
import { parseKvCommand } from '../../../core/kv/command.js';
import {
  isJointConfiguration,
  membersOf,
  newestVoterSet,
  type Configuration,
} from '../../../core/raft/configuration.js';
import { configurationOf } from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { cellLabelOf, type CellLabel } from './cell-labels.js';
import { createIsSkippedDuplicate } from './skipped-duplicate-entries.js';
import { shownEntryOf } from '../../../core/history/placeholder-command.js';

/** An entry's CSS class, its text in the cell, and its description for screen readers. */
export interface EntryAppearance {
  readonly className: string;
  readonly text: string;
  readonly description: string;
}

const isPlainWords = (command: string): boolean =>
  /^\S+( \p{L}+)+$/u.test(command) && !parseKvCommand(command).ok;

/**
 * Returns what the cell of a server's entry says. With `showsNumbers`, it begins with the entry's client and sequence
 * number, which a narrow cell shows in place of the command.
 */
export function entryLabelOf(
  { node }: RaftServer,
  index: number,
  moment: Moment,
  words: LogAnnotationWords,
  showsNumbers: boolean,
): CellLabel {
  const entry = node.log.at(index);
  const { session, configuration } = entry;
  const { text, term } = cellLabelOf(entry, index, moment.initialDisks);
  if (session && showsNumbers)
    return { term, text: `${session.client}#${session.sequence} ${text}` };
  if (configuration === undefined || isPlainWords(entry.command)) return { term, text };
  // Fall back to any server's initial configuration, because a server that joined later does not know the original
  // members.
  const candidates = [
    configurationOf(node, index - 1),
    ...moment.world.servers.map((item) => configurationOf(item.node, 0)),
  ];
  const before = candidates.find((item) => membersOf(item).length > 0);
  return { term, text: formatMembershipChange(before ?? configuration, configuration, words) };
}

/** Returns a function that gives the appearance of a server's entry by index. */
export function createEntryAppearanceLookup(
  server: RaftServer,
  moment: Moment,
  words: LogAnnotationWords,
  showsNumbers = false,
): (index: number) => EntryAppearance {
  const isSkipped = createIsSkippedDuplicate(server, moment);
  return (index) => {
    const { command, session, configuration } = shownEntryOf(
      server.node.log.at(index),
      index,
      moment.initialDisks,
    );
    const text = entryLabelOf(server, index, moment, words, showsNumbers).text || command;
    if (configuration) return { className: 'worded members-entry', text, description: command };
    if (isPlainWords(command)) return { className: 'worded', text, description: command };
    if (command === '') return { className: 'worded no-op', text, description: text };
    const description = session
      ? words.numbered(command, session.client, session.sequence)
      : command;
    return isSkipped(index)
      ? { className: 'skipped', text, description: words.skipped(description) }
      : { className: '', text, description };
  };
}

/** A change of members in a few letters, such as `−S1+S4`. */
function formatMembershipChange(
  before: Configuration,
  after: Configuration,
  words: LogAnnotationWords,
): string {
  if (isJointConfiguration(after)) return words.joint;
  if (isJointConfiguration(before)) return words.sets.new;
  const changes = [
    ...difference(membersOf(before), membersOf(after)).map((id) => `−${id}`),
    ...difference(newestVoterSet(after), newestVoterSet(before)).map((id) => `+${id}`),
  ];
  const learners = difference(after.learners, before.learners);
  if (learners.length > 0)
    return changes.length > 0 ? words.sets.new : `${words.parts.learner} ${learners.join(',')}`;
  return changes.length === 1 || changes.length === 2 ? changes.join('') : words.sets.new;
}

const difference = (a: readonly string[], b: readonly string[]) =>
  a.filter((id) => !b.includes(id));
