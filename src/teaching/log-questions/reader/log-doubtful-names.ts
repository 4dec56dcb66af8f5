/* A name is text like any other: it may mean a learner, a count or a heading, unless its form shows a server. */
import { greatest } from 'd3-array';
import {
  containsKeyword,
  FOLLOWER_KEYWORD_PATTERN as FOLLOWER,
  isFollower,
  isLeaderLabel,
  matchesWholeText,
  patternOfName,
  SERVER_KEYWORD_PATTERN as SERVER,
} from './log-labels.js';
import { noteSkipped, type LeftOutText, type Row } from './log-rows.js';

/** Matches the patterns of `(a)`, `S1`, `node-1` and `Follower A`. */
const SERVER_PATTERN = String.raw`\P{L}*(?:[a-z]|${SERVER}|${FOLLOWER}|log|日志)?\P{L}*`;

/** A follower counts as one of S1, S2 and so on. */
const FOLLOWER_WORD = new RegExp(`^${FOLLOWER}[ _#-]*(?=\\d)`, 'i');

const letterOf = (name: string): number =>
  /(?<![a-z])[a-z](?=\W?$)/.exec(name.toLowerCase())?.[0].charCodeAt(0) ?? NaN;

/** True for the `W` of A, B, C and W. A letter up to g may be one of the rows of Figure 7. */
const isLoneLetter = (name: string, names: readonly string[]): boolean =>
  letterOf(name) > letterOf('g') &&
  !names.some((other) => Math.abs(letterOf(other) - letterOf(name)) === 1);

/**
 * Reports every name that is not part of one series, such as S1, S2 and S3. A series with an unknown word, such as
 * `etcd1`, must include all rows, so that the word sets no server apart.
 */
export function notesForDoubtfulNames(logs: readonly Row[]): readonly LeftOutText[] {
  const names = logs.map(({ label, name }) =>
    isFollower(label) ? 'S1' : name.replace(FOLLOWER_WORD, 'S'),
  );
  const hasShortRoles = names.some((name) => /^f\d?$/i.test(name));
  const hasFollowers = logs.some(({ label }) => containsKeyword(FOLLOWER, label));
  const isRole = (name: string): boolean =>
    matchesWholeText('candidate|候选[人者]', name) || (hasShortRoles && /^l$/i.test(name));
  const patterns = names.map((name) => (name === '' || isRole(name) ? null : patternOfName(name)));
  const count = (pattern: string | null): number =>
    pattern === null ? 0 : patterns.filter((other) => other === pattern).length;
  const usual = greatest(patterns, count) ?? '';
  const isSeries =
    matchesWholeText(SERVER_PATTERN, usual) ||
    (count(usual) === logs.length && logs.length > 1 && !/ ./.test(usual.replace(/ #$/, '')));
  return logs.flatMap(({ label, name, text, body }, row) => {
    // `leader: 2` may name the second server.
    if (isLeaderLabel(label) && /^ *\d *$/.test(body) && usual !== '' && !hasFollowers)
      return { ...noteSkipped(text), row };
    const fits = isSeries && patterns[row] === usual && !isLoneLetter(name, names);
    return fits || name === '' || patterns[row] === null ? [] : { ...noteSkipped(name), row };
  });
}
