import { describe, expect, it } from 'vitest';
import { summarizeReading } from '../ask.js';

/** Each case is a title, a text, and the logs with their notes or else the problem. */
function reads(cases: readonly (readonly [string, string, string])[]): void {
  it.each(cases)('%s', (_, text, expected) => {
    expect(summarizeReading(text)).toBe(expected);
  });
}

describe('A first row that counts up', () => {
  reads([
    [
      'is a heading above three unnamed logs if it reaches 4',
      '1 2 3 4\n1 1\n1 1\n1 2',
      '1 1 | 1 1 | 1 2; unread; header-skipped',
    ],
    [
      'is a log if it reaches only 3',
      '1 2 3\n1 1\n1 1\n1 2',
      '1 2 3 | 1 1 | 1 1 | 1 2; unread; header-kept',
    ],
    [
      'is a log if it does not start at 1',
      '2 3 4 5\n1 1\n1 1\n1 2',
      '2 3 4 5 | 1 1 | 1 1 | 1 2; unread; header-kept',
    ],
    [
      'is a heading if it starts at 10, above all terms',
      '10 11 12\n3 9\n3\n3',
      '3 9 | 3 | 3; unread; header-skipped',
    ],
    [
      'is a log if another log reaches its first term',
      '10 11 12\n3 10\n3\n3',
      '10 11 12 | 3 10 | 3 | 3; unread; header-kept',
    ],
    [
      'is a log if only two logs would remain',
      '1 2 3 4\n1 1\n1 2',
      '1 2 3 4 | 1 1 | 1 2; unread; header-kept',
    ],
    [
      'is a log if a later log is longer',
      '1 2 3 4\n1 1 1 1 1\n1 1\n1 2',
      '1 2 3 4 | 1 1 1 1 1 | 1 1 | 1 2',
    ],
    [
      'is a log if it has a name',
      'S1: 1 2 3 4\n1 1\n1 1\n1 2',
      '1 2 3 4 | 1 1 | 1 1 | 1 2; named-by-order',
    ],
    [
      'is a heading above named logs that are longer, if it starts at 1',
      '1 2\nS1: 1 1 2\nS2: 1 1\nS3: 1',
      '1 1 2 | 1 1 | 1; header-skipped',
    ],
    [
      'gets no verdict above longer named logs, if it starts later',
      '2 3\nS1: 1 1 2\nS2: 1 1\nS3: 1',
      'no-name in line 1',
    ],
    [
      'is read as S1’s log if only S2 and S3 follow',
      '1 2 3\nS2: 1 2\nS3: 1',
      '1 2 3 | 1 2 | 1; numbers-as-terms; named-by-order',
    ],
    [
      'is a heading above S2 if S1 follows',
      '1 2 3\nS2: 1 2\nS1: 1\nS3: 1 1',
      '1 | 1 2 | 1 1; header-skipped',
    ],
    ['is a heading above letters', '1 2 3\na: 1 2\nb: 1\nc: 1 1', '1 2 | 1 | 1 1; header-skipped'],
    [
      'is a heading if a strange word precedes it',
      'Slot: 1 2 3\nS1: 1 2\nS2: 1\nS3: 1 1',
      '1 2 | 1 | 1 1; header-skipped',
    ],
    [
      'is a log if the other names are words too',
      'Ann: 1 2 3\nBob: 1 2\nEve: 1',
      '1 2 3 | 1 2 | 1; unread; numbers-as-terms',
    ],
    [
      'is a log if it is the leader’s',
      'Leader: 1 2 3\nS2: 1 2\nS3: 1',
      '1 2 3 | 1 2 | 1 | leader: S1; numbers-as-terms',
    ],
    [
      'may not contradict another heading',
      'index: 1 2\nindex: 2 3\nS1: 1 1\nS2: 1\nS3: 1',
      'other-columns in line 2',
    ],
  ]);
});

