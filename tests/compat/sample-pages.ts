import { expect } from 'vitest';
import { stopHeadlineOf } from '../../src/app/diagrams/headline/stop-headline.js';
import { openClassEditor } from '../../src/app/features/teacher-tools/class-editor/class-actions.js';
import { ClassEditor } from '../../src/app/features/teacher-tools/class-editor/class-editor.js';
import {
  showsTermsAlone,
  showsTextAlone,
  stopViewOf,
} from '../../src/app/store/modes/authored-picture.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import { loadedWords } from '../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { documentOf, openWithoutNotes, stubAddress } from './stored-samples.js';

/* Opens the links and classes of a release on a page, and reads what that page shows. */

/** Opens something on a new page with the given address. The page must report no problem. */
export async function openPage(
  open: (page: Raftarium) => Promise<boolean>,
  address = '',
): Promise<Raftarium> {
  stubAddress(address);
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(await open(page)).toBe(true);
  expect(page.store.getState()).toMatchObject({ problems: [], loadNotes: null });
  return page;
}

/** Opens one link of a release's `links.json`. The run must have the state that is listed beside the link. */
export async function openSampleLink(linksJson: string, name: string): Promise<Raftarium> {
  const links = JSON.parse(linksJson) as Record<string, { link: string; must: object }>;
  const { link, must } = links[name]!;
  const page = openWithoutNotes(documentOf(await decodeRunLink(link.replace('#run=', ''))));
  const { time, events, servers } = page.playhead().moment.world;
  expect({
    time,
    events,
    servers: servers.map(({ id, status, node }) => ({
      id,
      up: status,
      role:
        node.leadership !== null ? 'leader' : node.candidacy !== null ? 'candidate' : 'follower',
      term: node.currentTerm,
      commit: node.commitIndex,
      log: [...node.log].map(({ term, command }) => `${term}:${command}`),
    })),
    values: servers.map(({ machine }) => machine),
    // Only the later releases list this.
    ...('nextIndex' in must && {
      nextIndex: servers.map(({ node }) => node.leadership?.nextIndex ?? null),
    }),
  }).toEqual(must);
  return page;
}

/** Presents an item of the page's class, counted from 1. */
export async function goToItem(page: Raftarium, number: number): Promise<Raftarium> {
  page.store.getState().activeClass!.openItem(number - 1);
  await expect.poll(() => page.store.getState().activeClass?.at).toBe(number - 1);
  return page;
}

export function pictureOf(state: AppState): string {
  if (showsTextAlone(state)) return 'text';
  return showsTermsAlone(state) ? `${stopViewOf(state)}, terms` : stopViewOf(state);
}

/** Returns the headline and explanation that the author typed. Generated text differs between languages, and is left out. */
function typedTextsOf(state: AppState): readonly string[] {
  const [en, zh] = (['en', 'zh'] as const).map((language) =>
    stopHeadlineOf(
      { ...state, preferences: { ...state.preferences, language } },
      loadedWords(language),
    ),
  );
  return (['title', 'why'] as const).flatMap(
    (field) => (en?.[field] === zh?.[field] && en?.[field]) || [],
  );
}

/** Visits each stop, and returns its time, event, picture and typed texts. */
export const visitStops = (page: Raftarium): readonly (readonly unknown[])[] =>
  activeStops(page.store.getState()).map((stop) => {
    page.goToStop(stop);
    const [state, { time, moment }] = [page.store.getState(), page.playhead()];
    return [time, moment.world.events, pictureOf(state), ...typedTextsOf(state)];
  });

export async function openEditor(): Promise<ClassEditor> {
  stubAddress('');
  const editor = new ClassEditor(createRaftarium({ seed: 1 }, returningVisitorPreferences));
  editor.page.toggleSheet('class');
  await openClassEditor(editor);
  return editor;
}

export const namesIn = ({ library }: ClassEditor) =>
  library.list().map(({ stored }) => stored.name);
