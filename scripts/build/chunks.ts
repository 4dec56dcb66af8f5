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
  chunkOf('keys', ['app/shell/idle-setup.ts']),
  // Opening a scenario, a link or the tab's last run
  chunkOf('runs', [
    'app/features/share/open-address.ts',
    'teaching/scenarios/document.ts',
    'teaching/scenarios/play.ts',
    'app/store/run-document.ts',
  ]),
  chunkOf('saving', ['app/features/share/restore.ts', 'app/store/console.ts']),
  chunkOf('stage', [
    'app/features/faults/parts.ts',
    'app/diagrams/stage/in-words.tsx',
    'app/diagrams/stage/clients.tsx',
  ]),
  // Small modules that many parts share. A part fetches a whole chunk for any one of them, so the chunks stay small.
  { name: 'icons', test: /lucide-react/ },
  chunkOf('panel', ['app/shell/panel/content.tsx', 'app/shell/panel/grabber.tsx']),
  chunkOf('feed', ['app/features/feed/parts.ts']),
  chunkOf('progress', ['app/features/lesson/places.ts', 'app/features/lesson/progress.ts']),
  chunkOf('library', ['app/features/scenarios/open.ts']),
  chunkOf('stories', [
    'app/features/scenarios/words.ts',
    'app/features/scenarios/recordings.ts',
    'teaching/scenarios/differences.ts',
  ]),
  chunkOf('forms', [
    'app/ui/dialog.tsx',
    'app/features/share/copy-field.tsx',
    'app/features/capabilities/choice.ts',
    'app/features/faults/tools.ts',
    'i18n/catalogs/share.ts',
  ]),
  chunkOf('reasons', [
    'teaching/explain/event-exchange.ts',
    'teaching/explain/entries.ts',
    'teaching/explain/past.ts',
    'teaching/explain/right-step.ts',
    'teaching/explain/rpc-decision.ts',
    'teaching/explain/members/contact.ts',
    'teaching/explain/members/counting.ts',
    'i18n/catalogs/in-all.ts',
  ]),
  chunkOf('sheet-words', [
    'app/features/branches/compare.tsx',
    'i18n/catalogs/fold.ts',
    'i18n/catalogs/go-to.ts',
    'i18n/catalogs/which-raft.ts',
  ]),
  chunkOf('members', ['app/features/members/hooks.ts', 'app/features/members/tallies.tsx']),
  chunkOf('predicting', ['app/features/predict/predicting.ts', 'app/features/predict/words.ts']),
  chunkOf('lessons', [
    'app/features/lesson/words.ts',
    'app/features/lesson/syllabus.ts',
    'app/features/lesson/open.ts',
  ]),
];
