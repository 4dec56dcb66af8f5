/* Matches the English sentences of a comparison with the checks that they are true. */

/** A kind of sentence, and the check that it is true. In the pattern, `#` is a number and `@` a list of servers. */
export type Claims<Subject> = Readonly<
  Record<string, (subject: Subject, ...parts: string[]) => boolean>
>;

export interface SentenceReport {
  readonly problems: string[];
  /** The patterns of the sentences that occurred. */
  readonly kinds: Set<string>;
  readonly texts: string[];
}

export const createSentenceReport = (): SentenceReport => ({
  problems: [],
  kinds: new Set(),
  texts: [],
});

export const count = (text: string): number =>
  /^no/i.test(text) ? 0 : Number(text.replaceAll(',', ''));

export const idsIn = (text: string): readonly string[] => text.match(/S\d/g) ?? [];

export const sentencesOf = (text: string | null | undefined): readonly string[] =>
  text ? text.replace(/\.$/, '').split('. ') : [];

const toRegExp = (pattern: string): RegExp =>
  new RegExp(
    `^${pattern
      .replaceAll('#', String.raw`(no|none|\d+(?:,\d{3})*)`)
      .replaceAll('@', String.raw`(S\d(?:(?:, | and )S\d)*)`)}$`,
    'i',
  );

/** Checks a text with the first claim whose pattern matches it. A text that matches no pattern is a problem too. */
export function checkSentence<Subject>(
  report: SentenceReport,
  claims: Claims<Subject>,
  subject: Subject,
  text: string,
  place: string,
): void {
  report.texts.push(text);
  for (const [pattern, isTrue] of Object.entries(claims)) {
    const match = toRegExp(pattern).exec(text);
    if (match === null) continue;
    report.kinds.add(pattern);
    if (!isTrue(subject, ...match.slice(1))) report.problems.push(`${place}: false: "${text}"`);
    return;
  }
  report.problems.push(`${place}: not recognized: "${text}"`);
}
