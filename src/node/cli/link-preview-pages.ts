import { scenarioTitle } from '../../i18n/catalogs/scenarios.js';
import { enScenarios } from '../../i18n/en/scenarios.js';
import { isBuiltInChallenge, type ScenarioName } from '../../teaching/scenarios/scenario-names.js';

/** The page's description for search engines and link previews. */
export const DESCRIPTION_META_PATTERN = /<meta\s+name="description"\s+content="([^"]*)"\s*\/>/;

/** The HTML for `scenario/NAME/`. */
export function renderScenarioPage(html: string, name: ScenarioName): string {
  const { descriptions, challengeDescriptions } = enScenarios;
  const about = isBuiltInChallenge(name)
    ? challengeDescriptions[name].goal
    : descriptions[name].about;
  return renderNestedPage(html, { title: scenarioTitle(name, enScenarios), about });
}

/** The fields of a lesson file that link previews show. */
export type LessonLinkPreviewTexts = Readonly<Record<'title' | 'watch', { readonly en: string }>>;

/** The HTML for `lesson/NAME/`. */
export function renderLessonPage(html: string, { title, watch }: LessonLinkPreviewTexts): string {
  return renderNestedPage(html, { title: title.en, about: watch.en });
}

/** Adapts the page's HTML to a URL two folders below the site's root, and sets its title and description. */
export function renderNestedPage(
  html: string,
  texts: Readonly<Record<'title' | 'about', string>>,
): string {
  const title = escapeHtml(`${texts.title} · Raftarium`);
  return addLinkPreviewTags(html, title, escapeHtml(texts.about))
    .replace('<base href="./"', '<base href="../../"')
    .replace(/<title>.*<\/title>/, `<title>${title}</title>`);
}

/** Sets the description and adds Open Graph tags. `title` and `description` must already be HTML-escaped. */
export function addLinkPreviewTags(html: string, title: string, description: string): string {
  const tags = [
    ['name', 'description', description],
    ['property', 'og:title', title],
    ['property', 'og:description', description],
    ['property', 'og:type', 'website'],
  ] as const;
  return html.replace(
    DESCRIPTION_META_PATTERN,
    tags
      .map(([kind, key, content]) => `<meta ${kind}="${key}" content="${content}" />`)
      .join('\n    '),
  );
}

function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
