/* Compares the sentences of the views with the test's account of the run, and with each other. */
import type { World } from '../../../src/core/simulation/world.js';
import type { Candidacy } from '../run-account.js';
import { contactOf, isStuck, type Account, type Contact } from './account.js';
import type { Statement } from './views.js';

/** One sentence of a statement, with the text before it. */
interface Sentence extends Statement {
  readonly sentence: string;
  readonly earlier: string;
}

/** Returns whether a sentence holds, or null if the check does not apply to it. */
type Check = (one: Sentence, account: Account, all: readonly Sentence[]) => boolean | null;

const SPLIT = /(?<!end a )split vote|splits the vote/i;
const REQUESTS_LOST =
  /(?:cannot|could not) reach a majority|reaches no majority|no majority reachable|no server can reach/;
const REPLIES_LOST = /too few replies|(?:cannot|could not) hear from a majority/i;
const FINAL =
  /election fails|cannot win|no candidate can|has a split vote|too few votes|^no winner/i;
const PROVISIONAL = /for now|while|(?:without|no reply from) S\d/i;
const FAILURES = [SPLIT, REQUESTS_LOST, REPLIES_LOST, FINAL, /has not won|lacks votes/];
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five'];

const serversIn = (text: string): readonly string[] => text.match(/S\d/g) ?? [];
const writesIn = (text: string): readonly string[] => text.match(/x = \d+/g) ?? [];
const isHeadline = ({ view }: Statement): boolean => view === 'playing' || view === 'stepping';
const isFailure = ({ sentence }: Sentence): boolean => FAILURES.some((one) => one.test(sentence));
const worldsOf = ({ since, event }: Statement, { worlds }: Account): readonly World[] =>
  worlds.slice(since, event + 1);

/** Lists the servers that a sentence may be about. "It" can be any server that was named before. */
function subjectsOf({ sentence, earlier }: Sentence): readonly string[] {
  const loser = /(S\d) (?:has not won|cannot win term)/.exec(earlier)?.[1];
  if (loser !== undefined && sentence.includes('too few votes were left')) return [loser];
  if (/^(?:for now, )?its? |too few votes were left/i.test(sentence)) return serversIn(earlier);
  return serversIn(sentence.replace(/(?:without|no reply from) S.*/i, '')).slice(0, 1);
}

/** Lists the elections that a sentence is about. Unless it has a term, that is the latest one of its subject. */
function electionsOf(
  one: Sentence,
  account: Account,
  subjects = subjectsOf(one),
): readonly Candidacy[] {
  const term = one.term ?? /term (\d+)/i.exec(isHeadline(one) ? one.sentence : one.text)?.[1];
  if (term !== undefined)
    return account
      .rivalsIn(Number(term), one.event)
      .filter(({ candidate }) => subjects.length === 0 || subjects.includes(candidate));
  if (one.sentence.includes('in time'))
    return subjects.flatMap(
      (id) =>
        account.candidacies.findLast(
          ({ candidate, end }) => candidate === id && end <= one.event,
        ) ?? [],
    );
  // The event that starts an election also ends the one before it. Only a lack of contact is known from the start.
  const isAboutEnd = SPLIT.test(one.sentence) || /votes?\b|has not won/.test(one.sentence);
  return subjects.flatMap(
    (id) =>
      account.candidacies.findLast(
        ({ candidate, start }) =>
          candidate === id && start.events <= one.event - Number(isAboutEnd),
      ) ?? [],
  );
}

const splitTermOf = (one: Sentence, account: Account): number | undefined =>
  SPLIT.test(one.sentence) ? electionsOf(one, account)[0]?.term : undefined;

const laterWinOf = (one: Sentence, account: Account): Candidacy | undefined =>
  electionsOf(one, account).find(({ hasWon, end }) => hasWon && end > one.event);

const isSplit: Check = (one, account) =>
  SPLIT.test(one.sentence) ? account.wasSplit(splitTermOf(one, account), one.event) : null;

const agreesOnSplit: Check = (one, account, all) => {
  const term = splitTermOf(one, account);
  if (term === undefined) return null;
  if (one.view !== 'Votes') {
    const row = all.findLast(
      (other) => other.view === 'Votes' && other.term === term && other.event <= one.event,
    );
    return SPLIT.test(row?.text ?? '');
  }
  const rivals = account.rivalsIn(term, one.event);
  const mayBeFolded = account
    .rivalsIn(term - 1, one.event)
    .some(
      ({ hasWon, candidate }) => !hasWon && rivals.some((rival) => rival.candidate === candidate),
    );
  return ['Story', 'Space-time'].every((view) => {
    const said = all.filter((other) => other.view === view && isFailure(other));
    if (said.some((other) => splitTermOf(other, account) === term)) return true;
    const explained = new Set(said.flatMap((other) => electionsOf(other, account)));
    return mayBeFolded && !rivals.every((rival) => explained.has(rival));
  });
};