describe('A first column that counts up', () => {
  reads([
    [
      'names the rows under a heading for servers',
      'server\t1\t2\n1\t1\t1\n2\t1\t2\n3\t1',
      '1 1 | 1 2 | 1; header-skipped; first-column-as-names',
    ],
    [
      'is needed under a heading for servers',
      'server\t1\t2\n1\t1\t1\n1\t1\t2\n1\t1',
      'no-name in line 2',
    ],
    [
      'holds terms under a row of indexes',
      'index: 1 2 3\n1 1\n2 2\n3 3',
      '1 1 | 2 2 | 3 3; header-skipped; first-column-as-terms',
    ],
    [
      'gets no verdict if a row is then longer than the indexes',
      'index: 1 2\n1 1 1\n2 2\n3 3',
      'no-name in line 2',
    ],
    [
      'holds terms in a table without names, with a note',
      '1\t1\n2\t2\n3\t3',
      '1 1 | 2 2 | 3 3; first-column-as-terms',
    ],
    ['needs no note if the rows have names', 'S1\t1\t1\nS2\t2\t2\nS3\t3\t3', '1 1 | 2 2 | 3 3'],
    ['names the rows of a numbered list', '1. 1 1\n2. 1 2\n3. 1', '1 1 | 1 2 | 1'],
  ]);
});

describe('A row named “leader”', () => {
  reads([
    [
      'names a server if it has one number',
      'S1: 1\nS2: 1 1\nS3: 1\nleader: 2',
      '1 | 1 1 | 1 | leader: S2',
    ],
    [
      'names a server above the logs too',
      'leader: 2\nS1: 1\nS2: 1 1\nS3: 1',
      '1 | 1 1 | 1 | leader: S2',
    ],
    ['is a log above S2 and S3', 'leader: 2\nS2: 1\nS3: 1', '2 | 1 | 1 | leader: S1; unread'],
    [
      'is a log if its number names no server',
      'leader: 7\nS1: 1\nS2: 1',
      '7 | 1 | 1 | leader: S1; unread',
    ],
    [
      'is a log if its number is marked as a term',
      'S1: 1\nS2: 1\nleader: t2',
      '1 | 1 | 2 | leader: S3',
    ],
    ['is a log if it has two numbers', 'S1: 1\nS2: 1\nleader: 1 2', '1 | 1 | 1 2 | leader: S3'],
    ['is a log if it is empty', 'leader:\nS2: 1\nS3: 1', '- | 1 | 1 | leader: S1'],
    [
      'is a log if its entry has a command, like the others',
      'S1: 1 (add)\nS2: 1 (add)\nleader: 1 (add)',
      '1 | 1 | 1 | leader: S3; unread',
    ],
    [
      'gets no verdict if only it has a word in brackets',
      'S1: 1\nS2: 1\nS3: 1\nleader: 2 (new)',
      'unknown-server in line 4',
    ],
    ['is a log beside followers', 'follower: 1\nfollower: 1\nleader: 2', '1 | 1 | 2 | leader: S3'],
  ]);
});

describe('A row without entries', () => {
  reads([
    ['is an empty log if its name fits its place', 'S1: 1\nS2\nS3: 1\nS4: 1', '1 | - | 1 | 1'],
    [
      'is an empty log among three rows with names of any kind',
      'Ann: 1\nBob:\nEve: 1',
      '1 | - | 1; unread',
    ],
    [
      'gets no verdict among four such rows',
      'Ann: 1\nBob:\nEve: 1\nJoe: 1',
      'unclear-empty-log in line 2',
    ],
    ['gets no verdict if it comes first', 'Ann:\nBob: 1\nEve: 1', 'unclear-empty-log in line 1'],
    ['is an empty log if it is a letter among x and y', 'x: 1\ny: 1\nw: 1\nz', '1 | 1 | 1 | -'],
    [
      'gets no verdict if its letter breaks a sequence',
      'A: 1\nB: 1\nC: 1\nx',
      'unclear-empty-log in line 4',
    ],
    [
      'takes the next row as its log, if all names stand alone',
      'S1\n1 1\nS2\n1\nS3\n1 2',
      '1 1 | 1 | 1 2',
    ],
    ['is an empty log if another name follows it', 'S1\n1 1\nS2\nS3\n1 2', '1 1 | - | 1 2'],
    [
      'is a caption above the logs of S1 to S3',
      '(a)\nS1: 1\nS2: 1\nS3: 1',
      '1 | 1 | 1; line-skipped',
    ],
    [
      'is a caption above two other names',
      '(a)\nAnn: 1\nBob: 1',
      '1 | 1 | -; unread; line-skipped; completed',
    ],
  ]);
});

