import { env } from 'node:process';

/** For help texts: `npm run -s judge --` in a checkout, otherwise `npx raftarium judge`. */
export function calledAs(program: string): string {
  return env['npm_lifecycle_event'] === program
    ? `npm run -s ${program} --`
    : `npx raftarium ${program.replace(/:.*/, '')}`;
}
