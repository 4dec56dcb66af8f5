import { describe, expect, it } from 'vitest';
import { parseTypedRequest } from '../../../../../src/app/features/controls/send/typed-request.js';
import { formatKvCommand, parseKvCommand } from '../../../../../src/core/kv/command.js';

function read(text: string): string {
  const parsed = parseTypedRequest(text);
  return parsed.ok ? formatKvCommand(parsed.command) : parsed.error;
}

const casesOf = (table: Record<string, string>): [string, string][] =>
  Object.entries(table).flatMap(([result, texts]) =>
    texts.split(' | ').map((text): [string, string] => [text, result]),
  );

const toFullWidth = (text: string): string =>
  text.replaceAll(/[\w(),;:=<+-]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) + 0xfee0));

describe('parseTypedRequest', () => {
  it.each(
    casesOf({
      'SET x = 3':
        'PUT x 3 | put x=3 | PUT x, 3 | write x 3 | x ← 3 | x<-3 | x := 3; | SET x := 3 | x = 3; | x:=3 | SET x <-3 | SET x, 3 | SET x,3 | SET x: 3 | SET x 3 ; | set(x=3)',
      'SET x = -3': 'x <- -3 | x←-3 | x 《- -3',
      'SET x = Ann': `put(x, Ann) | Put("x","Ann"); | set('x', 'Ann') | put (“x”, “Ann”)。`,
      'SET x = "Ann"': 'PUT x "Ann" | x := "Ann"',
      'SET x = C++': 'x ← C++ | PUT x C++',
      'ADD x 1':
        'x += 1 | x++ | ++x | INCR x | inc(x) | INCRBY x 1 | x = x + 1 | x -= -1 | x+=1 | x=x+1 | SET x+=1 | ADD x, 1 | ADD x = 1;',
      'ADD x -1': 'x -= 1 | x-- | --x | DECR x | x ← x - 1 | add(x, -1) | x-=1',
      'ADD x -20': 'DECRBY x 20 | decr x 20 | decrement x by 20 | DECR x by +20 | SUB x 20',
      'GET x': 'get(x) | Get("x") | READ x | GET x; | GET (x) | GET x。',
      'DEL x': 'DELETE x | delete(x) | remove x | DEL x;',
    }),
  )('reads %j as %j, with any key and from a Chinese keyboard', (text, command) => {
    for (const key of ['x', 'Balance', 'seat-12', '余额']) {
      const typed = text.replaceAll('x', key);
      expect(read(typed)).toBe(command.replace('x', key));
      expect(read(toFullWidth(typed))).toBe(command.replace('x', key));
    }
  });

  it.each(
    casesOf({
      'unknown-verb':
        'APPEND x 1 | cas(x, 1, 2) | x *= 2 | x*=2 | x<=3 | x!=3 | x -> 3 | x <= 3 | x 5 | x+++ | put(x, 1',
      'no-key': 'PUT | INCR | get() | SET = 5 | GET = 5',
      'no-value': 'PUT x | put(x) | x ←',
      'no-number': 'x += y | x -= 1.5 | x += | INCRBY x | DECRBY x',
      extra:
        'PUT a 1 2 | put("a b") | PUT "a b" | put(, 1) | DELETE a b | x ← y + 1 | x ← X + 1 | x == 3 | a←1;b←2 | a=1;b=2 | SET "a b" | GET a b',
      'too-long': `PUT x ${'9'.repeat(40)}`,
    }),
  )('refuses %j with %s', (text, error) => {
    expect(read(text)).toBe(error);
  });

  it.each([
    'put = 1',
    'SET get = 1',
    'GET "x"',
    'GET x++',
    'GET a,b',
    'GET (1,2)',
    'DEL (1,2)',
    'C++ = 1',
    'SET C++=1',
    'user = user-1',
    'GET ;',
  ])('gives %j the meaning that it has in a file', (text) => {
    expect(parseTypedRequest(text)).toEqual({ ...parseKvCommand(text), ok: true });
  });

  it.each([
    '1,000',
    '12:30',
    'f(x)',
    '<b>',
    'a;b',
    'a/b',
    '--',
    '++',
    ';',
    ',',
    "'tis",
    '5"',
    '(1,2)',
    'a@b.org',
    '北京，上海',
  ])('stores the value %j in every spelling', (value) => {
    for (const start of ['SET k = ', 'SET k ', 'PUT k ', 'k = ', 'k ← ', 'k := ', 'PUT k, '])
      expect(read(`${start}${value}`)).toBe(`SET k = ${value}`);
  });
});
