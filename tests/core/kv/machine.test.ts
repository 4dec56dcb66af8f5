import { describe, expect, it } from 'vitest';
import { applyKvCommand, EMPTY_KV_STATE } from '../../../src/core/kv/machine.js';
import { PersistentMap } from '../../../src/core/util/persistent-map.js';

const machine = PersistentMap.of({ x: '1', y: '2' });

describe('the state machine', () => {
  it('starts empty', () => {
    expect(EMPTY_KV_STATE).toEqual({});
  });

  it.each([
    ['SET z = 3', { x: '1', y: '2', z: '3' }, '3'],
    ['SET x = 9', { x: '9', y: '2' }, '9'],
    ['GET x', machine, '1'],
    ['GET z', machine, null],
    ['DEL x', { y: '2' }, '1'],
    ['DEL z', machine, null],
  ])('applies %s and returns its result', (command, after, result) => {
    expect(applyKvCommand(machine, command)).toEqual({ machine: after, result });
  });

  it('does not mutate the previous state', () => {
    applyKvCommand(machine, 'SET x = 9');
    applyKvCommand(machine, 'DEL y');
    expect(machine).toEqual({ x: '1', y: '2' });
  });

  it('ignores an invalid command', () => {
    expect(applyKvCommand(machine, 'whatever')).toEqual({ machine, result: null });
  });

  it.each(['toString', 'constructor', '__proto__'])('treats %s as an ordinary key', (key) => {
    expect(applyKvCommand(EMPTY_KV_STATE, `GET ${key}`).result).toBeNull();
    const { machine: set } = applyKvCommand(EMPTY_KV_STATE, `SET ${key} = 1`);
    expect(applyKvCommand(set, `GET ${key}`).result).toBe('1');
    const { machine: without } = applyKvCommand(set, `DEL ${key}`);
    expect(applyKvCommand(without, `GET ${key}`).result).toBeNull();
  });
});

describe('ADD', () => {
  it.each([
    [{}, 'ADD x 1', '1'],
    [{ x: '5' }, 'add x -7', '-2'],
    [{ x: '9007199254740992' }, 'ADD x ＋１', '9007199254740993'],
    [{ x: 'anna' }, 'ADD x 1', null],
    [{ x: '1' }, 'ADD x 0.5', null],
  ])('turns %j with %s into %s', (before, command, result) => {
    expect(applyKvCommand(PersistentMap.of<string>(before), command)).toEqual({
      machine: result === null ? before : { x: result },
      result,
    });
  });
});
