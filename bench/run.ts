import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { buildCommit, findCommit } from '../scripts/build-commit.mjs';
import { withBenchBrowser, type BenchBrowser } from './bench-browser.js';
import { measureEngine } from './engine.js';
import { formatMeasurements, reportProgress, type Measurement } from './measurements.js';
import { measureComparedRuns } from './compared-runs.js';
import { measureHandOut } from './hand-out.js';
import { measureHistory } from './history.js';
import { measureHttp } from './http.js';
import { measureKeys } from './keys.js';
import { measureLinks } from './link-length.js';
import { measureLinkStartup } from './link-startup.js';
import { measureLongRuns } from './long-run.js';
import { measureMarking } from './marking.js';
import { measurePage } from './page.js';
import { measurePhone } from './phone.js';
import { measureSafeSearch, measureSearch } from './search.js';
import { measureStartup } from './startup.js';
import { measureDamagedInputs } from './damaged-inputs.js';
import { measureTraces } from './trace-loading.js';

const { values, positionals } = parseArgs({
  options: { json: { type: 'string' }, against: { type: 'string', default: 'de04fa86' } },
  allowPositionals: true,
});

/** Runs a group that compares the page with the latest release, or with `--against COMMIT`. */
function compareWithRelease(
  measure: (bench: BenchBrowser, releaseFolder: string) => Promise<readonly Measurement[]>,
): Promise<readonly Measurement[]> {
  const commit = values.against;
  reportProgress(`building ${commit}`);
  const folder = buildCommit(findCommit(commit));
  return withBenchBrowser((bench) => measure(bench, folder));
}

/** `npm run bench` runs all groups, or those named; `-- --json FILE` also writes the results to a file. */
const groups: Readonly<
  Record<string, () => readonly Measurement[] | Promise<readonly Measurement[]>>
> = {
  engine: measureEngine,
  history: measureHistory,
  keys: measureKeys,
  search: () => [...measureSearch(), measureSafeSearch()],
  link: measureLinks,
  traces: measureTraces,
  page: () => withBenchBrowser(measurePage),
  long: () => withBenchBrowser(measureLongRuns),
  phone: () => compareWithRelease(measurePhone),
  startup: () =>
    compareWithRelease(async (bench, release) => [
      ...(await measureStartup(bench, release)),
      ...(await measureLinkStartup(bench, release)),
    ]),
  marking: () => withBenchBrowser(measureMarking),
  'hand-out': () => withBenchBrowser(measureHandOut),
  'what-if': () => withBenchBrowser(measureComparedRuns),
  strangers: () => withBenchBrowser(measureDamagedInputs),
  http: measureHttp,
};

const measurements: Measurement[] = [];
for (const [name, measure] of Object.entries(groups)) {
  if (positionals.length > 0 && !positionals.includes(name)) continue;
  reportProgress(name);
  // Run one group at a time, so that the groups do not slow each other down.
  const measured = await measure();
  console.log(`${formatMeasurements(measured)}\n`);
  measurements.push(...measured);
}
if (values.json !== undefined) {
  const byName = measurements.map(({ name, value, unit }) => [name, { value, unit }]);
  writeFileSync(values.json, `${JSON.stringify(Object.fromEntries(byName), null, 2)}\n`);
}
