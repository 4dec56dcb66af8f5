import { scenarioTitle, scenarioWords } from '../../i18n/catalogs/scenarios.js';
import { enScenarios, type ScenarioWords } from '../../i18n/en/scenarios.js';
import type { Language } from '../../i18n/languages.js';
import type { BuiltInTraceName } from '../../teaching/scenarios/built-in-trace-loaders.js';
import { isBuiltInChallenge } from '../../teaching/scenarios/challenge-names.js';
import type { ScenarioName } from '../../teaching/scenarios/scenario-names.js';

/** The page's description for search engines and link previews. */
export const DESCRIPTION_META_PATTERN = /<meta\s+name="description"\s+content="([^"]*)"\s*\/>/;

/** The HTML for `scenario/NAME/`. */
export function renderScenarioPage(html: string, name: ScenarioName): string {
  const { descriptions, challengeDescriptions } = enScenarios;
  const about = isBuiltInChallenge(name)
    ? challengeDescriptions[name].goal
    : descriptions[name].about;
  return renderNestedPage(
    html,
    titlesFrom((words) => scenarioTitle(name, words)),
    about,
  );
}

export const RECORDING_NAMES = Object.keys(enScenarios.recorded.descriptions) as BuiltInTraceName[];

/** The HTML for `scenario/NAME/`, for a recording. */
export function renderRecordingPage(html: string, name: BuiltInTraceName): string {
  const textsIn = ({ recorded }: ScenarioWords) => recorded.descriptions[name];
  return renderNestedPage(
    html,
    titlesFrom((words) => textsIn(words).title),
    textsIn(enScenarios).about,
  );
}

type Titles = Readonly<Record<Language, string>>;

const titlesFrom = (titleIn: (words: ScenarioWords) => string): Titles => ({
  en: titleIn(scenarioWords.en),
  zh: titleIn(scenarioWords.zh),
});

/** The fields of a lesson file that link previews show. */
export type LessonLinkPreviewTexts = Readonly<Record<'title' | 'watch', Titles>>;

/** The HTML for `lesson/NAME/`. */
export function renderLessonPage(html: string, { title, watch }: LessonLinkPreviewTexts): string {
  return renderNestedPage(html, title, watch.en);
}

/**
 * Adapts the page's HTML to a URL two folders below the site's root, and sets its title and description.
 * `first-view.inline.ts` shows the title in the visitor's language until the scripts have loaded.
 */
function renderNestedPage(html: string, titles: Titles, about: string): string {
  const title = escapeHtml(`${titles.en} · Raftarium`);
  const attributes = Object.entries(titles).map(
    ([language, text]) => ` data-title-${language}="${escapeHtml(text)}"`,
  );
  return addLinkPreviewTags(html, title, escapeHtml(about))
    .replace('<base href="./"', '<base href="../../"')
    .replace('<div id="root"', `$&${attributes.join('')}`)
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
