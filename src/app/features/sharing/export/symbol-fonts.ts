import monoUrl from '../../../ui/styles/fonts/symbols-mono.woff2?inline';
import sansUrl from '../../../ui/styles/fonts/symbols-sans.woff2?inline';

/** The data URL of each font with which the page draws arrows and other symbols. The names are those in `fonts.css`. */
const URL_BY_FAMILY: Readonly<Record<string, string>> = {
  'Symbols Sans': sansUrl,
  'Symbols Mono': monoUrl,
};

/** The rules that embed these fonts in an SVG file, which cannot download them. */
export const SYMBOL_FONT_RULES: string = Object.entries(URL_BY_FAMILY)
  .map(([family, url]) => `@font-face{font-family:'${family}';font-weight:400 700;src:url(${url})}`)
  .join('');

/** Loads these fonts in advance, because a symbol may first appear in a later frame of a clip. */
export async function loadSymbolFonts({ fonts }: Document): Promise<void> {
  await Promise.allSettled(
    Object.keys(URL_BY_FAMILY).map((family) => fonts.load(`1em '${family}'`, '→')),
  );
}
