/** Records what the page says at two commits, and prints the lines that differ. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { extractCommit, fail } from './build-commit.mjs';

const FOLDER = resolve('.cache/transcripts');
const RECORDER = 'tests/views/transcript.ts';

function record(
  /** @type {string} */ source,
  /** @type {string} */ file,
  /** @type {RegExp} */ grep,
) {
  const args = ['scripts/program.mjs', RECORDER, file, grep.source];
  execFileSync(process.execPath, args, { cwd: source, stdio: 'inherit' });
}

/** Returns the file with the transcript of a commit, which is cached, or else of the working tree. */
function transcriptOf(/** @type {string | undefined} */ commit, /** @type {RegExp} */ grep) {
  const selection = createHash('sha256').update(grep.source).digest('hex').slice(0, 8);
  const file = join(FOLDER, `${commit ?? 'working-tree'}-${selection}.txt`);
  if (commit === undefined) record('.', file, grep);
  else if (!existsSync(file)) {
    const source = join(FOLDER, `${commit}-source`);
    try {
      extractCommit(commit, source);
      if (!existsSync(join(source, RECORDER))) return null;
      symlinkSync(resolve('node_modules'), join(source, 'node_modules'), 'junction');
      record(source, file, grep);
    } finally {
      rmSync(source, { recursive: true, force: true });
    }
  }
  return file;
}

/** Returns true if the transcripts are identical. Without `after`, it records the working tree. */
export function compareTranscripts(
  /** @type {string} */ before,
  /** @type {string | undefined} */ after,
  /** @type {RegExp} */ grep,
) {
  mkdirSync(FOLDER, { recursive: true });
  const files = [before, after].map(
    (commit) => transcriptOf(commit, grep) ?? fail(`The commit ${commit} has no ${RECORDER}.`),
  );
  const diff = ['--no-pager', 'diff', '--no-index', '--unified=0', ...files];
  const isIdentical = spawnSync('git', diff, { stdio: 'inherit' }).status === 0;
  if (isIdentical) console.log('The transcripts are identical.');
  return isIdentical;
}
