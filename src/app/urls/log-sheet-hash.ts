import type { LogSheet } from '../../teaching/log-questions/log-sheet.js';
import { LOGS_HASH_PREFIX } from './page-urls.js';

/** Separators within a command are escaped twice, because the parameter is decoded before it is split. */
const encodeCommand = (command: string): string =>
  encodeURIComponent(command.replaceAll(/[%,/]/g, (sign) => encodeURIComponent(sign)));

/**
 * Encodes a question about logs as a URL hash, such as `#logs=1,1,2/1,1/-&terms=3&leader=1&crashed=2&hide=elect,safe`.
 * Servers are counted from 1.
 */
export function formatLogSheetHash({ question, hidden }: LogSheet): string {
  const { logs, currentTerms = [], leader, crashed = [], names = [], differentCommands } = question;
  const options = Object.entries({
    first: question.firstIndex === undefined ? [] : [question.firstIndex],
    terms: [currentTerms].flat().map((term) => term ?? '-'),
    leader: leader === undefined ? [] : [leader + 1],
    crashed: crashed.map((server) => server + 1),
    names: names.map((name) => encodeURIComponent(name)),
    differ: differentCommands
      ? [differentCommands.index, ...differentCommands.servers.map((server) => server + 1)]
      : [],
    commands: question.commands
      ? [question.commands.map((log) => log.map(encodeCommand).join(',')).join('/')]
      : [],
    hide: hidden,
  }).flatMap(([name, values]) => (values.length === 0 ? [] : `&${name}=${values.join(',')}`));
  const rows = logs.map((log) => log.join(',') || '-');
  return `${LOGS_HASH_PREFIX}${rows.join('/')}${options.join('')}`;
}
