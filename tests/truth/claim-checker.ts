import { formatPhrase, type Phrase, type PhraseTemplates } from '../../src/i18n/phrases.js';
import { splitSentences, type Claim, type Statement } from './claims.js';
import type { Scene } from './scene.js';

/** The results for one sentence. */
export interface ClaimResult {
  readonly sentence: string;
  /** The number of times it appeared, and the number of times it was false. */
  readonly occurrences: number;
  readonly failures: number;
  /** The first false cases, each from another run. */
  readonly examples: readonly Example[];
}

interface Example {
  readonly run: string;
  readonly event: number;
  readonly text: string;
}

type MutableResult = { -readonly [Field in keyof ClaimResult]: ClaimResult[Field] };

/** For each sentence. */
const MAX_EXAMPLES = 3;

/** Checks every sentence against the events, and counts the results. */
export class ClaimChecker {
  readonly #claims: readonly Claim[];
  readonly #texts: PhraseTemplates | null;
  readonly #results = new Map<Claim, MutableResult>();
  readonly #unmatched = new Map<string, string>();
  /** Cache of recognized sentences, because most of them are repeated. */
  readonly #matchCache = new Map<string, { claim: Claim; said: readonly unknown[] } | null>();

  /** With a language's texts, unknown sentences are also reported in words. */
  constructor(claims: readonly Claim[], texts: PhraseTemplates | null = null) {
    this.#claims = claims;
    this.#texts = texts;
    for (const claim of claims) {
      this.#results.set(claim, {
        sentence: claim.sentence,
        occurrences: 0,
        failures: 0,
        examples: [],
      });
    }
  }

  get results(): readonly ClaimResult[] {
    return [...this.#results.values()];
  }

  /** Sentences that match no claim, or several. One of each kind. */
  get unmatched(): readonly string[] {
    return [...this.#unmatched.values()];
  }

  /** Checks a text about an event. After the first sentence, `scene.subject` refers to that sentence's node. */
  check(text: string | readonly Phrase[], scene: Scene, run: string): void {
    const sentences = typeof text === 'string' ? splitSentences(text) : text;
    sentences.forEach((sentence, i) => {
      const found = this.#match(sentence);
      if (found === null) {
        const kind =
          typeof sentence === 'string' ? sentence.replaceAll(/\d+/g, '0') : sentence.text;
        if (!this.#unmatched.has(kind)) this.#unmatched.set(kind, this.#describe(sentence));
        return;
      }
      const { claim, said } = found;
      if (i === 0) scene.titleValues = said;
      const result = this.#results.get(claim) as MutableResult;
      result.occurrences++;
      if (isConfirmed(claim, scene, said)) return;
      result.failures++;
      if (result.examples.length < MAX_EXAMPLES && result.examples.at(-1)?.run !== run) {
        const example = {
          run,
          event: scene.after.events,
          text: sentences.map((one) => this.#describe(one)).join(' '),
        };
        result.examples = [...result.examples, example];
      }
    });
  }

  /** `leads: S1 leads term 2.` */
  #describe(statement: Statement): string {
    if (typeof statement === 'string') return statement;
    return `${statement.text}: ${this.#texts === null ? JSON.stringify(statement.values) : formatPhrase(this.#texts, statement)}`;
  }

  #match(sentence: Statement) {
    const key = typeof sentence === 'string' ? sentence : sentence.text;
    const cached = this.#matchCache.get(key);
    if (cached !== undefined)
      return cached === null || typeof sentence === 'string'
        ? cached
        : { claim: cached.claim, said: [sentence.values] };
    const found = this.#claims.flatMap((claim) => {
      const said = claim.read(sentence);
      return said === null ? [] : [{ claim, said }];
    });
    const only = found.length === 1 ? (found[0] ?? null) : null;
    this.#matchCache.set(key, only);
    return only;
  }
}

/** A claim that needs a message or a server which the event lacks throws an error. Its sentence does not belong there. */
function isConfirmed(claim: Claim, scene: Scene, values: readonly unknown[]): boolean {
  try {
    return claim.holds?.(scene, values) === true;
  } catch {
    return false;
  }
}
