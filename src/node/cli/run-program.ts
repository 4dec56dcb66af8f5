import { Complaint } from '../http/options.js';
import { complain } from '../http/printing.js';

/** Runs a program with its arguments. Prints a complaint as one sentence, and ends with exit code 1. */
export async function runProgram(run: (args: readonly string[]) => Promise<void>): Promise<void> {
  try {
    await run(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof Complaint)) throw error;
    complain(error.message);
    process.exitCode = 1;
  }
}
