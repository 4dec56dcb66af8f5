import { describe, expect, it } from 'vitest';
import { EXAMPLE_LOGS } from '../../../../src/teaching/log-questions/example-logs.js';
import { tenuresToElect } from '../../../../src/teaching/log-questions/solver/future-tenures.js';
import { formatLogs, impossibleAnswer, possibleAnswer, questionOf } from '../ask.js';
import {
  checkFutureTenures,
  checkPastTenures,
  compareCurrentTerms,
  compareFuture,
  comparePast,
} from './compare-with-brute-force.js';

const verdictOf = (text: string, index: number, term: number) =>
  possibleAnswer(text).entries.find((entry) => entry.index === index && entry.term === term);
const winnersOf = (text: string) =>
  possibleAnswer(text).elections.flatMap(({ candidate, wins }) => (wins ? [candidate + 1] : []));
const safeTermsOf = (text: string) =>
  possibleAnswer(text)
    .entries.flatMap(({ safety, term }) => (safety === 'safe' ? [term] : []))
    .join('');

describe(
  'A brute-force search, compared with the solver,',
  { tags: 'slow', timeout: 60_000 },
  () => {
    it('agrees on all logs of three servers with two terms', () => {
      const size = { servers: 3, terms: 2, entries: 2 };
      expect(comparePast(size)).toBeGreaterThan(10);
      expect(compareFuture(size, 2)).toBeGreaterThan(10);
      expect(compareCurrentTerms(size)).toBeGreaterThan(10);
    });

    it.each([
      { servers: 3, terms: 5, entries: 2 },
      { servers: 4, terms: 4, entries: 2 },
      { servers: 5, terms: 3, entries: 2 },
    ])('agrees on possibility, lowest term and commits for $servers servers', (size) => {
      expect(comparePast(size)).toBeGreaterThan(1000);
    });

    it('agrees on which entries are safe and which will be lost', () => {
      expect(compareFuture({ servers: 3, terms: 4, entries: 2 }, 2)).toBeGreaterThan(100);
    });

    it('agrees when currentTerms and a leader are given', () => {
      expect(compareCurrentTerms({ servers: 3, terms: 3, entries: 2 })).toBeGreaterThan(1000);
    });
  },
);

describe('Impossible logs', () => {
  it.each([
    ['terms-fall', '11322', 'S1:3 S1:4'],
    ['log-matching', '113335|11223', 'S1:5 S2:5 S1:3 S2:3'],
    ['two-starts', '12|2', 'S1:2 S2:1'],
    ['term-ahead', '12|term 1', 'S1:2'],
    ['leader-lacks', '12|122|term 2|leader S1', 'S2:3'],
    ['leader-behind', '1|12|12|leader S1', 'S2:2 S3:2'],
    ['no-majority', '1|2|3', 'S3:1 S1:1 S2:1'],
    ['later-term', '112|11|13|term 3', 'S3:2 S1:3 S2:2'],
    ['too-few-terms', '1114|156|1588|11', ''],
    ['low-term', '11|2|-|currentTerms 2 2 1', ''],
  ])('get the reason %s for %s', (kind, text, cells) => {
    const { reason, isCertain } = impossibleAnswer(text);
    expect([reason.kind, isCertain]).toEqual([kind, true]);
    expect(reason.cells.map(({ server, index }) => `S${server + 1}:${index}`).join(' ')).toBe(
      cells,
    );
  });

  it('are uncertain when six servers have different currentTerms', () => {
    expect(impossibleAnswer('1|1|2|44|45|45|currentTerms 6 7 7 7 7 7').isCertain).toBe(false);
  });
});