const countsVotes: Check = (one, account) => {
  const win = /(S\d) (?:leads|is elected leader of) term (\d+)\.? with (\d) of/.exec(one.text);
  if (win && one.earlier === '')
    return account
      .rivalsIn(Number(win[2]), one.event)
      .some(
        (rival) =>
          rival.candidate === win[1] &&
          rival.hasWon &&
          Number(win[3]) === (rival.start.servers.length + 1) / 2,
      );
  const counts = [...one.sentence.matchAll(/(S\d(?:(?:, | and )S\d)*) got (\w+) votes?/g)];
  if (counts.length === 0) return null;
  const term = /split vote in term (\d+)/i.exec(one.earlier)?.[1];
  const about = term === undefined ? one : { ...one, term: Number(term) };
  return counts.every(([, ids = '', count = '']) =>
    serversIn(ids).every((id) =>
      electionsOf(about, account, [id]).some((election) =>
        // A row of Story may include the votes that were still on their way.
        [one.since, one.event, one.view === 'Story' ? Infinity : one.event].some(
          (event) =>
            account.votersOf(election, event).length === (Number(count) || NUMBERS.indexOf(count)),
        ),
      ),
    ),
  );
};

/** Returns the contact that a sentence claims, and the contacts that its subject had in the time that it describes. */
function contactsOf(
  one: Sentence,
  account: Account,
): { claimed: Contact; actual: readonly Contact[] } | null {
  const isAboutReplies = REPLIES_LOST.test(one.sentence);
  if (!isAboutReplies && !REQUESTS_LOST.test(one.sentence)) return null;
  const claimed = isAboutReplies ? 'replies-lost' : 'requests-lost';
  if (one.view === 'Votes' || one.sentence.includes('could not')) {
    const actual = electionsOf(one, account).flatMap((election) =>
      account.worldsOf(election, one.event).map((world) => contactOf(world, election.candidate)),
    );
    return { claimed, actual };
  }
  const subjects = subjectsOf(one);
  const actual = worldsOf(one, account).flatMap((world): readonly Contact[] => {
    if (subjects.length > 0) return subjects.map((id) => contactOf(world, id));
    const contacts = world.servers
      .filter(({ status }) => status === 'up')
      .map(({ id }) => contactOf(world, id));
    return [
      (['connected', 'replies-lost'] as const).find((best) => contacts.includes(best)) ??
        'requests-lost',
    ];
  });
  return { claimed, actual };
}

const lacksContact: Check = (one, account) =>
  contactsOf(one, account)?.actual.some((contact) => contact !== 'connected') ?? null;

const hasDirection: Check = (one, account, all) => {
  const contacts = contactsOf(one, account);
  return contacts && lacksContact(one, account, all)
    ? contacts.actual.includes(contacts.claimed)
    : null;
};

const isFinal: Check = (one, account) => {
  const context = isHeadline(one) && !SPLIT.test(one.text) ? one.sentence : one.text;
  return FINAL.test(one.sentence) && !PROVISIONAL.test(context)
    ? laterWinOf(one, account) === undefined
    : null;
};

/** A view that has reported a failure must explain the win, unless the next action leaves it no time, or two leaders or an inherited write need the headline's one reason. */
const explainsWin: Check = (one, account, all) => {
  const win =
    (isHeadline(one) || one.view === 'Story') && isFailure(one) && laterWinOf(one, account);
  if (!win) return null;
  const nextAction = account.worlds.slice(win.end).find(({ event }) => event.kind === 'command');
  const later = all.filter(
    ({ view, event }) =>
      view === one.view && event >= win.end && event < (nextAction?.events ?? Infinity),
  );
  // An action in the same millisecond replaces a playing headline before it has told the win.
  const isInterrupted =
    one.view === 'playing' && nextAction?.time === account.worlds[win.end]?.time;
  // Playback does not tell a win while a later election is under way.
  const isUntold =
    one.view === 'playing' && !later.some(({ text }) => text.startsWith(win.candidate));
  return later.length === 0 || isInterrupted || isUntold
    ? null
    : later.some(
        ({ text }) =>
          text.includes(`${win.candidate} regained contact`) ||
          /acts? as (a leader|leaders)|from an earlier term|every possible winner|safe on a majority/.test(
            text,
          ),
      );
};

/** A late refusal may add a server to a reason, which does not make it another reason. */
const reasonIn = ({ text }: Statement): string => text.replaceAll(/S\d(?:(?:, | and )S\d)*/g, 'S');

