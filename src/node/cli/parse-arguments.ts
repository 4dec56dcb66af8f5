import { parseArgs, type ParseArgsConfig } from 'node:util';
import type { CliOutput } from './output.js';

/** Parses options and positional arguments. If they are invalid, prints the problem and returns null. */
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
