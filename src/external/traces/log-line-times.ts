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

/**
 * Gives each message of a log file a time: its own or, if no message has one, that of its prefix in `originals`. A
 * message without a time gets that of the message before it. A file with the newest line first is reversed.
 */
export function withTimes<Message extends { readonly at: number | undefined }>(
  messages: readonly (readonly [line: number, message: Message])[],
  originals: readonly string[],
): readonly (readonly [line: number, message: Message])[] {
  const hasOwn = messages.some(([, { at }]) => at !== undefined);
  const times = messages.map(([line, { at }]) =>
    hasOwn ? at : parsePrefixTime(originals[line - 1] ?? ''),
  );
  const known = times.filter((time) => time !== undefined);
  const changes = known
    .slice(1)
    .map((time, i) => time - known[i]!)
    .filter((ms) => ms !== 0);
  if (changes.length > 1 && changes.every((ms) => ms < 0))
    return withTimes(messages.toReversed(), originals);
  let at = times.find((time) => time !== undefined);
  return messages.map(([line, message], i) => {
    const time = times[i];
    // Some timestamps are rounded down to whole seconds, which must not move time backwards.
    if (time !== undefined && at !== undefined && (time > at || time + 1000 <= at)) at = time;
    return [line, { ...message, at }];
  });
}