const keepsReason: Check = (one, account, all) => {
  if (one.view !== 'Votes' || one.earlier !== '') return null;
  const before = all.findLast(
    ({ view, term, event }) => view === 'Votes' && term === one.term && event < one.event,
  );
  if (before === undefined || before.text.startsWith('undecided')) return null;
  return (
    reasonIn(before) === reasonIn(one) ||
    account.rivalsIn(one.term, one.event).some(({ end }) => end >= one.event)
  );
};

const isWriteStuck: Check = (one, account) => {
  if (!/cannot commit|stuck at|has no majority for/.test(one.sentence)) return null;
  const [leader] = serversIn(one.sentence);
  return (leader === undefined ? subjectsOf(one) : [leader]).some((id) =>
    worldsOf(one, account).some((world) =>
      [undefined, ...writesIn(one.sentence)].every((write) => isStuck(world, id, write)),
    ),
  );
};

const isWriteLost: Check = ({ sentence, event }, account) => {
  if (
    !/(?:x = \d+|\(entry \d+\)|writes|uncommitted entries)(?:: it|: they)? (?:is|are) lost/.test(
      sentence,
    )
  )
    return null;
  const lost = account.lostWrites(event);
  const count = Number(/(\d+) (?:writes|uncommitted)/.exec(sentence)?.[1] ?? 1);
  const clause = sentence.split('; ').find((one) => one.includes(' lost'))!;
  return lost.length >= count && writesIn(clause).every((write) => lost.includes(write));
};

const hasSteppedDown: Check = (one, account) => {
  const { sentence, since, event } = one;
  const [, forced, tense] = /(?:forced (S\d) to step|step(s|ped)) down/.exec(sentence) ?? [];
  if ((forced ?? tense) === undefined) return null;
  const ids = forced === undefined ? subjectsOf(one) : [forced];
  const last = account.stepDowns.findLast((step) => ids.includes(step.id) && step.event <= event);
  if (last === undefined || (tense === 's' && one.view !== 'playing' && last.event < since))
    return false;
  const term = /(?:sees|saw) term (\d+)/.exec(sentence)?.[1];
  if (term !== undefined) return last.sawTerm === Number(term);
  if (/too few|contact with only/.test(sentence)) return last.sawTerm === null;
  return !sentence.includes('term') || last.sawTerm !== null;
};

export const CHECKS = {
  'false split vote': isSplit,
  'disputed split vote': agreesOnSplit,
  'wrong vote count': countsVotes,
  'wrong direction': hasDirection,
  'false lack of contact': lacksContact,
  'final failure before a win': isFinal,
  'unexplained win': explainsWin,
  'changed reason': keepsReason,
  'false stuck write': isWriteStuck,
  'false lost write': isWriteLost,
  'false step-down': hasSteppedDown,
} as const;

export interface Verdict extends Statement {
  readonly kind: string;
  readonly holds: boolean;
}

/** Adds the term to a split vote in Space-time: the latest one in which all the marked servers were candidates. */
function withTerm(one: Statement, all: readonly Statement[], account: Account): Statement {
  const isMarker = ({ view, event, text }: Statement): boolean =>
    view === 'Space-time' && event === one.event && SPLIT.test(text);
  if (!isMarker(one)) return one;
  const marked = all.filter(isMarker).flatMap(({ text }) => serversIn(text).slice(0, 1));
  const terms = account.candidacies
    .map(({ term }) => term)
    // A server that is cut off can start an election in an old term much later.
    .toSorted((a, b) => a - b)
    .filter((term) =>
      marked.every((id) =>
        account.rivalsIn(term, one.event).some(({ candidate }) => candidate === id),
      ),
    );
  return {
    ...one,
    term: terms.findLast((term) => account.wasSplit(term, one.event)) ?? terms.at(-1) ?? 0,
  };
}

/** Checks every sentence. A sentence that a view repeats with the same verdict counts once. */
export function judge(statements: readonly Statement[], account: Account): readonly Verdict[] {
  const all = statements
    .map((one) => withTerm(one, statements, account))
    .flatMap((statement) =>
      statement.text
        .trim()
        .split(/(?<=[.?])\s+/)
        .map((sentence, i, sentences) => ({
          ...statement,
          sentence,
          earlier: sentences.slice(0, i).join(' '),
        })),
    );
  const verdicts = new Map<string, Verdict>();
  for (const one of all)
    for (const [kind, check] of Object.entries(CHECKS)) {
      const holds = check(one, account, all);
      if (holds === null) continue;
      const key = [kind, holds, one.view, one.term, one.sentence].join();
      if (!verdicts.has(key)) verdicts.set(key, { ...one, kind, holds });
    }
  return [...verdicts.values()];
}
