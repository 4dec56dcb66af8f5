import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sheetNameAt } from './contact-sheets.js';
import { describeChange, type ViewChange } from './view-changes.js';

const PRINTED_CHANGES = 24;

/** Prints the largest changes and all errors. The file `index.txt` lists every change with its full-size pictures. */
export function reportChanges(
  changes: readonly ViewChange[],
  errors: readonly string[],
  folder: string,
): void {
  const lines = changes.map((change, i) => `${sheetNameAt(i)}  ${describeChange(change)}`);
  const entries = changes.map(({ before, after }, i) =>
    [lines[i], before, after].filter(Boolean).join('\n  '),
  );
  writeFileSync(join(folder, 'index.txt'), [...errors, ...entries, ''].join('\n'));
  for (const line of lines.slice(0, PRINTED_CHANGES)) console.log(line);
  for (const error of errors) console.error(error);
  if (changes.length > 0)
    console.log(`The contact sheets and the full list (index.txt) are in ${folder}.`);
}