describe('Names', () => {
  reads([
    ['may not repeat', 'S1: 1\nS2: 1\nS2: 1 1\nS5: 1', 'given-twice in line 3'],
    ['may all be the same', 'log: 1\nlog: 1 1\nlog: 1 2', '1 | 1 1 | 1 2; named-by-order'],
    ['may not be missing between others', 'S1: 1\n1 1\nS5: 1', 'no-name in line 2'],
    [
      'may be missing if the last name counts the rows',
      'S1: 1\n1 1\nS3: 1',
      '1 | 1 1 | 1; named-by-order',
    ],
    [
      'may not be the same apart from their style',
      'S1: 1\nS2: 1\nS3: 1\nServer 2: 1 1',
      'not-a-log in line 4',
    ],
    ['get a question if they differ in style', 'S1: 1\nS2: 1\nNode 7: 1 1', '1 | 1 | 1 1; unread'],
    [
      'are replaced by numbers if one is too long',
      'Ann: 1\nBob: 1\nBartholomewbartholomewbartholomew: 1 1',
      '1 | 1 | 1 1; unread; named-by-order',
    ],
    ['may have a space before their number', 'S 1: 1 1\nS 2: 1\nS 3: 1 2', '1 1 | 1 | 1 2'],
  ]);
});

describe('Current terms', () => {
  reads([
    [
      'may stand in a label and in a row if both agree',
      'S1 (term 3): 1\nS2: 1\nS3: 1\ncurrentTerm: 3',
      '1 | 1 | 1 | currentTerm: 3',
    ],
    ['may not disagree', 'S1 (term 3): 1\nS2: 1\nS3: 1\ncurrentTerm: 4', 'given-twice in line 4'],
    [
      'may not disagree for one of the servers',
      'S1: 1\nS2 (term 3): 1\nS3: 1\ncurrentTerm: 3 4 3',
      'given-twice in line 4',
    ],
    [
      'apply to all servers if only the leader has one',
      'S1 (leader, term 3): 1\nS2: 1\nS3: 1',
      '1 | 1 | 1 | currentTerm: 3 | leader: S1',
    ],
    [
      'may be 0',
      'S1 (leader, term 3): 1\nS2 (term 0): -\nS3 (term 2): 1',
      '1 | - | 1 | currentTerm: 3 0 2 | leader: S1',
    ],
    [
      'are logs if several rows are named “term”',
      'term: 1 1\nterm: 1\nterm: 1 2',
      '1 1 | 1 | 1 2; named-by-order',
    ],
    [
      'are logs under a row of indexes too',
      'index: 1 2\nterm: 1 1\nterm: 1\nterm: 1 2',
      '1 1 | 1 | 1 2; header-skipped; named-by-order',
    ],
    [
      'may not be given twice beside other logs',
      '1 1\n1\n1 2\nterm: 3\nterm: 4',
      'given-twice in line 5',
    ],
  ]);
});

