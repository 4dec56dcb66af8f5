import { firstLineOf, type CaseDescription, type CaseResult } from './case-result.js';
import { CASES } from './cases.js';
import { checkTexts } from './check-texts.js';

const REMINDER_SECONDS = 15;

/** Prints a line for each finished case, and says what it waits for when a case takes long. */
export class CheckProgress {
  readonly #print: (line: string) => void;
  readonly #cases: readonly CaseDescription[];
  readonly #timer = setInterval(() => this.#remind(), REMINDER_SECONDS * 1000);
  readonly #explanations = new Set<string>();
  #finished = 0;
  #waitedSeconds = 0;
  #isSlow = false;

  constructor(print: (line: string) => void, cases: readonly CaseDescription[] = CASES) {
    this.#cases = cases;
    this.#print = print;
  }

  /** Prints a case's result. Results must be passed in the order of the cases. */
  show(result: CaseResult): void {
    if (result.stage !== this.#cases[this.#finished - 1]?.stage)
      this.#print(checkTexts.stages[result.stage]);
    this.#printRow(checkTexts.verdicts[result.verdict], result.title);
    // In a slow check, print the reason now, because the final report is minutes away.
    if (result.verdict === 'undecided' && this.#isSlow)
      this.#explainOnce(firstLineOf(result.reason));
    this.#finished++;
    this.#waitedSeconds = 0;
    this.#timer.refresh();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #remind(): void {
    const awaited = this.#cases[this.#finished];
    if (awaited === undefined) return;
    this.#waitedSeconds += REMINDER_SECONDS;
    const left = this.#cases.length - this.#finished;
    this.#printRow('…', checkTexts.stillWaiting(awaited.title, this.#waitedSeconds, left));
    this.#explainOnce(checkTexts.timerAdvice);
    this.#isSlow = true;
  }

  #explainOnce(sentence: string): void {
    if (!this.#explanations.has(sentence)) this.#printRow('', sentence);
    this.#explanations.add(sentence);
  }

  #printRow(status: string, text: string): void {
    this.#print(`  ${status.padEnd(9)}  ${text}`);
  }
}
