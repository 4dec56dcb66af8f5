import { formatMs } from '../format-ms.js';
import { formatList } from './grammar.js';

type Ids = readonly string[];

const wereRefusedForLog = (rivals: Ids): string =>
  rivals.length === 1
    ? 'was refused a vote because its log was behind'
    : 'were refused votes because their logs were behind';

/** The panel that traces an event back to its causes. */
export const enCauses = {
  incomplete: 'Some earlier causes are not known.',
  initialEntry: (node: string, index: number) =>
    `${node} already had entry ${index} when the run started.`,
  untracedEntry: (node: string, index: number) =>
    `How ${node} got entry ${index} is too far back, or was not recorded.`,
  stored: 'How it got there',
  close: 'Close',
  list: 'Its causes, oldest first',
  /** Separates the headlines of one event. */
  between: ' ',
  start: 'The run starts.',
  /** These say why one server won an election and the others did not. */
  win: {
    onlyVoter: (id: string) => `${id} is the only voter, so its own vote is a majority.`,
    transfer: (id: string) =>
      `The previous leader chose ${id}, so ${id} did not wait for its election timer.`,
    forced: (id: string) =>
      `${id} asked for votes because its election timer was forced to expire.`,
    timedOutFirst: (id: string, others: Ids) => `${id} timed out before ${formatList(others)}.`,
    thenTimedOutFirst: (id: string, others: Ids) =>
      `Then ${id} timed out before ${formatList(others)}.`,
    shortestTimeout: (ms: number, rival: string, rivalMs: number, others: number) =>
      `Its random election timeout was ${others === 1 ? 'shorter' : 'the shortest'}: ${formatMs(ms)} ms, compared with ${formatMs(rivalMs)} ms for ${rival}.`,
    earlierTimer: (ms: number, rival: string, rivalMs: number) =>
      `Its timeout (${formatMs(ms)} ms) was not shorter than ${rival}’s (${formatMs(rivalMs)} ms), but its timer had started earlier.`,
    termSplit: (term: number) => `The vote in term ${term} was split.`,
    termNotWon: (term: number) => `Nobody won term ${term}.`,
    earlierRivalsBehind: (rivals: Ids) =>
      `${formatList(rivals)} tried earlier, but ${wereRefusedForLog(rivals)}.`,
    rivalsBehind: (rivals: Ids) =>
      `${formatList(rivals)} also asked for votes, but ${wereRefusedForLog(rivals)}.`,
    rivalsWithoutMajority: (rivals: Ids) =>
      `${formatList(rivals)} also asked for votes, but could not exchange messages with a majority.`,
    askedFirst: (id: string, rivals: Ids, voters: Ids) =>
      `${formatList(rivals)} also asked for votes, but ${id}’s request reached ${formatList(voters)} first.`,
  },
};

export type CausesWords = typeof enCauses;
