import { enGlossary } from '../en/glossary.js';
import type { Language } from '../languages.js';
import {
  GLOSSARY_PAPER_REFERENCES,
  type GlossaryId,
  type GlossaryWords,
} from '../glossary-paper-references.js';
import { zhGlossary } from '../zh/glossary.js';

/** The glossary's text, loaded when the user first opens a glossary tooltip. */
export const glossaryWords: Readonly<Record<Language, GlossaryWords>> = {
  en: enGlossary,
  zh: zhGlossary,
};

/** The paper's sections about a glossary entry, formatted for a language. */
export function formatPaperReference(id: GlossaryId, { source }: GlossaryWords): string {
  return source(GLOSSARY_PAPER_REFERENCES[id]);
}
