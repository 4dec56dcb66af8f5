import { expect, it } from 'vitest';
import {
  classDocumentOf,
  createId,
  storedClassOf,
  timeOfId,
  withItem,
  withoutItem,
} from '../../../../../src/app/features/presenting/my-classes/stored-class.js';
import { LEADER, WRITE, classOf, installStorage, setTime } from './example-classes.js';

installStorage();

it('reads the time of creation from an ID', () => {
  setTime(1234);
  expect([createId(), '0', '0-1x2y'].map(timeOfId)).toEqual([1234, 0, 0]);
});

it('keeps equal items apart when they get their IDs at the same time', () => {
  setTime(1234);
  const document = { name: 'Week 1', items: [LEADER, WRITE, LEADER] };
  expect(classDocumentOf(storedClassOf(document))).toEqual(document);
});

it('makes a document of the items that are in the order and exist', () => {
  const stored = {
    name: 'Week 1',
    order: ['b', 'x', 'a'],
    items: { a: LEADER, b: WRITE, c: WRITE },
  };
  expect(classDocumentOf(stored)).toEqual({ name: 'Week 1', items: [WRITE, LEADER] });
});

it('appends an item with a new ID', () => {
  expect(withItem(classOf('a'), 'b', { ...LEADER, title: 'b' })).toEqual(classOf('ab'));
});

it('replaces an item in its place', () => {
  const { order, items } = withItem(classOf('ab'), 'a', WRITE);
  expect([order, items['a']]).toEqual([['a', 'b'], WRITE]);
});

it('removes an item and its ID', () => {
  expect(withoutItem(classOf('abc'), 'b')).toEqual(classOf('ac'));
});
