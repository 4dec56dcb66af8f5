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

describe('A phrase', () => {
  const texts = english<Said>()({
    leads: '{node} leads term {term}.',
    copies: '{copies} {copies|copy|copies}: {nodes}.',
    lost: '{Message} is lost.',
    message: 'the message from {from}',
  });

  const inEnglish = (saying: Said) => inWords(texts, saying);
  const lost = say('lost', { message: say('message', { from: 'S1' }) });

  it('fills its placeholders', () => {
    expect(inEnglish(say('leads', { node: 'S1', term: 2 }))).toBe('S1 leads term 2.');
  });

  it('chooses singular or plural, and joins lists', () => {
    expect(inEnglish(say('copies', { copies: 1, nodes: ['S1'] }))).toBe('1 copy: S1.');
    expect(inEnglish(say('copies', { copies: 3, nodes: ['S1', 'S2', 'S3'] }))).toBe(
      '3 copies: S1, S2 and S3.',
    );
  });

  it('capitalizes a nested phrase when its placeholder is capitalized', () => {
    expect(inEnglish(lost)).toBe('The message from S1 is lost.');
  });

  it('becomes the reason of a headline when it follows the title', () => {
    const title = say('leads', { node: 'S1', term: 2 });
    expect(told(texts, [title, lost]).why).toBe('The message from S1 is lost.');
  });

  it('has spaces in Chinese only beside Latin letters and digits', () => {
    const zh = chinese<Saying<'voted', { whom: string }>>()({ voted: '投给 {whom} 的票' });
    expect(inWords(zh, say('voted', { whom: 'S1' }))).toBe('投给 S1 的票');
    expect(inWords(zh, say('voted', { whom: '自己' }))).toBe('投给自己的票');
  });

  it('fails the type check when its template is missing, unused or has an unknown placeholder', () => {
    // @ts-expect-error `message` is missing.
    english<Said>()({ leads: '', copies: '', lost: '' });
    english<Saying<'leads', { node: string }>>()({
      // @ts-expect-error No phrase provides {term}.
      leads: '{node} leads term {term}.',
    });
    // @ts-expect-error No phrase uses `follows`.
    english<Saying<'leads', { node: string }>>()({ leads: '{node} leads.', follows: '' });
    expect.assertions(0);
  });
});

const placesIn = (text: string) =>
  Array.from(text.matchAll(/\{(\w+)\}/g), ([, name = '']) =>
    name.replace(/^./, (first) => first.toLowerCase()),
  );

/** Placeholders in the English text that are missing in the Chinese one. */
function missingIn({ texts: english }: Texts, { texts: other }: Texts): readonly string[] {
  return Object.entries(english).flatMap(([key, text]) => {
    const there = placesIn(other[key] ?? '');
    return placesIn(text).flatMap((name) => (there.includes(name) ? [] : [`${key}: {${name}}`]));
  });
}

it('The Chinese headlines use every placeholder that the English ones use', () => {
  const { en, zh } = languages;
  expect(missingIn(en.facts, zh.facts)).toEqual([]);
});
