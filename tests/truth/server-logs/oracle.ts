import { en } from '../../../src/i18n/en/words.js';
import type { HeadlinePhrase } from '../../../src/i18n/format-headlines.js';
import { formatPhrases, phrase } from '../../../src/i18n/phrases.js';
import { textPattern } from '../../support/text-pattern.js';

type KeyAfterPrefix<Key> = Key extends `logged-${infer Rest}` ? Rest : never;

/** The key of a sentence about a server's log file, without its prefix `logged-`. */
type LoggedKey = KeyAfterPrefix<HeadlinePhrase['text']>;

/** Returns the English headline that consists of these sentences. Without `term`, it names no term. */
export function loggedText(
  keys: readonly LoggedKey[],
  values: Readonly<Record<string, string | number>>,
  vote: 'vote' | 'pre-vote' = 'vote',
): string {
  const inTerm = 'term' in values ? phrase('logged-in-term', values) : '';
  const all = { ...values, inTerm, vote: phrase(`logged-${vote}`) };
  return formatPhrases(
    en.facts,
    keys.map((key) => phrase(`logged-${key}`, all)),
  );
}

/**
 * The sentences of each headline, with the line that its server's complete log must have. `<node>` stands for the value
 * that the headline shows in that place.
 */
const EVIDENCE: readonly (readonly [readonly LoggedKey[], line: string, vote?: 'pre-vote'])[] = [
  [['starts'], 'newRaft <node> .* term: <term>,'],
  [['falls-silent', 'no-crash'], 'newRaft <node> .* term: [1-9]'],
  [['members'], '<node> switched to configuration'],
  [['follower'], '<node> became follower at term <term>\n'],
  [['candidate'], '<node> became candidate at term <term>\n'],
  [['leader'], '<node> became leader at term <term>\n'],
  [['pre-candidate'], '<node> became pre-candidate'],
  [['asks'], 'sent MsgVote request to <peer> at term <term>\n'],
  [['asks'], 'sent MsgPreVote request to <peer>', 'pre-vote'],
  [['grants'], 'cast MsgVote for <peer> .* at term <term>\n'],
  [['grants'], 'cast MsgPreVote for <peer>', 'pre-vote'],
  [['rejects', 'has-voted'], 'vote: \\w{9,}. rejected MsgVote from <peer> .* at term <term>\n'],
  [
    ['rejects', 'ends'],
    'logterm: <ownTerm>, index: <ownIndex>, vote: 0. rejected MsgVote from <peer> .logterm: <logTerm>, index: <index>. at term <term>\n',
  ],
  [
    ['rejects', 'ends'],
    'logterm: <ownTerm>, index: <ownIndex>, .* rejected MsgPreVote from <peer> .logterm: <logTerm>, index: <index>. ',
    'pre-vote',
  ],
  [['ignores', 'has-leader'], 'ignored MsgVote from <peer> .*lease is not expired'],
  [['ignores', 'has-leader'], 'ignored MsgPreVote from <peer> .*lease is not expired', 'pre-vote'],
  [['gets-vote'], 'received MsgVoteResp from <peer> at term <term>\n'],
  [['gets-vote'], 'received MsgPreVoteResp from <peer>', 'pre-vote'],
  [['gets-rejection'], 'MsgVoteResp rejection from <peer> at term <term>\n'],
  [['gets-rejection'], 'MsgPreVoteResp rejection from <peer>', 'pre-vote'],
  [['sees-term'], 'higher term from <peer> .term: <term>.\n.*became follower at term <term>\n'],
  [['ignores-old-term'], 'lower term from <peer>'],
  [['follows'], '(elected leader|changed leader .* to) <peer> at term <term>\n'],
  [['loses-leader'], 'lost leader <peer>'],
  [['loses-quorum'], 'quorum is not active'],
  [['cannot-reach'], 'peer <peer> became inactive'],
];

const PLACEHOLDER = /<(\w+)>/g;

/** Each headline as a pattern that captures the values in its line. A headline with any other value does not match. */
const PATTERNS = EVIDENCE.map(([keys, line, vote]) => {
  const placeholders = [...`<node> ${line}`.matchAll(PLACEHOLDER)];
  const values = Object.fromEntries(placeholders.map(([text, name]) => [name!, text]));
  const source = textPattern(loggedText(keys, values, vote)).source.replaceAll(
    PLACEHOLDER,
    (text: string, _: string, offset: number, whole: string) =>
      whole.indexOf(text) === offset ? String.raw`(?${text}\w+)` : String.raw`\k${text}`,
  );
  return { pattern: new RegExp(`^${source}$`), line };
});

/** True if the complete logs prove a headline. An unknown sentence counts as unproven. */
export const isProven = (headline: string, complete: readonly string[]): boolean =>
  PATTERNS.some(({ pattern, line }) => {
    const values = pattern.exec(headline)?.groups;
    if (values === undefined) return false;
    const log = complete.find((text) => text.includes(`newRaft ${values['node']} `));
    const evidence = line.replaceAll(PLACEHOLDER, (_, name: string) => `${values[name]}`);
    return log !== undefined && new RegExp(evidence, 'i').test(log);
  });
