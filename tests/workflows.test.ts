import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** How long `npm run test:all` takes on two cores, which is what GitHub gives a private repository. */
const ALL_TESTS_MINUTES = 57;

/** The name and text of each job that runs tests. */
const testJobs = readdirSync('.github/workflows').flatMap((file) => {
  const [, jobs = ''] = readFileSync(`.github/workflows/${file}`, 'utf8').split(/^jobs:\n/m);
  return jobs
    .split(/^ {2}(?=[\w-]+:$)/m)
    .filter((job) => /npm test|test:\w+|vitest/.test(job))
    .map((job) => [`${job.split(':')[0]} in ${file}`, job] as const);
});

it('The jobs that run tests are found', () => {
  expect(testJobs.map(([name]) => name)).toEqual(
    expect.arrayContaining(['test in ci.yml', 'quick-test in ci.yml', 'publish in release.yml']),
  );
});

it.each(testJobs)('The job %s may take twice as long as all tests', (_, job) => {
  const minutes = Number(/timeout-minutes: (\d+)/.exec(job)?.[1]);
  expect(minutes).toBeGreaterThanOrEqual(2 * ALL_TESTS_MINUTES);
});

it.each(testJobs.filter(([, job]) => job.includes('test:all')))(
  'The job %s installs what the WebKit tests need',
  (_, job) => {
    expect(job).toMatch(/sudo apt-get install .* webkit2gtk-driver xvfb$/m);
  },
);
