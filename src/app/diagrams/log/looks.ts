import type { Moment } from '../../../core/history/moment.js';
import type { LogWords } from '../../../i18n/en/log.js';
import { shortCommand } from '../../../i18n/short.js';
import { parseCommand } from '../../../core/kv/command.js';
import {
  isJoint,
  membersOf,
  newVoters,
  type Configuration,
} from '../../../core/raft/configuration.js';
import { configurationOf } from '../../../core/raft/node.js';
import type { Server } from '../../../core/server/server.js';
import { appliedBy } from './applied.js';

/** An entry's CSS class, its text in the cell, and its description for screen readers. */
export interface Look {
  readonly kind: string;
  readonly text: string;
  readonly told: string;
}

export function looksOf(server: Server, moment: Moment, words: LogWords): (index: number) => Look {
  const { node } = server;
  const { isSkipped } = appliedBy(server, moment);
  return (index) => {
    const { command, session, configuration } = node.log.at(index);
    const text = shortCommand(command);
    if (/^\S+( \p{L}+)+$/u.test(command) && !parseCommand(command).ok) {
      return { kind: configuration ? 'worded members-entry' : 'worded', text, told: command };
    }
    if (configuration !== undefined) {
      // A server that joined later does not know the first members.
      const known = [
        configurationOf(node, index - 1),
        ...moment.world.servers.map((one) => configurationOf(one.node, 0)),
      ];
      const before = known.find((one) => membersOf(one).length > 0);
      const change = changeOf(before ?? configuration, configuration, words);
      return {
        kind: change.includes(' ') ? 'worded members-entry' : 'members-entry',
        text: change,
        told: command,
      };
    }
    if (command === '') return { kind: 'no-op', text, told: text };
    const told = session ? words.numbered(command, session.client, session.sequence) : command;
    return isSkipped(index)
      ? { kind: 'skipped', text, told: words.skipped(told) }
      : { kind: '', text, told };
  };
}

/** A change of members in a few letters, such as `−S1+S4`. */
function changeOf(before: Configuration, now: Configuration, words: LogWords): string {
  if (isJoint(now)) return words.joint;
  if (isJoint(before)) return words.sets.new;
  const changes = [
    ...onlyIn(membersOf(before), membersOf(now)).map((id) => `−${id}`),
    ...onlyIn(newVoters(now), newVoters(before)).map((id) => `+${id}`),
  ];
  const learners = onlyIn(now.learners, before.learners);
  if (learners.length > 0)
    return changes.length > 0 ? words.sets.new : `${words.parts.learner} ${learners.join(',')}`;
  return changes.length === 1 || changes.length === 2 ? changes.join('') : words.sets.new;
}

const onlyIn = (a: readonly string[], b: readonly string[]) => a.filter((id) => !b.includes(id));
