import { titleOf } from '../../i18n/catalogs/scenarios.js';
import { enScenarios } from '../../i18n/en/scenarios.js';
import { isChallenge, type ScenarioName } from '../../teaching/scenarios/names.js';

/** The page's description for search engines and link previews. */
export const ABOUT = /<meta\s+name="description"\s+content="([^"]*)"\s*\/>/;

/** The HTML for `scenario/NAME/`. */
export function scenarioPage(page: string, name: ScenarioName): string {
  const { stories, tasks } = enScenarios;
  const title = escaped(`${titleOf(name, enScenarios)} · Raftarium`);
  const about = escaped(isChallenge(name) ? tasks[name].goal : stories[name].about);
  return twoFoldersDown(page, title, about);
}

/** The HTML for `scenario/NAME/`, if that is a recorded run. */
export function renderRecordedRunPage(
  page: string,
  { title, about }: Readonly<Record<'title' | 'about', string>>,
): string {
  return twoFoldersDown(page, escaped(`${title} · Raftarium`), escaped(about));
}

/** The fields of a lesson file that link previews show. */
export type LessonFile = Readonly<Record<'title' | 'watch', { readonly en: string }>>;

/** The HTML for `lesson/NAME/`. */
export function lessonPage(page: string, { title, watch }: LessonFile): string {
  return twoFoldersDown(page, escaped(`${title.en} · Raftarium`), escaped(watch.en));
}

/** Adapts the page to an address two folders below the site's root. */
function twoFoldersDown(page: string, title: string, about: string): string {
  return introduced(page, title, about)
    .replace('<base href="./"', '<base href="../../"')
    .replace(/<title>.*<\/title>/, `<title>${title}</title>`);
}

/** `title` and `description` must already be escaped. */
export function introduced(page: string, title: string, about: string): string {
  const said = [
    ['name', 'description', about],
    ['property', 'og:title', title],
    ['property', 'og:description', about],
    ['property', 'og:type', 'website'],
  ] as const;
  return page.replace(
    ABOUT,
    said
      .map(([kind, key, content]) => `<meta ${kind}="${key}" content="${content}" />`)
      .join('\n    '),
  );
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
