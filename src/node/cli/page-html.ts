import { titleOf } from '../../i18n/catalogs/scenarios.js';
import { enScenarios } from '../../i18n/en/scenarios.js';
import { isChallenge, type ScenarioName } from '../../teaching/scenarios/names.js';

/** The page's description for search engines and link previews. */
export const ABOUT = /<meta\s+name="description"\s+content="([^"]*)"\s*\/>/;

/** The page that opens a scenario, two folders down. */
export function scenarioPage(page: string, name: ScenarioName): string {
  const { stories, tasks } = enScenarios;
  const title = escaped(`${titleOf(name, enScenarios)} · Raftarium`);
  const about = escaped(isChallenge(name) ? tasks[name].goal : stories[name].about);
  return twoFoldersDown(page, title, about);
}

/** The page that opens a recorded run from the list of scenarios. */
export function renderRecordedRunPage(
  page: string,
  { title, about }: Readonly<Record<'title' | 'about', string>>,
): string {
  return twoFoldersDown(page, escaped(`${title} · Raftarium`), escaped(about));
}

/** The part of a lesson's file that its address needs. */
export type LessonFile = Readonly<Record<'title' | 'watch', { readonly en: string }>>;

/** The page that opens a lesson. */
export function lessonPage(page: string, { title, watch }: LessonFile): string {
  return twoFoldersDown(page, escaped(`${title.en} · Raftarium`), escaped(watch.en));
}

function twoFoldersDown(page: string, title: string, about: string): string {
  return introduced(page, title, about)
    .replace('<base href="./"', '<base href="../../"')
    .replace(/<title>.*<\/title>/, `<title>${title}</title>`);
}

/** The page with its title and description for link previews; both are HTML. */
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
