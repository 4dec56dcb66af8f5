import type { EntryId } from '../../teaching/log-questions/log-question.js';
import type { LogDemoWords } from '../../teaching/log-questions/witness/witness-scenario.js';

const entryName = ({ index, term }: EntryId) => `entry at index ${index} from term ${term}`;

const list = (servers: readonly string[]) => new Intl.ListFormat('en-GB').format(servers);

export const enWitness: LogDemoWords = {
  titles: {
    occur: 'How these logs can occur',
    elect: (server) => `How ${server} can be elected`,
    lose: (entry) => `How the ${entryName(entry)} can be lost`,
    keep: (entry) => `How the ${entryName(entry)} can survive`,
  },
  watch: 'This is one of many possible runs.',
  timers: 'A script starts the elections, so the timers are set to a minute.',
  overwritten: (entry, servers) => `This overwrites the ${entryName(entry)} on ${list(servers)}.`,
  cutOff: (leader, servers) => `${leader} is now cut off from ${list(servers)}.`,
  join: (first, second) => `${first} ${second}`,
  tenureName: (leader, term) => `${leader} leads term ${term}`,
  winName: (leader, term) => `${leader} wins term ${term}`,
  winningLog: (log) =>
    log.length === 0
      ? 'Its log is empty, and so are the logs of its voters.'
      : `Its log ends in term ${log.at(-1)} at index ${log.length}, and no voter’s log is more up to date.`,
  winsWithout: (entry) => `It lacks the ${entryName(entry)}.`,
  leads: (leader, term) => `${leader} leads term ${term}.`,
  beforeOverwrite: (entry, followers, leader, conflict) => ({
    name: 'Before the overwrite',
    title: `The ${entryName(entry)} is about to be overwritten on ${list(followers)}.`,
    why: `At index ${conflict.index}, ${leader} sends an entry from term ${conflict.term}. A follower deletes a conflicting entry and all that follow it.`,
  }),
  logs: (elections) => ({
    name: 'The given logs',
    title: 'The servers hold exactly the given logs.',
    why:
      elections === 0
        ? 'Every log starts empty.'
        : `They started with empty disks, elected ${elections === 1 ? 'one leader' : `a leader ${elections} times`}, and followed Figure 2 throughout.`,
  }),
  elected: (server, term) => ({
    title: `${server} is the leader of term ${term}.`,
    why: 'Its log was at least as up to date as the logs of a majority.',
  }),
  lost: (entry) => ({
    title: `The ${entryName(entry)} is lost.`,
    why: 'No server has it anymore.',
  }),
  kept: (entry) => ({
    title: `The ${entryName(entry)} is safe.`,
    why: 'Every server has it, so every future leader will have it.',
  }),
};
