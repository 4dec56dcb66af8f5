/* Decides which results share a table. Editions of a lesson do only if lasting ids or `corrects` link them. */
import { group, rollups } from 'd3';
import { distance } from 'fastest-levenshtein';
import { normalizeName } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import { isSameWording } from '../../course/progress/same-wording.js';
import type { MarkedResult } from './mark-result.js';

/** Names a lesson, and then its version and the edition that was corrected, if these are given. */
const linkOf = ({ result }: MarkedResult, ...details: readonly (string | undefined)[]): string =>
  JSON.stringify([result.about, ...details].map((one) => normalizeName(one ?? '')));

const versionLinkOf = (one: MarkedResult): string => linkOf(one, one.result.version);

/** Lists what a result says about its lesson. Two results with a link in common share a table. */
function linksOf(one: MarkedResult): readonly string[] {
  const { hasLastingIds, hasStatedIds, version, corrects } = one.result;
  return [
    one.assignmentKey,
    ...(hasLastingIds ? [linkOf(one)] : []),
    ...(hasLastingIds || hasStatedIds ? [versionLinkOf(one)] : []),
    ...(corrects === undefined ? [] : [linkOf(one, version, corrects)]),
  ];
}

/** True if two results word at least half of the questions with a common id alike, and have such a question. */
function askAlike(a: MarkedResult, b: MarkedResult): boolean {
  const areAlike = a.answers.flatMap(({ key, question }) => {
    const other = b.answers.find((one) => one.key === key)?.question;
    return other === undefined
      ? []
      : [isSameWording(question, other) || distance(question, other) <= 2];
  });
  return areAlike.length > 0 && 2 * areAlike.filter(Boolean).length >= areAlike.length;
}

/**
 * True if `linked` is a later edition of the lesson of `one`, which need not have had ids. A line from release 0.2.0 or
 * earlier does not name its edition, so its questions must tell it from another lesson with that title and version.
 */
const isCorrectedBy = (one: MarkedResult, linked: MarkedResult): boolean =>
  one.result.edition === undefined
    ? askAlike(one, linked)
    : one.result.edition === linked.result.corrects;

/** Groups results into tables, and keeps their order. */
export function groupLinkedEditions(
  results: readonly MarkedResult[],
): readonly (readonly MarkedResult[])[] {
  const parents = new Map<string, string>();
  function rootOf(link: string): string {
    let root = link;
    while (parents.has(root)) root = parents.get(root)!;
    return root;
  }
  function join(a: string, b: string): void {
    if (rootOf(a) !== rootOf(b)) parents.set(rootOf(b), rootOf(a));
  }
  const byTeachers = results.filter(({ result }) => result.title !== undefined);
  for (const sameVersion of group(byTeachers, versionLinkOf).values()) {
    // One result of each edition and wording is enough to compare with.
    const linked = rollups(
      sameVersion.filter((one) => linksOf(one).length > 1),
      ([first]) => first!,
      (one) => JSON.stringify([linksOf(one), one.answers.map(({ question }) => question)]),
    ).map(([, one]) => one);
    for (const one of sameVersion) {
      for (const link of linksOf(one)) join(one.assignmentKey, link);
      const later = linked.find((other) => other !== one && isCorrectedBy(one, other));
      if (later !== undefined) join(one.assignmentKey, later.assignmentKey);
    }
  }
  return [...group(results, ({ assignmentKey }) => rootOf(assignmentKey)).values()];
}
