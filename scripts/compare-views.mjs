/** Draws the views of `tests/views` at two commits, and reports which of them differ. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { buildCommit, buildSite, fail, findCommit } from './build-commit.mjs';
import { buildProgram } from './bundle.mjs';
import { compareTranscripts } from './compare-transcripts.mjs';

const USAGE = `npm run compare-views -- [BEFORE] [AFTER] [--stops [--lang zh] | --transcript] [--grep NAME]

BEFORE and AFTER are commits. They default to HEAD and the working tree.
--stops draws every scenario stop and lesson step on a projector, a laptop and a phone.
--lang sets the language of those views. The default is en.
--transcript draws nothing, and prints what the page says differently in scenarios, lessons and random runs.
--grep picks the names that match a regular expression. With --stops, names look like
  scenario-figure-8-projector-en or lesson-write-phone-en.`;

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      options: {
        grep: { type: 'string', short: 'g', default: '.' },
        stops: { type: 'boolean', default: false },
        transcript: { type: 'boolean', default: false },
        lang: { type: 'string' },
      },
      allowPositionals: true,
    });
    const { grep, stops, transcript, lang } = values;
    const [before = 'HEAD', after, ...rest] = positionals;
    if (rest.length > 0 || (lang !== undefined && !stops) || (stops && transcript)) fail(USAGE);
    const selection = { stops, language: lang ?? 'en', grep: new RegExp(grep, 'i') };
    return { before: findCommit(before), after: after && findCommit(after), selection, transcript };
  } catch {
    return fail(USAGE);
  }
}

const { before, after, selection, transcript } = readArguments();
if (transcript) process.exit(compareTranscripts(before, after, selection.grep) ? 0 : 1);
console.log('Building both pages…');
const afterSite = {
  folder: after ? buildCommit(after) : buildSite('.', resolve('.cache/views/working-tree')),
  // A commit that is compared with itself is drawn again, which shows whether its pictures are reproducible.
  cacheKey: after && after !== before ? after : null,
};
const beforeSite = { folder: buildCommit(before), cacheKey: before };

/** @type {typeof import('../tests/views/compare-sites.js')} */
const { compareSites } = await import(
  pathToFileURL(await buildProgram('tests/views/compare-sites.ts')).href
);
if (!(await compareSites(beforeSite, afterSite, selection))) process.exitCode = 1;
