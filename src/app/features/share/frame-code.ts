import type { Preferences } from '../../store/preferences.js';

/** The HTML code of a frame that shows a run in another page, with the current language, theme and mode. */
export function frameCode(
  link: string,
  title: string,
  { language, theme }: Preferences,
  presenting = false,
): string {
  const address = new URL(link);
  const options = { lang: language, theme, ...(presenting && { present: 'yes' }) };
  for (const [name, value] of Object.entries(options)) address.searchParams.set(name, value);
  const attributes = {
    src: address.href,
    title,
    width: '800',
    height: '580',
    style: 'border: 0; max-width: 100%',
    allow: 'clipboard-write; fullscreen',
    loading: 'lazy',
  };
  const written = Object.entries(attributes).map(([name, value]) => `${name}="${escaped(value)}"`);
  return `<iframe ${written.join(' ')}></iframe>`;
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
