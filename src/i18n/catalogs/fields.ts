import { enGlossary } from '../en/fields.js';
import type { Language } from '../languages.js';
import { GLOSSARY_SOURCES, type GlossaryId, type GlossaryWords } from '../sources.js';
import { zhGlossary } from '../zh/fields.js';

/** Loaded when the user first opens a glossary tooltip. */
export const glossaryWords: Readonly<Record<Language, GlossaryWords>> = {
  en: enGlossary,
  zh: zhGlossary,
};

/** The paper's sections about a glossary entry, formatted for a language. */
export function formatGlossarySource(id: GlossaryId, { source }: GlossaryWords): string {
  return source(GLOSSARY_SOURCES[id]);
}
