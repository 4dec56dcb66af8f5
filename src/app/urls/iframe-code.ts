import type { Preferences } from '../store/state/preferences.js';

/** The HTML code of a frame that shows a run in another page, with the current language, theme and mode. */
export function formatIframeCode(
  link: string,
  title: string,
  { language, theme }: Preferences,
  presenting = false,
): string {
  const url = new URL(link);
  const options = { lang: language, theme, ...(presenting && { present: 'yes' }) };
  for (const [name, value] of Object.entries(options)) url.searchParams.set(name, value);
  const attributes = {
    src: url.href,
    title,
    width: '800',
    height: '580',
    style: 'border: 0; max-width: 100%',
    allow: 'clipboard-write; fullscreen',
    loading: 'lazy',
  };
  const pairs = Object.entries(attributes).map(
    ([name, value]) => `${name}="${escapeAttribute(value)}"`,
  );
  return `<iframe ${pairs.join(' ')}></iframe>`;
}

function escapeAttribute(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
