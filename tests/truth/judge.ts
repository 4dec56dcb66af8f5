import { inWords, type Saying, type Texts } from '../../src/i18n/texts.js';
import { sentencesOf, type Claim, type Heard } from './claims.js';
import type { Scene } from './scene.js';

/** The results for one sentence. */
export interface Finding {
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

type Growing = { -readonly [Field in keyof Finding]: Finding[Field] };

/** For each sentence. */
const EXAMPLES = 3;

/** Checks every sentence against the events, and counts the results. */
export class Judge {
  readonly #claims: readonly Claim[];
  readonly #texts: Texts | null;
  readonly #findings = new Map<Claim, Growing>();
  readonly #unknown = new Map<string, string>();
  /** Cache of recognized sentences, because most of them are repeated. */
  readonly #read = new Map<string, { claim: Claim; said: readonly unknown[] } | null>();

  /** With a language's texts, unknown sentences are also reported in words. */
  constructor(claims: readonly Claim[], texts: Texts | null = null) {
    this.#claims = claims;
    this.#texts = texts;
    for (const claim of claims) {
      this.#findings.set(claim, {
        sentence: claim.sentence,
        occurrences: 0,
        failures: 0,
        examples: [],
      });
    }
  }

  get findings(): readonly Finding[] {
    return [...this.#findings.values()];
  }

  /** Sentences that match no claim, or several. One of each kind. */
  get unknown(): readonly string[] {
    return [...this.#unknown.values()];
  }

  /** Checks a text about an event. After the first sentence, `scene.subject` refers to that sentence's node. */
  hear(text: string | readonly Saying[], scene: Scene, run: string): void {
    const sentences = typeof text === 'string' ? sentencesOf(text) : text;
    sentences.forEach((sentence, i) => {
      const found = this.#find(sentence);
      if (found === null) {
        const kind =
          typeof sentence === 'string' ? sentence.replaceAll(/\d+/g, '0') : sentence.text;
        if (!this.#unknown.has(kind)) this.#unknown.set(kind, this.#named(sentence));
        return;
      }
      const { claim, said } = found;
      if (i === 0) scene.title = said;
      const finding = this.#findings.get(claim) as Growing;
      finding.occurrences++;
      if (claim.holds?.(scene, said) === true) return;
      finding.failures++;
      if (finding.examples.length < EXAMPLES && finding.examples.at(-1)?.run !== run) {
        const example = {
          run,
          event: scene.after.events,
          text: sentences.map((one) => this.#named(one)).join(' '),
        };
        finding.examples = [...finding.examples, example];
      }
    });
  }

  /** `leads: S1 leads term 2.` */
  #named(heard: Heard): string {
    if (typeof heard === 'string') return heard;
    return `${heard.text}: ${this.#texts === null ? JSON.stringify(heard.values) : inWords(this.#texts, heard)}`;
  }

  #find(sentence: Heard) {
    const key = typeof sentence === 'string' ? sentence : sentence.text;
    const known = this.#read.get(key);
    if (known !== undefined)
      return known === null || typeof sentence === 'string'
        ? known
        : { claim: known.claim, said: [sentence.values] };
    const found = this.#claims.flatMap((claim) => {
      const said = claim.read(sentence);
      return said === null ? [] : [{ claim, said }];
    });
    const only = found.length === 1 ? (found[0] ?? null) : null;
    this.#read.set(key, only);
    return only;
  }
}
