import { resolve } from 'node:path';
import { env } from 'node:process';

/**
 * Resolves a path against the folder in which the user ran the command. npm starts scripts in the folder of
 * package.json instead.
 */
export const resolveUserPath = (name: string): string => resolve(env['INIT_CWD'] ?? '', name);
