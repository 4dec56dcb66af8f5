import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { withBenchBrowser } from './bench-browser.js';
import { measureEngine } from './engine.js';
import { formatMeasurements, reportProgress, type Measurement } from './measurements.js';
import { measureHistory } from './history.js';
import { measureHttp } from './http.js';
import { measureKeys } from './keys.js';
import { measureLinks } from './link-length.js';
import { measurePage } from './page.js';
import { measureSearch } from './search.js';
import { measureStartup } from './startup.js';
import { measureDamagedInputs } from './damaged-inputs.js';
import { measureTraces } from './trace-loading.js';

/** `npm run bench` runs all groups, or those named; `-- --json FILE` also writes the results to a file. */
const groups: Readonly<
  Record<string, () => readonly Measurement[] | Promise<readonly Measurement[]>>
> = {
  engine: measureEngine,
  history: measureHistory,
  keys: measureKeys,
  search: measureSearch,
  link: measureLinks,
  traces: measureTraces,
  page: () => withBenchBrowser(measurePage),
  startup: () => withBenchBrowser(measureStartup),
  strangers: () => withBenchBrowser(measureDamagedInputs),
  http: measureHttp,
};

const { values, positionals } = parseArgs({
  options: { json: { type: 'string' } },
  allowPositionals: true,
});

const measurements: Measurement[] = [];
for (const [name, measure] of Object.entries(groups)) {
  if (positionals.length > 0 && !positionals.includes(name)) continue;
  reportProgress(name);
  // Groups that ran at the same time would slow each other down.
  const measured = await measure();
  console.log(`${formatMeasurements(measured)}\n`);
  measurements.push(...measured);
}
if (values.json !== undefined) {
  const byName = measurements.map(({ name, value, unit }) => [name, { value, unit }]);
  writeFileSync(values.json, `${JSON.stringify(Object.fromEntries(byName), null, 2)}\n`);
}
