import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** An upper bound for either the unit or the browser tests on two cores, which GitHub gives a private repository. */
const LONGEST_STAGE_MINUTES = 40;

/** The package with WebKit's driver in each of GitHub's images. */
const WEBKIT_PACKAGES: Record<string, string> = {
  'ubuntu-24.04': 'webkit2gtk-driver',
  'ubuntu-26.04': 'webkitgtk-webdriver',
};

const jobs = readdirSync('.github/workflows').flatMap((file) => {
  const [, texts = ''] = readFileSync(`.github/workflows/${file}`, 'utf8').split(/^jobs:\n/m);
  return texts
    .split(/^ {2}(?=[\w-]+:$)/m)
    .map((text) => ({ name: `${text.split(':')[0]} in ${file}`, text }));
});

const jobsWith = (pattern: RegExp) => jobs.filter(({ text }) => pattern.test(text));
const namesOfJobsWith = (pattern: RegExp) => jobsWith(pattern).map(({ name }) => name);

it.each([
  ['lint', ['types-and-lint in ci.yml']],
  ['test:unit', ['unit-test in ci.yml', 'unit-test in full-size.yml']],
  ['test:browser', ['browser-test in ci.yml', 'browser-test in full-size.yml']],
])('`npm run %s` runs only in the jobs %j', (script, names) => {
  expect(namesOfJobsWith(new RegExp(`npm run ${script}`))).toEqual(names);
});

it('Only the scheduled workflow runs the tests at full size', () => {
  expect(readFileSync('.github/workflows/full-size.yml', 'utf8')).toMatch(/^ {2}schedule:$/m);
  expect(namesOfJobsWith(/SOAK: /)).toEqual([
    'unit-test in full-size.yml',
    'browser-test in full-size.yml',
  ]);
});

it('All jobs at full size use the seed that one job has chosen', () => {
  expect(
    namesOfJobsWith(/needs: choose-seed\n[^]*SEED: \$\{\{ needs\.choose-seed\.outputs\.seed \}\}/),
  ).toEqual(namesOfJobsWith(/SOAK: /));
});

it('The type check runs once in CI, and once before the page is published', () => {
  expect(namesOfJobsWith(/npm run typecheck/)).toEqual([
    'types-and-lint in ci.yml',
    'publish in publish.yml',
  ]);
});

it('The page is deployed only after the type check and the quick tests', () => {
  const steps = jobsWith(/deploy-pages/).map(({ text }) =>
    text.match(/run: npm (run typecheck|test)$|deploy-pages/gm),
  );
  expect(steps).toEqual([['run: npm run typecheck', 'run: npm test', 'deploy-pages']]);
});

it('The package is published only after the jobs of ci.yml', () => {
  expect(namesOfJobsWith(/uses: \.\/\.github\/workflows\/ci\.yml/)).toEqual(['ci in release.yml']);
  expect(jobsWith(/npm publish/)).toMatchObject([{ text: expect.stringContaining('needs: ci\n') }]);
});

it.each(jobsWith(/npm test|test:\w+/))('The job $name has twice the time it needs', ({ text }) => {
  const minutes = Number(/timeout-minutes: (\d+)/.exec(text)?.[1]);
  expect(minutes).toBeGreaterThanOrEqual(2 * LONGEST_STAGE_MINUTES);
});

it('Every job on Ubuntu names its version', () => {
  expect(namesOfJobsWith(/ubuntu-(?!\d)/)).toEqual([]);
});

// The build takes preview pictures in a browser.
it.each(jobsWith(/test:browser|npm run build/))(
  'The job $name installs a Chinese font',
  ({ text }) => {
    expect(text).toMatch(/apt-get install .* fonts-wqy-microhei\b/);
  },
);

it.each(jobsWith(/test:browser/))('The job $name installs its image’s WebKit', ({ text }) => {
  const [, image = ''] = /runs-on: (.+)/.exec(text) ?? [];
  expect(text).toMatch(new RegExp(`apt-get install .* ${WEBKIT_PACKAGES[image]} xvfb$`, 'm'));
});
