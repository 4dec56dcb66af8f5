import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTempFolder } from '../http/in-process-cluster.js';

/** The command that starts a copy of the example node, with each text replaced by the other of its pair. */
export function editedExampleCommand(...edits: readonly (readonly [string, string])[]): string[] {
  let source = readFileSync('examples/node.mjs', 'utf8');
  for (const [text, replacement] of edits) {
    if (!source.includes(text)) throw new Error(`The example does not contain "${text}".`);
    source = source.replaceAll(text, replacement);
  }
  const file = join(createTempFolder(), 'node.mjs');
  writeFileSync(file, source);
  return [process.execPath, file];
}
