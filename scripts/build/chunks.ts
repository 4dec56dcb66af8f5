import type { Rolldown } from 'vite';

/** A chunk with these modules of `src`, and with everything that they import and no earlier chunk contains. */
const chunkOf = (name: string, modules: readonly string[]): Rolldown.CodeSplittingGroup => ({
  name,
  test: (id) => modules.some((module) => id.endsWith(`/src/${module}`)),
});

/**
 * Modules that are always fetched together. Left to itself, the bundler makes a file for each set of lazy parts that
 * share a module: sixty requests for every visit, which also compress far worse.
 */
export const CHUNKS: Rolldown.CodeSplittingGroup[] = [
  { name: 'page', tags: ['$initial'] },
  // Needed by the first page and by later texts
  chunkOf('grammar', [
    'i18n/en/losses.ts',
    'i18n/zh/losses.ts',
    'i18n/en/grammar.ts',
    'i18n/zh/grammar.ts',
  ]),
  // Keys and announcements should not wait for anything else.
  chunkOf('keys', ['views/page/at-rest.ts']),
  // Opening a scenario, a link or the tab's last run
  chunkOf('runs', [
    'views/share/open-address.ts',
    'scenarios/document.ts',
    'scenarios/play.ts',
    'store/run-document.ts',
    'store/beyond.ts',
  ]),
  chunkOf('saving', ['views/share/restore.ts', 'store/console.ts']),
  chunkOf('stage', [
    'views/faults/parts.ts',
    'views/stage/in-words.tsx',
    'views/stage/clients.tsx',
  ]),
  // Small modules that many parts share. A part fetches a whole chunk for any one of them, so the chunks stay small.
  { name: 'icons', test: /lucide-react/ },
  chunkOf('panel', ['views/panel/content.tsx', 'views/panel/grabber.tsx']),
  chunkOf('feed', ['views/feed/parts.ts']),
  chunkOf('progress', ['views/lesson/places.ts', 'views/lesson/progress.ts']),
  chunkOf('library', ['views/scenarios/open.ts']),
  chunkOf('stories', [
    'views/scenarios/words.ts',
    'views/scenarios/recordings.ts',
    'scenarios/differences.ts',
  ]),
  chunkOf('forms', [
    'views/common/dialog.tsx',
    'views/share/copy-field.tsx',
    'views/which-raft/choice.ts',
    'views/faults/tools.ts',
    'i18n/topics/share.ts',
  ]),
  chunkOf('reasons', [
    'explain/arrival.ts',
    'explain/entries.ts',
    'explain/past.ts',
    'explain/right-step.ts',
    'explain/verdict.ts',
    'explain/members/contact.ts',
    'explain/members/counting.ts',
    'i18n/topics/in-all.ts',
  ]),
  chunkOf('sheet-words', [
    'views/branches/compare.tsx',
    'i18n/topics/fold.ts',
    'i18n/topics/go-to.ts',
    'i18n/topics/which-raft.ts',
  ]),
  chunkOf('members', ['views/members/hooks.ts', 'views/members/tallies.tsx']),
  chunkOf('predicting', ['views/predict/predicting.ts', 'views/predict/words.ts']),
  chunkOf('lessons', ['views/lesson/words.ts', 'views/lesson/syllabus.ts', 'views/lesson/open.ts']),
];
