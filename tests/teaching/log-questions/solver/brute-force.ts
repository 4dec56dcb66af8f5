/*
 * Tries every tenure that Figure 2 allows. It imports nothing, so that it cannot share a mistake with the procedures.
 * A log is a string with one character for each entry's term.
 */

export interface BruteForceSize {
  readonly servers: number;
  readonly terms: number;
  readonly entries: number;
}

export const toTerms = (log: string): number[] => log.split('').map((term) => parseInt(term, 36));
export const toText = (log: readonly number[]): string =>
  log.map((term) => term.toString(36)).join('');

export function product<T>(choices: readonly (readonly T[])[]): T[][] {
  return choices.reduce<T[][]>(
    (partial, options) => partial.flatMap((chosen) => options.map((option) => [...chosen, option])),
    [[]],
  );
}

const prefixesOf = (log: string) =>
  Array.from({ length: log.length + 1 }, (_, i) => log.slice(0, i));
const isMajority = (count: number, logs: readonly string[]) => 2 * count > logs.length;

export function grantsVote(voter: string, candidate: string): boolean {
  const [own, offered] = [voter.slice(-1), candidate.slice(-1)];
  return offered === own ? candidate.length >= voter.length : offered > own;
}

export const canLead = (logs: readonly string[], log: string): boolean =>
  isMajority(logs.filter((voter) => grantsVote(voter, log)).length, logs);

export const afterAppendEntries = (log: string, sent: string): string =>
  log.startsWith(sent) ? log : sent;

function* everyTenure(
  logs: readonly string[],
  term: number,
  maxEntries: number,
  namesMatter = false,
) {
  for (const [leader, start] of logs.entries()) {
    if (!canLead(logs, start) || (!namesMatter && logs.indexOf(start) < leader)) continue;
    for (let own = start; own.length <= maxEntries; own += term.toString(36)) {
      const sendable = prefixesOf(own);
      const choices = logs.map((log, server) =>
        server === leader
          ? [own]
          : [...new Set(sendable.map((sent) => afterAppendEntries(log, sent)))],
      );
      for (const after of product(choices)) {
        const counted = sendable.findLast(
          (prefix) =>
            prefix.length > start.length &&
            isMajority(after.filter((log) => log.startsWith(prefix)).length, logs),
        );
        yield { leader, after, counted: counted ?? '' };
      }
    }
  }
}

export const pictureKey = (logs: readonly string[]): string => logs.toSorted().join('|');

/** For each picture that can occur: its lowest term, and the longest prefix that a leader may have committed. */
export function everyPicture(size: BruteForceSize) {
  const empty = Array<string>(size.servers).fill('');
  const pictures = new Map([[pictureKey(empty), { logs: empty, lowestTerm: 0, committed: '' }]]);
  for (let term = 1; term <= size.terms; term++) {
    for (const { logs, committed } of structuredClone([...pictures.values()])) {
      for (const { after, counted } of everyTenure(logs, term, size.entries)) {
        const key = pictureKey(after);
        const known = pictures.get(key) ?? { logs: after, lowestTerm: term, committed: '' };
        for (const prefix of [committed, counted])
          if (prefix.length > known.committed.length) known.committed = prefix;
        pictures.set(key, known);
      }
    }
  }
  return pictures;
}

interface DetailedState {
  readonly logs: readonly string[];
  /** The last term in which each server voted or received entries, and the last that it led. */
  readonly terms: readonly number[];
  readonly led: readonly number[];
  readonly committed: string;
}

/** Keeps the servers' names, currentTerms and roles, so it suits only the smallest sizes. */
export function everyDetailedState(size: BruteForceSize): DetailedState[] {
  const zeros = Array<number>(size.servers).fill(0);
  const first = { logs: zeros.map(() => ''), terms: zeros, led: zeros, committed: '' };
  const states = new Map<string, DetailedState>([['', first]]);
  const voteChoices = product(zeros.map(() => [false, true]));
  for (let term = 1; term <= size.terms; term++) {
    for (const { logs, terms, led, committed } of Array.from(states.values())) {
      for (const { leader, after, counted } of everyTenure(logs, term, size.entries, true)) {
        for (const votes of voteChoices) {
          if (!votes[leader] || !isMajority(votes.filter(Boolean).length, logs)) continue;
          if (logs.some((log, i) => votes[i] && !grantsVote(log, logs[leader]!))) continue;
          const next = {
            logs: after,
            terms: terms.map((own, i) => (votes[i] || after[i] !== logs[i] ? term : own)),
            led: led.map((own, i) =>
              i === leader ? term : votes[i] || after[i] !== logs[i] ? 0 : own,
            ),
            committed: counted || committed,
          };
          states.set(
            `${after.join()} ${next.terms.join()} ${next.led.join()} ${next.committed}`,
            next,
          );
        }
      }
    }
  }
  return [...states.values()];
}

/** The logs as they are now, and as they can be after up to `tenures` further tenures. */
export function futurePictures(
  start: readonly string[],
  nextTerm: number,
  tenures: number,
  namesMatter = false,
): (readonly string[])[] {
  const maxEntries = Math.max(...start.map((log) => log.length)) + 1;
  const keyOf = namesMatter ? String : pictureKey;
  const pictures = new Map([[keyOf(start), start]]);
  for (let term = nextTerm; term < nextTerm + tenures; term++)
    for (const logs of Array.from(pictures.values()))
      for (const { after } of everyTenure(logs, term, maxEntries, namesMatter))
        pictures.set(keyOf(after), after);
  return [...pictures.values()];
}

/** The logs with which a server can win an election, now or after up to `tenures` further tenures. */
export function logsOfFutureLeaders(
  start: readonly string[],
  nextTerm: number,
  tenures: number,
): string[] {
  const pictures = futurePictures(start, nextTerm, tenures);
  return [...new Set(pictures.flatMap((logs) => logs.filter((log) => canLead(logs, log))))];
}

/** Every list of logs whose terms do not fall, up to the order of the servers. */
export function everyDrawing({ servers, terms, entries }: BruteForceSize): string[][] {
  const logs = [''];
  for (const log of logs)
    for (let term = toTerms(log).at(-1) ?? 1; term <= terms && log.length < entries; term++)
      logs.push(log + term.toString(36));
  const choose = (count: number, from: number): string[][] =>
    count === 0
      ? [[]]
      : logs
          .slice(from)
          .flatMap((log, i) => choose(count - 1, from + i).map((rest) => [log, ...rest]));
  return choose(servers, 0);
}
