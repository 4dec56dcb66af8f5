import type { Moment } from '../../../core/history/moment.js';
import type { VotesAndLogAnnotationsWords } from '../../../i18n/en/votes-and-log-annotations.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { parseKvCommand } from '../../../core/kv/command.js';
import {
  isJointConfiguration,
  membersOf,
  newestVoterSet,
  type Configuration,
} from '../../../core/raft/configuration.js';
import { configurationOf } from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { createIsSkippedDuplicate } from './skipped-duplicate-entries.js';
import { shownEntryOf } from '../../../core/history/placeholder-command.js';

/** An entry's CSS class, its text in the cell, and its description for screen readers. */
export interface EntryAppearance {
  readonly className: string;
  readonly text: string;
  readonly description: string;
}

/**
 * Returns a function that gives the appearance of a server's entry by index. With `showsNumbers`, a cell begins with
 * its client and sequence number, which a narrow cell shows in place of the command.
 */
export function createEntryAppearanceLookup(
  server: RaftServer,
  moment: Moment,
  words: VotesAndLogAnnotationsWords,
  showsNumbers = false,
): (index: number) => EntryAppearance {
  const { node } = server;
  const isSkipped = createIsSkippedDuplicate(server, moment);
  return (index) => {
    const entry = node.log.at(index);
    const { session, configuration } = entry;
    const { command } = shownEntryOf(entry, index, moment.initialDisks);
    const text = shortCommand(command);
    const isPlainWords = /^\S+( \p{L}+)+$/u.test(command) && !parseKvCommand(command).ok;
    if (isPlainWords) {
      const className = configuration ? 'worded members-entry' : 'worded';
      return { className, text, description: command };
    }
    if (configuration !== undefined) {
      // Fall back to any server's initial configuration, because a server that joined later does not know the original
      // members.
      const candidates = [
        configurationOf(node, index - 1),
        ...moment.world.servers.map((item) => configurationOf(item.node, 0)),
      ];
      const before = candidates.find((item) => membersOf(item).length > 0);
      const change = formatMembershipChange(before ?? configuration, configuration, words);
      return { className: 'worded members-entry', text: change, description: command };
    }
    if (command === '') return { className: 'worded no-op', text, description: text };
    const description = session
      ? words.numbered(command, session.client, session.sequence)
      : command;
    const numbered =
      session && showsNumbers ? `${session.client}#${session.sequence} ${text}` : text;
    return isSkipped(index)
      ? { className: 'skipped', text: numbered, description: words.skipped(description) }
      : { className: '', text: numbered, description };
  };
}

/** A change of members in a few letters, such as `−S1+S4`. */
function formatMembershipChange(
  before: Configuration,
  after: Configuration,
  words: VotesAndLogAnnotationsWords,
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
