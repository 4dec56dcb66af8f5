import { isOmission } from './log-line-topics.js';
import { parseDateTime } from './parse-timestamps.js';

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const TIME_WITHOUT_YEAR =
  /(?:(?<month>[A-Z][a-z]{2}) {1,2}(?<day>\d\d?) )?(?<clock>\d\d:\d\d:\d\d(?:\.\d+)?)/;

/** The time in a collector's prefix. Only differences matter, so any leap year stands in for a missing year. */
function parsePrefixTime(line: string): number | undefined {
  const { month = '', day = '1', clock = '' } = TIME_WITHOUT_YEAR.exec(line)?.groups ?? {};
  const date = [Math.max(1, MONTHS.indexOf(month) + 1), day].map((n) => `${n}`.padStart(2, '0'));
  return parseDateTime(line) ?? parseDateTime(`2000-${date.join('-')} ${clock}`);
}

/** The time at which journald received a line of `journalctl -o json`. */
function parseJournalTime(line: string): number | undefined {
  const microseconds = /"__REALTIME_TIMESTAMP" ?: ?"?(\d+)/.exec(line)?.[1];
  return microseconds === undefined ? undefined : Number(microseconds) / 1000;
}

interface Timed {
  readonly at: number | undefined;
}

/** A message of a log file, with the number of its line. */
export type NumberedMessage<Message> = readonly [line: number, message: Message];

/** True if one server typically logs `second` after `first`. */
type Follows<Message> = (first: Message, second: Message) => boolean;

/** Lines written at the same time can be out of order by this many ms. */
export const MAX_REORDERING_MS = 100;

/** Some timestamps are rounded down to whole seconds, which does not mean that time went backwards. */
const isRoundedDown = (time: number, from: number) =>
  time < from && time === Math.floor(from / 1000) * 1000;

/** The blank lines and headings between two line numbers. They have neither a time nor a level. */
const separatorsBetween = (lines: readonly string[], a: number, b: number): readonly string[] =>
  lines
    .slice(Math.min(a, b), Math.max(a, b) - 1)
    .filter((line) => !/\d\d:\d\d|\[[A-Z]+\]|\{/.test(line));

/** Numbers the stretches of a file, because another server's lines may begin with each. */
export interface FileStretch {
  /** Changes after a heading or a jump back in time. */
  readonly section: number;
  /** Also changes after a blank line or a mark for omitted lines. */
  readonly paragraph: number;
}

/**
 * Gives each message of a log file a time and its stretch, and puts the oldest first. A message without a time gets that
 * of the message before it.
 */
export function withTimes<Message extends Timed>(
  messages: readonly NumberedMessage<Message>[],
  originals: readonly string[],
  follows: Follows<Message>,
): readonly NumberedMessage<Message & FileStretch>[] {
  const timed = withCollectorTimes(messages, originals);
  const { isReversed, onlyFalls } = findDirection(timed, originals, follows);
  const ordered = isReversed ? timed.toReversed() : timed;
  let at = ordered.find(([, message]) => message.at !== undefined)?.[1].at;
  let [lastTime, section, paragraph] = [at, 0, 0];
  const placed = ordered.map(([line, message], i) => {
    const previous = ordered[i - 1]?.[0] ?? line;
    const separators = separatorsBetween(originals, previous, line);
    const isSeparated = separators.length > 0;
    const time = message.at;
    const jumpsBack = time !== undefined && time + MAX_REORDERING_MS < (lastTime ?? time);
    if (jumpsBack || separators.some((text) => /\p{L}/u.test(text) && !isOmission(text))) section++;
    if (jumpsBack || isSeparated) paragraph++;
    if (time !== undefined && at !== undefined) {
      const beginsEarlier = isSeparated && jumpsBack && !isRoundedDown(time, at);
      if (time > at || time + 1000 <= at || beginsEarlier || onlyFalls) at = time;
    }
    lastTime = time ?? lastTime;
    return [line, { ...message, at, section, paragraph }] as const;
  });
  return onlyFalls ? placed.toSorted(([, a], [, b]) => (a.at ?? 0) - (b.at ?? 0)) : placed;
}

/** Adds times from the prefixes in `originals` if no message has its own, and otherwise only journald's exact times. */
function withCollectorTimes<Message extends Timed>(
  messages: readonly NumberedMessage<Message>[],
  originals: readonly string[],
): readonly NumberedMessage<Message>[] {
  const textOf = (line: number) => originals[line - 1] ?? '';
  const [ownLine = 0, own] = messages.find(([, { at }]) => at !== undefined) ?? [];
  // A server's own times can be in another time zone.
  const offset = own?.at === undefined ? 0 : own.at - (parseJournalTime(textOf(ownLine)) ?? own.at);
  return messages.map(([line, message]) => {
    if (message.at !== undefined) return [line, message];
    const received = parseJournalTime(textOf(line));
    if (received !== undefined) return [line, { ...message, at: received + offset }];
    return [line, own ? message : { ...message, at: parsePrefixTime(textOf(line)) }];
  });
}

/**
 * Finds out whether a file has its newest line first. Time also falls where the next server's lines begin, so the order
 * of the messages decides, above all of those with the same time. `onlyFalls` is true if the times descend, although
 * lines with the same time are in order.
 */
function findDirection<Message extends Timed>(
  messages: readonly NumberedMessage<Message>[],
  originals: readonly string[],
  follows: Follows<Message>,
): { readonly isReversed: boolean; readonly onlyFalls: boolean } {
  const known = messages.flatMap(([line, message]) =>
    message.at === undefined ? [] : { line, message, at: message.at },
  );
  const pairs = known.slice(1).map((second, i) => [known[i]!, second] as const);
  const falls = pairs.filter(([a, b]) => b.at < a.at && !isRoundedDown(b.at, a.at)).length;
  const rises = pairs.filter(([a, b]) => b.at > a.at);
  const innerRises = rises.filter(
    ([a, b]) => separatorsBetween(originals, a.line, b.line).length === 0,
  );
  if (falls <= innerRises.length) return { isReversed: false, onlyFalls: false };
  const backwardsIn = (some: typeof pairs) =>
    some.reduce(
      (sum, [{ message: a }, { message: b }]) =>
        sum + Number(follows(b, a)) - Number(follows(a, b)),
      0,
    );
  const backwards = backwardsIn(pairs.filter(([a, b]) => a.at === b.at)) || backwardsIn(pairs);
  const isReversed = backwards > 0 || (backwards === 0 && rises.length === 0 && falls > 1);
  return { isReversed, onlyFalls: !isReversed && rises.length === 0 };
}
