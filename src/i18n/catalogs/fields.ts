import { enFields } from '../en/fields.js';
import type { Language } from '../languages.js';
import { SOURCES, type FieldId, type FieldWords } from '../sources.js';
import { zhFields } from '../zh/fields.js';

/** Loaded when the user first opens a glossary tooltip. */
export const fieldWords: Readonly<Record<Language, FieldWords>> = { en: enFields, zh: zhFields };

/** The paper's sections about a glossary entry, formatted for a language. */
export function sourceOf(field: FieldId, { source }: FieldWords): string {
  return source(SOURCES[field]);
}