describe('A tempting rule fails:', () => {
  it('an entry that every electable server has can be lost', () => {
    const text = '1|114|114|13|222';
    expect(winnersOf(text)).toEqual([2, 3, 4]);
    expect(verdictOf(text, 1, 1)).toMatchObject({ safety: 'may-be-lost', rivals: [4] });
  });

  it('an entry that no electable server has can survive', () => {
    const text = '111|112|3|33|-';
    expect(winnersOf(text)).not.toContain(1);
    expect(verdictOf(text, 3, 1)?.safety).toBe('may-be-lost');
  });

  it('the newest entry of a majority can be lost', () => {
    expect(verdictOf('1|1|1|1|2', 1, 1)).toMatchObject({
      safety: 'may-be-lost',
      mayBeCommitted: false,
    });
  });

  it('a safe entry need not have been committed', () => {
    expect(verdictOf('13|14|14|2|-', 1, 1)).toMatchObject({
      safety: 'safe',
      mayBeCommitted: false,
    });
  });

  it('a past leader may have left no entry in any log', () => {
    expect(possibleAnswer('112|11|13').tenures.at(-1)).toMatchObject({ term: 4, appended: 0 });
  });

  it('a history can require an entry that is no longer in any log', () => {
    const { tenures } = possibleAnswer('1|1|2|44|45|45|term 7');
    expect(tenures.find(({ term }) => term === 3)?.appended).toBe(1);
  });

  it.each([
    '1|114|114|13|222',
    '111|112|3|33|-',
    '125|14|14|3|-',
    '1|1|2|44|45|45',
    '1|1|2|44|45|45|leader S5',
  ])('the tenures before and after %s follow Figure 2', (text) => {
    expect(() => checkPastTenures(questionOf(text), possibleAnswer(text))).not.toThrow();
    expect(() => checkFutureTenures(questionOf(text), possibleAnswer(text))).not.toThrow();
  });
});

describe('A crashed server', () => {
  it('does not vote, but counts towards the size of the majority', () => {
    expect(winnersOf('12|12|1|1|1|crashed S1 S5')).toEqual([2]);
    expect(winnersOf('1|1|1|crashed S1 S2')).toEqual([]);
  });

  it('is left out of a further election that does not need it', () => {
    const text = '1|1|1|crashed S3';
    expect(tenuresToElect(questionOf(text), possibleAnswer(text), 0)?.[0]?.voters).toEqual([0, 1]);
  });
});

describe('The Raft paper (Ongaro and Ousterhout, 2014)', () => {
  it('has entries 1 to 7 committed in Figure 6', () => {
    const { entries } = possibleAnswer(formatLogs(EXAMPLE_LOGS['figure-6']));
    expect(entries.findLast(({ mayBeCommitted }) => mayBeCommitted)?.index).toBe(7);
  });

  it('has S1 lead term 8 in Figure 7', () => {
    const { tenures } = possibleAnswer(formatLogs(EXAMPLE_LOGS['figure-7']));
    expect(tenures.at(-1)).toMatchObject({ term: 8, leader: 0, appended: 0 });
  });

  it('has entry 2 unsafe in Figure 8 (c), and safe in (e)', () => {
    expect(safeTermsOf(formatLogs(EXAMPLE_LOGS['figure-8']))).toBe('1');
    expect(safeTermsOf('124|124|124|1|13')).toBe('124');
  });
});

describe('The quiz in Diego Ongaro’s dissertation (2014, appendix A)', () => {
  it('gets the published answers to question 1', () => {
    expect(impossibleAnswer('1 1 3 2 2').reason.kind).toBe('terms-fall');
    expect(possibleAnswer('1 1 2 2 2 3').tenures).toHaveLength(3);
    expect(possibleAnswer('1 1 3 3 5').tenures).toHaveLength(3);
  });

  it('gets the published answer to question 2', () => {
    expect(safeTermsOf('1122224|1113|11222|1|112222')).toBe('11');
  });

  it('gets the published answers to question 3, for all followers at once', () => {
    const text =
      'leader for term 7: 113335\n(a) 11223\n(b) 112245\n(c) 1166666\n(d) 113322\n(e) 111111';
    const kinds = impossibleAnswer(text).pairs.map(({ reason }) => reason?.kind);
    expect(kinds).toEqual(['log-matching', 'log-matching', undefined, 'terms-fall', undefined]);
  });

  it.each(['1166666', '111111'])('lets %s occur beside the leader in question 3', (log) => {
    expect(possibleAnswer(`leader for term 7: 113335\n${log}`).tenures.at(-1)?.term).toBe(7);
  });
});
