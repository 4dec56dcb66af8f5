import { describe, expect, it } from 'vitest';
import { defineEnglishTemplates } from '../../src/i18n/en/grammar.js';
import {
  formatPhrase,
  joinSentences,
  phrase,
  formatHeadline,
  type Phrase,
  type PhraseTemplates,
} from '../../src/i18n/phrases.js';
import { defineChineseTemplates } from '../../src/i18n/zh/grammar.js';
import { languages } from '../support/languages.js';

type SamplePhrase =
  | Phrase<'leads', { node: string; term: number }>
  | Phrase<'copies', { copies: number; nodes: readonly string[] }>
  | Phrase<'lost', { message: Phrase }>
  | Phrase<'message', { from: string }>;

describe('A phrase', () => {
  const texts = defineEnglishTemplates<SamplePhrase>()({
    leads: '{node} leads term {term}.',
    copies: '{copies} {copies|copy|copies}: {nodes}.',
    lost: '{Message} is lost.',
    message: 'the message from {from}',
  });

  const inEnglish = (sample: SamplePhrase) => formatPhrase(texts, sample);
  const lost = phrase('lost', { message: phrase('message', { from: 'S1' }) });

  it('fills its placeholders', () => {
    expect(inEnglish(phrase('leads', { node: 'S1', term: 2 }))).toBe('S1 leads term 2.');
  });

  it('chooses singular or plural, and joins lists', () => {
    expect(inEnglish(phrase('copies', { copies: 1, nodes: ['S1'] }))).toBe('1 copy: S1.');
    expect(inEnglish(phrase('copies', { copies: 3, nodes: ['S1', 'S2', 'S3'] }))).toBe(
      '3 copies: S1, S2 and S3.',
    );
  });

  it('capitalizes a nested phrase when its placeholder is capitalized', () => {
    expect(inEnglish(lost)).toBe('The message from S1 is lost.');
  });

  it('becomes the reason of a headline when it follows the title', () => {
    const title = phrase('leads', { node: 'S1', term: 2 });
    expect(formatHeadline(texts, [title, lost]).why).toBe('The message from S1 is lost.');
  });

  it('has spaces in Chinese only beside Latin letters and digits', () => {
    const zh = defineChineseTemplates<Phrase<'voted', { whom: string }>>()({
      voted: '投给 {whom} 的票',
    });
    expect(formatPhrase(zh, phrase('voted', { whom: 'S1' }))).toBe('投给 S1 的票');
    expect(formatPhrase(zh, phrase('voted', { whom: '自己' }))).toBe('投给自己的票');
  });

  it('fails the type check when its template is missing, unused or has an unknown placeholder', () => {
    // @ts-expect-error `message` is missing.
    defineEnglishTemplates<SamplePhrase>()({ leads: '', copies: '', lost: '' });
    defineEnglishTemplates<Phrase<'leads', { node: string }>>()({
      // @ts-expect-error No phrase provides {term}.
      leads: '{node} leads term {term}.',
    });
    const texts = { leads: '{node} leads.', follows: '' } as const;
    // @ts-expect-error No phrase uses `follows`.
    defineEnglishTemplates<Phrase<'leads', { node: string }>>()(texts);
    expect.assertions(0);
  });
});

const placeholdersIn = (text: string) =>
  Array.from(text.matchAll(/\{(\w+)\}/g), ([, name = '']) =>
    name.replace(/^./, (first) => first.toLowerCase()),
  );

/** Placeholders in the English text that are missing in the Chinese one. */
function missingPlaceholders(
  { texts: english }: PhraseTemplates,
  { texts: other }: PhraseTemplates,
): readonly string[] {
  return Object.entries(english).flatMap(([key, text]) => {
    const translated = placeholdersIn(other[key] ?? '');
    return placeholdersIn(text).flatMap((name) =>
      translated.includes(name) ? [] : [`${key}: {${name}}`],
    );
  });
}

it('The Chinese headlines use every placeholder that the English ones use', () => {
  const { en, zh } = languages;
  expect(missingPlaceholders(en.facts, zh.facts)).toEqual([]);
});

describe('Joined sentences', () => {
  it('get a full stop after a Chinese title', () => {
    const texts = defineChineseTemplates<never>()({});
    expect(joinSentences(texts, ['S1 提交了 SET x', '', '它有多数。'])).toBe(
      'S1 提交了 SET x。它有多数。',
    );
  });

  it('stay English if they quote a Chinese key', () => {
    const texts = defineEnglishTemplates<never>()({});
    expect(joinSentences(texts, ['S1 reads 名字.', 'It leads.'])).toBe('S1 reads 名字. It leads.');
  });
});
