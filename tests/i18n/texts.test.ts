import { describe, expect, it } from 'vitest';
import { english } from '../../src/i18n/en/grammar.js';
import { inWords, say, told, type Saying, type Texts } from '../../src/i18n/texts.js';
import { chinese } from '../../src/i18n/zh/grammar.js';
import { languages } from '../support/languages.js';

type Said =
  | Saying<'leads', { node: string; term: number }>
  | Saying<'copies', { copies: number; nodes: readonly string[] }>
  | Saying<'lost', { message: Saying }>
  | Saying<'message', { from: string }>;

describe('A text', () => {
  const texts = english<Said>()({
    leads: '{node} leads term {term}.',
    copies: '{copies} {copies|copy|copies}: {nodes}.',
    lost: '{Message} is lost.',
    message: 'the message from {from}',
  });

  it('names its values, counts them, and can begin with one', () => {
    const inEnglish = (saying: Said) => inWords(texts, saying);
    expect(inEnglish(say('leads', { node: 'S1', term: 2 }))).toBe('S1 leads term 2.');
    expect(inEnglish(say('copies', { copies: 1, nodes: ['S1'] }))).toBe('1 copy: S1.');
    expect(inEnglish(say('copies', { copies: 3, nodes: ['S1', 'S2', 'S3'] }))).toBe(
      '3 copies: S1, S2 and S3.',
    );
    const message = say('message', { from: 'S1' });
    expect(inEnglish(say('lost', { message }))).toBe('The message from S1 is lost.');
    const all = [say('leads', { node: 'S1', term: 2 }), say('lost', { message })];
    expect(told(texts, all).why).toBe('The message from S1 is lost.');
  });

  it('has spaces in Chinese only beside Latin letters and digits', () => {
    const zh = chinese<Saying<'voted', { whom: string }>>()({ voted: '投给 {whom} 的票' });
    expect(inWords(zh, say('voted', { whom: 'S1' }))).toBe('投给 S1 的票');
    expect(inWords(zh, say('voted', { whom: '自己' }))).toBe('投给自己的票');
  });

  it('that is missing, or names a value that nobody gives, fails the type check', () => {
    // @ts-expect-error `message` is missing.
    english<Said>()({ leads: '', copies: '', lost: '' });
    english<Saying<'leads', { node: string }>>()({
      // @ts-expect-error Nobody gives a value for {term}.
      leads: '{node} leads term {term}.',
    });
    // @ts-expect-error Nobody says `follows`.
    english<Saying<'leads', { node: string }>>()({ leads: '{node} leads.', follows: '' });
    expect.assertions(0);
  });
});

const placesIn = (text: string) =>
  Array.from(text.matchAll(/\{(\w+)\}/g), ([, name = '']) =>
    name.replace(/^./, (first) => first.toLowerCase()),
  );

/** Names in the English text that are missing in the Chinese one. */
function missingIn({ texts: english }: Texts, { texts: other }: Texts): readonly string[] {
  return Object.entries(english).flatMap(([key, text]) => {
    const there = placesIn(other[key] ?? '');
    return placesIn(text).flatMap((name) => (there.includes(name) ? [] : [`${key}: {${name}}`]));
  });
}

it('Chinese names every node and number that English names', () => {
  const { en, zh } = languages;
  expect(missingIn(en.facts, zh.facts)).toEqual([]);
});
