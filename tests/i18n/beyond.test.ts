import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { enBeyond } from '../../src/i18n/en/capabilities/all.js';
import { leadership } from '../../src/i18n/en/capabilities/leadership.js';
import { members } from '../../src/i18n/en/capabilities/members.js';
import { otherRafts } from '../../src/i18n/en/capabilities/other-rafts.js';
import { snapshots } from '../../src/i18n/en/capabilities/snapshots.js';
import { violations } from '../../src/i18n/en/capabilities/violations.js';
import { enCapabilities } from '../../src/i18n/en/capabilities.js';
import { enFacts } from '../../src/i18n/en/facts.js';
import { enMistakes } from '../../src/i18n/en/mistakes.js';
import { enSituations } from '../../src/i18n/en/situations.js';

const TEXTS = join('src/i18n/catalogs/beyond.ts');

/** The modules that have run by the time that a file runs. */
function loadedWith(file: string, loaded = new Set<string>()): ReadonlySet<string> {
  if (loaded.has(file)) return loaded;
  loaded.add(file);
  for (const [, path] of readFileSync(file, 'utf8').matchAll(
    /^import (?!type )[^']*'(\.[^']*)\.js';/gm,
  )) {
    const target = join(dirname(file), `${path}.ts`);
    loadedWith(existsSync(target) ? target : `${target}x`, loaded);
  }
  return loaded;
}

/** Opens a run that the page has not shown before, or changes which Raft runs. */
const BRINGS =
  /raftarium\.(?:open\((?!place)|watch\(|begin\((?!opening|\{ \.\.\.same))|do: '(?:cluster|edit|mistake)',/;

describe('The texts about capabilities, bugs and real nodes', () => {
  it.each(['src/main.tsx', 'src/i18n/en/messages.ts', 'src/i18n/zh/messages.ts'])(
    'are not fetched with %s',
    (file) => {
      expect([...loadedWith(file)].filter((one) => /i18n.*(beyond|mistakes)/.test(one))).toEqual(
        [],
      );
    },
  );

  it('are there before anything that needs them can happen', () => {
    const bringing = ['src/app/store', 'src/app']
      .flatMap((folder) =>
        readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) =>
          join(folder, file),
        ),
      )
      .filter((file) => /\.tsx?$/.test(file) && BRINGS.test(readFileSync(file, 'utf8')));
    expect(bringing).toContain(join('src/app/store/run-document.ts'));
    expect(
      bringing.filter((file) => !loadedWith(file).has(TEXTS)),
      'import src/app/store/beyond.ts there',
    ).toEqual([]);
  });

  it('have keys that no other text hides', () => {
    const keys = [
      leadership,
      members,
      otherRafts,
      snapshots,
      violations,
      enCapabilities,
      enMistakes,
    ].flatMap(Object.keys);
    expect(keys.toSorted()).toEqual(Object.keys(enBeyond.texts).toSorted());
    expect(keys.filter((key) => key in enFacts.texts || key in enSituations.texts)).toEqual([]);
  });
});
