import { distance } from 'fastest-levenshtein';
import type { ExpressionError } from '../edits/expression-error.js';

/** Longest name that is compared and shown in full. */
const MAX_NAME_LENGTH = 40;

/** The minimum similarity for suggesting a name, on a scale from 0 to 1. It just allows `ndoe` for `node`. */
const MIN_SIMILARITY = 0.5;

/**
 * Pairs of a written field name and the name to suggest instead. For example, some commands call their server `to`
 * instead of `node`.
 */
const SYNONYMS = [['node', 'to']] as const;

/** The known name that is most similar to an unknown one; null if none is similar enough. */
export function findSimilarName(name: string, known: readonly string[]): string | null {
  const written = name.slice(0, MAX_NAME_LENGTH).toLowerCase();
  const [, other] =
    SYNONYMS.find(([candidate, synonym]) => candidate === written && known.includes(synonym)) ?? [];
  if (other !== undefined) return other;
  const [nearest = null] = known
    .map((candidate) => [candidate, similarity(written, candidate.toLowerCase())] as const)
    // Break ties in favour of the longer name, because it shares more letters with the input.
    .toSorted(([candidate, a], [other, b]) => b - a || other.length - candidate.length);
  return nearest !== null && nearest[1] >= MIN_SIMILARITY ? nearest[0] : null;
}

/** Rates two names from 0 to 1 by their edit distance. The result is 1 if `b` contains `a`. */
const similarity = (a: string, b: string): number =>
  a.length > 3 && b.includes(a) ? 1 : 1 - distance(a, b) / Math.max(a.length, b.length);

/** The name that was probably meant in an edited line of Figure 2. */
export const suggestNameForError = ({ reason }: ExpressionError): string | null =>
  reason.kind === 'unknown' ? findSimilarName(reason.name, reason.known) : null;

/** A short, one-line form of an untrusted name. Quoted unless it is a plain word. */
export function formatUntrustedName(name: string): string {
  if (name.length <= MAX_NAME_LENGTH && /^[\w-]+$/.test(name)) return name;
  const short = name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH)}…` : name;
  return JSON.stringify(short.replaceAll(/[\p{C}\p{Z}]/gu, ' '));
}