describe('A remark', () => {
  reads([
    ['is unread in a label', 'S1 (slow): 1\nS2: 1\nS3: 1', '1 | 1 | 1; unread'],
    ['gives no role if it denies one', 'S1 (not leader): 1\nS2: 1\nS3: 1', '1 | 1 | 1; unread'],
    [
      'is unread if it denies something else',
      'S1 (not slow): 1\nS2: 1\nS3: 1',
      '1 | 1 | 1; unread',
    ],
    [
      'gets no verdict if it gives other state',
      'S1 (commitIndex): 1\nS2: 1\nS3: 1',
      'unclear-label in line 1',
    ],
    [
      'is unread if it is a question about a server',
      'S1: 1\nS2: 1\nS3: 1\nCan S1 win?',
      '1 | 1 | 1; unread',
    ],
    [
      'is unread if a question states a failure',
      'S1: 1\nS2: 1\nS3: 1\nWho wins if S1 crashes?',
      '1 | 1 | 1; unread',
    ],
    [
      'is unread if a question mentions other state',
      'S1: 1\nS2: 1\nS3: 1\nWhat is the commitIndex?',
      '1 | 1 | 1; unread',
    ],
    [
      'gets no verdict if a question holds a log',
      'S1: 1\nS2: 1\nS3: 1\nWhat about 1 1 2?',
      'not-a-log in line 4',
    ],
    [
      'may differ after equal logs if it is marked',
      'S1: 1 1 # slow\nS2: 1 1 # fast\nS3: 1',
      '1 1 | 1 1 | 1; unread',
    ],
    [
      'may differ after equal logs if it has several words',
      'S1: 1 1 very slow\nS2: 1 1 very fast\nS3: 1',
      '1 1 | 1 1 | 1; unread',
    ],
    [
      'is unread as a caption above a pointer',
      'S1: 1 1\nS2: 1 1\nS3: 1\ncommitted\n    ^',
      '1 1 | 1 1 | 1; unread',
    ],
  ]);
});

describe('Lists in brackets', () => {
  reads([
    [
      'are logs if each has two terms, with a note',
      '[[1,1],[1,2],[1,3]]',
      '1 1 | 1 2 | 1 3; pairs-as-logs',
    ],
    [
      'are logs if the first terms count up but could be terms',
      '[[1,1],[2,2],[3,3]]',
      '1 1 | 2 2 | 3 3; pairs-as-logs',
    ],
    [
      'are entries if a term would decrease',
      '[[1,1],[2,1],[3,2]]',
      '1 1 2 | - | -; term-second; completed',
    ],
    ['may spread over several lines', '[\n [1,1,2],\n [1],\n []\n]', '1 1 2 | 1 | -'],
    [
      'get no verdict if one row has several',
      'S1: [1], [2]\nS2: 1\nS3: 1',
      'several-lists in line 1',
    ],
  ]);
});

describe('Bars at the ends of a line', () => {
  reads([
    ['get no verdict if they could be a border', '| 1 | 1 | 2 |', 'unclear-empty-log in line 1'],
    [
      'mark an empty log at one end, with a question',
      '| 1 | 1 | 2',
      '- | 1 | 1 | 2; unread; outer-empty-log',
    ],
    ['get that question with three logs too', '1 | 2 |', '1 | 2 | -; unread; outer-empty-log'],
    ['get it in the format of links too', '1/2/1/', '1 | 2 | 1 | -; unread; outer-empty-log'],
  ]);
});

describe('Terms that stand under their indexes', () => {
  reads([
    ['may not skip an index', '    1 2 3\nS1: 1   2\nS2: 1 1\nS3: 1', 'hole in line 2'],
    [
      'may not start under a later index',
      'index: 1 2 3\nS1:    1 1 2\nS2:      1 2\nS3:    1',
      'hole in line 3',
    ],
    [
      'may start one column late',
      'index: 1 2 3\nS1: 1 1 2\nS2:  1 2\nS3: 1',
      '1 1 2 | 1 2 | 1; header-skipped',
    ],
  ]);
});

describe('A single number', () => {
  reads([
    ['is read digit by digit', '112\n11\n1', '1 1 2 | 1 1 | 1; read-as-digits'],
    ['is one term if it has a zero', '10\n1 1\n1', '10, | 1 1 | 1; read-as-one-term'],
    [
      'is one term if another log starts with it',
      '12\n12 12\n1',
      '12, | 12 12 | 1; read-as-one-term',
    ],
  ]);
});
