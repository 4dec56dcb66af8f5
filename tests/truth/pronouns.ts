/* Decides from a headline's text alone whether each sentence that opens with a pronoun has the right antecedent. */
import type { Words } from '../../src/i18n/en/words.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Headline } from '../../src/i18n/phrases.js';

type Key = HeadlinePhrase['text'];

const OPENS_WITH_PRONOUN =
  /^(?:It|Its|They|Their|So it)\b|^(?:于是|因为|但|[\d,]+ 毫秒内，)?(?:它|其(?![他余中间]))/;

/** Chinese sentences about a server that omit their subject, or give it as a pronoun after an opening clause. */
const WITHOUT_SUBJECT: readonly Key[] = ['has-no-timer'];

/** Sentences whose pronoun is no server, each with the sentences that name the message, entry or cluster. */
const ANTECEDENTS: readonly (readonly [Key, readonly Key[]])[] = [
  ['need-leader', ['three-nodes', 'nodes']],
  ['may-lose', ['you-dropped', 'is-dropped']],
  ['was-dropped', ['message-lost']],
  ['link-was-cut', ['message-lost']],
  ['rejection-is-old', ['ignores-rejection']],
  ['is-stuck', ['client-wrote', 'requests-came']],
  ['waits-at', ['client-wrote', 'requests-came']],
  [
    'conflicted-with-leader',
    [
      'deleted-entry',
      'deleted-entries',
      'deleted-various',
      'deleted-uncommitted-entry',
      'deleted-uncommitted-entries',
      'deleted-uncommitted-various',
    ],
  ],
];

/** Only the sentence about a new cluster's servers has the cluster as its antecedent. */
const NEW_CLUSTER = /^A new cluster starts/;

/** Matches a sentence about one server. In the user's action, such as "You crashed S1", that server is the object. */
const ONE_SERVER = /^(?:You \w+ |For |你[^S]*)?(S\d+)(?!\d|, S| and S|、| 和 S| →)/;

/** A leader that appends a request is called "the leader" below a title that names it. */
const TITLE_SERVER: readonly Key[] = ['appends-and-sends'];

const normalize = (text: string): string =>
  text
    .replaceAll(/\s+/g, ' ')
    .replace(/[.。]$/, '')
    .trim();

const patternCache = new Map<string, RegExp>();

/** Returns a pattern for the first sentence of a template, with any values. */
function patternOf(template: string): RegExp {
  const cached = patternCache.get(template);
  if (cached !== undefined) return cached;
  const source = (sentencesOf(template)[0] ?? '')
    .replaceAll(/[.()?]/g, String.raw`\$&`)
    .replaceAll(/\{\w+\|([^}]*)\}/g, '(?:$1)')
    .replaceAll(/ ?\{\w+\} ?/g, '.+');
  const pattern = new RegExp(`^${source}$`);
  patternCache.set(template, pattern);
  return pattern;
}

const isOneOf = (sentence: string, keys: readonly Key[], { facts }: Words): boolean =>
  keys.some((key) => patternOf(facts.texts[key]).test(sentence));

const sentencesOf = (text: string): readonly string[] =>
  text
    .split(/(?<=[.?])\s+|(?<=[。？])/)
    .map(normalize)
    .filter((sentence) => sentence !== '');

const needsAntecedent = (sentence: string, words: Words): boolean =>
  OPENS_WITH_PRONOUN.test(sentence) ||
  (words.language === 'zh' &&
    !ONE_SERVER.test(sentence) &&
    isOneOf(sentence, WITHOUT_SUBJECT, words));

/**
 * Lists each sentence whose opening pronoun has lost its antecedent, after the sentence that precedes it. A pronoun for
 * a server must follow a sentence about the server that the title is about.
 */
export function findLostPronouns({ title, why = '' }: Headline, words: Words): readonly string[] {
  const sentences = [...sentencesOf(title), ...sentencesOf(why)];
  const titleServer = ONE_SERVER.exec(sentences[0] ?? '')?.[1];

  function serverOf(index: number): string | undefined {
    const sentence = sentences[index];
    if (sentence === undefined) return undefined;
    if (isOneOf(sentence, TITLE_SERVER, words)) return titleServer;
    // A chain of pronouns is reported only where it breaks.
    return needsAntecedent(sentence, words) ? (titleServer ?? '') : ONE_SERVER.exec(sentence)?.[1];
  }

  function hasAntecedent(sentence: string, index: number): boolean {
    const previous = sentences[index - 1] ?? '';
    if (isOneOf(sentence, ['new-nodes'], words)) return NEW_CLUSTER.test(previous);
    const [, antecedents] = ANTECEDENTS.find(([key]) => isOneOf(sentence, [key], words)) ?? [];
    if (antecedents !== undefined) return isOneOf(previous, antecedents, words);
    return serverOf(index - 1) === (titleServer ?? '');
  }

  return sentences.flatMap((sentence, index) =>
    needsAntecedent(sentence, words) && !hasAntecedent(sentence, index)
      ? `${sentences[index - 1] ?? ''} | ${sentence}`
      : [],
  );
}
