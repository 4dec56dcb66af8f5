import { env } from 'node:process';

/** The command line of a program: `npm run …` in a checkout, otherwise the package's. */
export function calledAs(program: string): string {
  return env['npm_lifecycle_event'] === program
    ? `npm run -s ${program} --`
    : `npx raftarium ${program.replace(/:.*/, '')}`;
}
