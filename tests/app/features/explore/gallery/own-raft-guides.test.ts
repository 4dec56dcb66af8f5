import { expect, it } from 'vitest';
import { RAFT_IMPLEMENTER_GUIDES } from '../../../../../src/app/features/explore/gallery/own-raft-guides.js';

it.each([
  ['your-own-run.md', 'recordings.md'],
  ['recordings.md', 'your-own-run.md'],
] as const)('The downloaded %s links to the %s beside it', (name, other) => {
  const paths = Array.from(
    RAFT_IMPLEMENTER_GUIDES[name].matchAll(/\]\(([^#)]+)/g),
    ([, path]) => path,
  );
  expect(new Set(paths.filter((path) => path?.endsWith(other)))).toEqual(new Set([other]));
});
