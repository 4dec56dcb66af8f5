import type { Slip } from '../edits/expression-error.js';

/** Longest name that is compared and shown in full. */
const LONGEST = 40;

/** Similarity from which two names count as alike; 1 means equal. */
const ALIKE = 0.625;

/** Names for the same thing in other commands. */
const SYNONYMS = [['node', 'to']] as const;

/** The known name that is most similar to an unknown one; null if none is similar enough. */
export function nearestOf(
  name: string,
  known: readonly string[],
  least: number = ALIKE,
): string | null {
  const written = name.slice(0, LONGEST).toLowerCase();
  const [, other] = SYNONYMS.find(([one, same]) => one === written && known.includes(same)) ?? [];
  if (other !== undefined) return other;
  const [nearest = null] = known
    .map((one) => [one, likeness(written, one.toLowerCase())] as const)
    // Of two equally similar names, the longer one shares more letters.
    .toSorted(([one, a], [other, b]) => b - a || other.length - one.length);
  return nearest !== null && nearest[1] >= least ? nearest[0] : null;
}

/** The fraction of letters that two names have in common, in the same order; 1 if `b` contains `a`. */
function likeness(a: string, b: string): number {
  if (a.length > 3 && b.includes(a)) return 1;
  let shared = Array.from(b, () => 0);
  for (const letter of a) {
    let beside = 0;
    shared = shared.map((above, i) => {
      const both = letter === b[i] ? 1 + (shared[i - 1] ?? 0) : 0;
      return (beside = Math.max(both, above, beside));
    });
  }
  return (2 * (shared.at(-1) ?? 0)) / (a.length + b.length);
}

/** The name that was probably meant in an edited line of Figure 2. */
export const meantBy = ({ reason }: Slip): string | null =>
  reason.kind === 'unknown' ? nearestOf(reason.name, reason.known) : null;

/** A short, one-line form of an untrusted name. Quoted unless it is a plain word. */
export function legible(name: string): string {
  if (name.length <= LONGEST && /^[\w-]+$/.test(name)) return name;
  const short = name.length > LONGEST ? `${name.slice(0, LONGEST)}…` : name;
  return JSON.stringify(short.replaceAll(/[\p{C}\p{Z}]/gu, ' '));
}
