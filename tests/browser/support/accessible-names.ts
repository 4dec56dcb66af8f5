import { phrase } from '../../../src/i18n/phrases.js';
import { words } from '../../support/words.js';

const { log, roles, stage } = words.page;

/** The accessible name of a node: `S1, Leader, term 1`. */
export const nodeName = (id: string, role: keyof typeof roles, term?: number, more = ''): string =>
  stage.nodeLabel(id, roles[role], term ?? null, more);

/** The accessible name of a log entry: `index 1: SET x = 5, term 1, stored`. */
export const logCellName = (
  index: number,
  command: string,
  term: number,
  state: keyof typeof log.states,
): string => log.cell(index, command, term, log.states[state]);

/** The stage's words for a client that has got the reply to its write. */
export const clientReplyText = (value: string): string => `SET x = ${value}: ${words.clients.done}`;

/** A range of one entry in captions. */
export const singleIndexPhrase = (last: number) => phrase('one-index', { last });
