import {
  flag,
  isObject,
  list,
  nothing,
  object,
  oneOf,
  refuse,
  some,
  text,
  together,
  usually,
  whole,
  type Reader,
} from '../../core/history/schema.js';
import { bounds } from '../../core/history/run-schema.js';
import type { Claim } from './claim.js';
import { PARTS, type PagePart } from './hidden-parts.js';
import { claimOf, most } from './fields.js';

/** A text, or one for each language: `{ "en": …, "zh": … }`. */
export type Wording = string | Readonly<Record<string, string>>;

export const firstText = (wording: Wording): string =>
  typeof wording === 'string' ? wording : (Object.values(wording)[0] ?? '');

/** An answer to a question, with the feedback for a learner who chooses it. */
export interface Answer {
  /** Identifies the answer in results when it is reworded or moved. Default: its position. */
  readonly id?: number;
  readonly say: Wording;
  readonly right: boolean;
  /** Empty in a test. */
  readonly reply: Wording;
}

/** A node's log in a figure: each entry by its term, null for a gap. */
export interface FigureRow {
  readonly name: string;
  readonly log: readonly (number | null)[];
}

/** The end of a step: a claim that becomes true, or a time in ms. */
export type Until = Claim | { readonly at: number };

/**
 * One idea of a lesson. It gives background and asks a question; after the answer and the learner's action, the run
 * continues until the result is visible.
 */
export interface Step {
  /** Identifies the question in results. Default: its position among the questions. */
  readonly id?: number;
  /** The last visible part of the page. Later parts are still hidden. */
  readonly shows?: PagePart;
  readonly say?: Wording;
  /** Logs shown instead of the run's. */
  readonly figure?: readonly FigureRow[];
  /** Instead of a question: the learner presses the servers that are enough to commit a joint configuration. */
  readonly bet?: boolean;
  readonly ask?: Wording;
  readonly answers?: readonly Answer[];
  /** Points for comparing an answer in the learner's own words. Replaces `answers`. */
  readonly points?: readonly Wording[];
  /** The words on a button for the next command of the agenda, which waits for the learner. */
  readonly do?: Wording;
  /** Default: the step ends after the learner's action. */
  readonly until?: Until;
  /** A summary, shown at the end of the step. */
  readonly seen?: Wording;
}

/** Limits for a lesson: runs, steps in a run, answers or points of a question, rows of a figure. */
const LIMITS = { parts: 9, steps: 50, answers: 4, rows: 9 } as const;

/** A text with a limit in characters, or one for each language. */
export const wording =
  (characters: number): Reader<Wording> =>
  (value, path, ctx) => {
    if (!isObject(value)) return text(characters)(value, path, ctx);
    const languages = Object.keys(value);
    if (languages.length === 0) refuse({ kind: 'wrong', path, expected: 'text' });
    return object(Object.fromEntries(languages.map((one) => [one, text(characters)])))(
      value,
      path,
      ctx,
    );
  };

const words = wording(most.watch);

const id = whole(0, 999);

const answer: Reader<Answer> = together(
  some({ id }) as Reader<Pick<Answer, 'id'>>,
  object<Omit<Answer, 'id'>>({
    say: words,
    right: usually(false, flag),
    reply: usually('', words),
  }),
);

const row = object<FigureRow>({
  name: text(most.title),
  log: list(most.columns, (value, path, ctx) =>
    value === null ? nothing(value, path, ctx) : whole(1, bounds.term)(value, path, ctx),
  ),
});

/** `nodes` is the size of the run's largest cluster. */
export function stepsOf(nodes: number): Reader<readonly Step[]> {
  const claim = claimOf(nodes);
  const time = object({ at: whole(0, most.time) });
  const until: Reader<Until> = (value, path, ctx) =>
    isObject(value) && Object.hasOwn(value, 'at')
      ? time(value, path, ctx)
      : claim(value, path, ctx);
  const step = some<Required<Step>>({
    id,
    shows: oneOf(PARTS, 'page-part'),
    say: words,
    figure: list(LIMITS.rows, row),
    bet: flag,
    ask: words,
    answers: list(LIMITS.answers, answer),
    points: list(LIMITS.answers, words),
    do: words,
    until,
    seen: words,
  }) as Reader<Step>;
  return list(LIMITS.steps, step);
}

export const parts = <T>(part: Reader<T>): Reader<readonly T[]> => list(LIMITS.parts, part);
