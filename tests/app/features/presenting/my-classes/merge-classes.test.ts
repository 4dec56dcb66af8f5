import { describe, expect, it } from 'vitest';
import { mergeClasses } from '../../../../../src/app/features/presenting/my-classes/merge-classes.js';
import {
  classDocumentOf,
  type StoredClass,
} from '../../../../../src/app/features/presenting/my-classes/stored-class.js';
import type { ClassItem } from '../../../../../src/formats/class-document.js';
import { LEADER, WRITE, classOf } from './example-classes.js';

const named = (name: string | null) => (name === null ? null : classOf('a', name));

describe('A class', () => {
  // The columns are the names in base, mine, theirs and the result, and whether there is a conflict.
  it.each([
    ['is created', null, 'B', null, 'B', false],
    ['is created once if both tabs create the same', null, 'B', 'B', 'B', false],
    ['stays theirs if both tabs create different ones', null, 'B', 'C', 'C', true],
    ['is deleted', 'A', null, 'A', null, false],
    ['is deleted by both tabs', 'A', null, null, null, false],
    ['is not deleted if they have edited it', 'A', null, 'C', 'C', true],
    ['stays deleted if I have not edited it', 'A', 'A', null, null, false],
    ['comes back if I have edited it', 'A', 'B', null, 'B', true],
    ['gets my name', 'A', 'B', 'A', 'B', false],
    ['keeps their name', 'A', 'A', 'C', 'C', false],
    ['gets the name that both tabs give it', 'A', 'B', 'B', 'B', false],
    ['keeps their name if the tabs give it different ones', 'A', 'B', 'C', 'C', true],
  ])('%s', (_, base, mine, theirs, merged, hasConflict) => {
    expect(mergeClasses(named(base), named(mine), named(theirs))).toEqual({
      merged: named(merged),
      hasConflict,
    });
  });
});

describe('The order', () => {
  it.each([
    ['has my new item in its place', 'ab', 'axb', 'ab', 'axb'],
    ['has the new items of both tabs', 'ab', 'xab', 'aby', 'xaby'],
    ['lacks the items that either tab has removed', 'abc', 'bc', 'ab', 'b'],
    ['is mine if I have moved an item', 'abc', 'cab', 'abcx', 'cabx'],
    ['is mine if both tabs have moved an item', 'abc', 'cab', 'bac', 'cab'],
    ['is theirs if I have only added an item', 'ab', 'abx', 'ba', 'bax'],
    ['is theirs if I have only removed an item', 'abc', 'ab', 'cba', 'ba'],
  ])('%s', (_, base, mine, theirs, merged) => {
    expect(mergeClasses(classOf(base), classOf(mine), classOf(theirs))).toStrictEqual({
      merged: classOf(merged),
      hasConflict: false,
    });
  });

  it('keeps the items that a change leaves out because it does not touch them', () => {
    const [base, mine] = [
      { ...classOf('ab'), items: {} },
      { ...classOf('ba'), items: {} },
    ];
    expect(mergeClasses(base, mine, classOf('ab')).merged).toEqual(classOf('ba'));
  });
});

const run = (fields: object, title = 'Run'): ClassItem => ({
  title,
  run: { seed: 1, ...fields },
});
const stops = (first: object, second: object = {}): ClassItem =>
  run({
    stops: [
      { at: 10, ...first },
      { at: 20, ...second },
    ],
  });
const logs = (fields: object): ClassItem => ({ title: 'Logs', logs: '1', ...fields });

describe('An item', () => {
  type Version = ClassItem | null;
  const classWith = (a: Version): StoredClass =>
    a === null ? classOf('') : { ...classOf('a'), items: { a } };

  function mergeItems(base: Version, mine: Version, theirs: Version) {
    const { merged, hasConflict } = mergeClasses(
      classWith(base),
      classWith(mine),
      classWith(theirs),
    );
    return { items: classDocumentOf(merged!).items, hasConflict };
  }

  it.each<[string, Version, Version, Version, ClassItem]>([
    ['my edit', LEADER, WRITE, LEADER, WRITE],
    ['their edit', LEADER, LEADER, WRITE, WRITE],
    ['the same edit of both tabs', LEADER, WRITE, WRITE, WRITE],
    [
      'a headline and a reason',
      logs({}),
      logs({ headline: 'A' }),
      logs({ why: 'B' }),
      logs({ headline: 'A', why: 'B' }),
    ],
    [
      'a removed text and a new one',
      logs({ why: 'A' }),
      logs({}),
      logs({ why: 'A', title: 'B' }),
      logs({ title: 'B' }),
    ],
    [
      'texts of different stops',
      stops({}),
      stops({ title: 'A' }),
      stops({}, { title: 'B' }),
      stops({ title: 'A' }, { title: 'B' }),
    ],
    [
      'different texts of one stop',
      stops({}),
      stops({ watch: 'A' }),
      stops({ original: {} }),
      stops({ watch: 'A', original: {} }),
    ],
    [
      'a name and a newer file version',
      run({ raftarium: 1 }),
      run({ raftarium: 1, name: 'A' }),
      run({ raftarium: 2 }),
      run({ raftarium: 2, name: 'A' }),
    ],
    [
      'a text in two languages',
      run({ title: {} }),
      run({ title: { en: 'A' } }),
      run({ title: { zh: 'B' } }),
      run({ title: { en: 'A', zh: 'B' } }),
    ],
  ])('takes %s', (_, base, mine, theirs, merged) => {
    expect(mergeItems(base, mine, theirs)).toStrictEqual({ items: [merged], hasConflict: false });
  });

  it.each<[string, Version, ClassItem, ClassItem]>([
    ['both tabs change the same text', stops({}), stops({ title: 'A' }), stops({ title: 'B' })],
    ['I move a stop and they write its text', stops({}), stops({ at: 15 }), stops({ title: 'B' })],
    ['they change the run and I rename it', run({}), run({}, 'A'), run({ seed: 2 })],
    ['both tabs add it with different texts', null, logs({ headline: 'A' }), logs({ why: 'B' })],
    [
      'both tabs add a text with languages',
      run({}),
      run({ title: { en: 'A' } }),
      run({ title: { zh: 'B' } }),
    ],
    [
      'I remove a text that they translate',
      run({ title: {} }),
      run({ title: null }),
      run({ title: { zh: 'B' } }),
    ],
    [
      'they replace a text that I translate',
      run({ title: {} }),
      run({ title: { zh: 'A' } }),
      run({ title: 'B' }),
    ],
  ])('is kept in both versions, theirs first, if %s', (_, base, mine, theirs) => {
    expect(mergeItems(base, mine, theirs)).toEqual({ items: [theirs, mine], hasConflict: true });
  });

  it('keeps its ID for their version', () => {
    const { merged } = mergeClasses(classOf('a'), classWith(LEADER), classWith(WRITE));
    expect(merged?.items['a']).toEqual(WRITE);
  });

  it.each([
    ['I edit it and they remove it', classWith(WRITE), classOf('')],
    ['they edit it and I remove it', classOf(''), classWith(WRITE)],
  ])('stays if %s', (_, mine, theirs) => {
    expect(mergeClasses(classWith(LEADER), mine, theirs)).toEqual({
      merged: classWith(WRITE),
      hasConflict: true,
    });
  });
});
