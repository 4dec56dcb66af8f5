/** A time in a log: date and time separated by `T` or a space, optionally with a time zone. */
const TIME =
  /(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d)[T ](?<hours>\d\d):(?<minutes>\d\d):(?<seconds>\d\d(?:[.,]\d+)?)(?:(?<sign>[+-])(?<ahead>\d\d):?(?<more>\d\d))?/;

/** The first time in a text, in ms since 1970 with a fraction; undefined if there is none. */
export function parseDateTime(text: string): number | undefined {
  const groups = TIME.exec(text)?.groups;
  if (groups === undefined) return undefined;
  const part = (name: string) => Number(groups[name] ?? 0);
  const zone = (part('ahead') * 60 + part('more')) * (groups['sign'] === '-' ? -1 : 1);
  const minutes =
    (daysSinceEpoch(part('year'), part('month'), part('day')) * 24 + part('hours')) * 60 +
    part('minutes') -
    zone;
  return minutes * 60_000 + Number(groups['seconds']?.replace(',', '.')) * 1000;
}

/** Days since 1970. Years start in March here, so that the leap day comes last. */
function daysSinceEpoch(year: number, month: number, day: number): number {
  const years = month > 2 ? year : year - 1;
  const months = (month + 9) % 12;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return years * 365 + leapDays + Math.floor((months * 153 + 2) / 5) + day - 719_469;
}

/**
 * Parses a date string or number as a time in ms. `perMs` is the assumed number of units per ms. If that gives a date
 * thousands of years ahead, the number is read as ms, µs or ns instead.
 */
export function parseTimestamp(value: unknown, perMs: number): number | undefined {
  const number = typeof value === 'string' && /^[\d.]+$/.test(value) ? Number(value) : value;
  if (typeof number === 'string') return parseDateTime(number);
  if (typeof number !== 'number' || !Number.isFinite(number)) return undefined;
  const finer = EPOCH_UNITS.find((unit) => unit.perMs > perMs && number >= unit.from);
  return number / (finer?.perMs ?? perMs);
}

/** The units of Unix timestamps, each with the smallest value that is taken to be in that unit. */
const EPOCH_UNITS = [
  { from: 1e17, perMs: 1e6 },
  { from: 1e14, perMs: 1000 },
  { from: 1e11, perMs: 1 },
] as const;

export const TIME_UNITS_PER_MS = { seconds: 0.001, ms: 1 } as const;
