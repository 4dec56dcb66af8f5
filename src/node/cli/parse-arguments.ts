import { parseArgs, type ParseArgsConfig } from 'node:util';
import type { CliOutput } from './output.js';

/** For commands with positional arguments. Prints the problem and returns null if they cannot be read. */
export function parseArguments<Options extends NonNullable<ParseArgsConfig['options']>>(
  args: readonly string[],
  options: Options,
  err: CliOutput['err'],
): ReturnType<typeof parseArgs<{ options: Options; allowPositionals: true }>> | null {
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    err(`${(error as Error).message}\nSee --help.`);
    return null;
  }
}
