import { compareEtcdLogs, type EtcdLogComparison } from '../etcd/compare-logs.js';
import type { Language } from '../../i18n/languages.js';
import { diskLogComparisonWords } from '../../i18n/catalogs/disk-log-comparison.js';

/** Compares the logs in the data directories of etcd members. Returns the report, and whether correct Raft can produce them. */
export function judgeEtcdDataFolders(
  folders: readonly string[],
  language: Language,
  { json = false, values = false },
): { readonly lines: readonly string[]; readonly isConsistent: boolean } {
  const comparison = compareEtcdLogs(folders, values);
  const isConsistent = comparison.isOneCluster && !comparison.isBroken;
  const lines = json ? [JSON.stringify(comparison)] : formatComparison(comparison, language);
  return { lines, isConsistent };
}

function formatComparison(
  { logs, isOneCluster, isBroken, differs }: EtcdLogComparison,
  language: Language,
): readonly string[] {
  const words = diskLogComparisonWords[language];
  const lines = logs.map(({ name, term, first, last }) => words.member(name, term, first, last));
  for (const { name, isDamaged } of logs) if (isDamaged) lines.push(words.damaged(name));
  if (!isOneCluster) return [...lines, words.otherClusters];
  if (logs.length === 1) return [...lines, words.alone];
  const from = Math.max(...logs.map(({ first }) => first));
  const to = Math.min(...logs.map(({ last }) => last));
  if (differs === null) lines.push(from <= to ? words.agree(from, to) : words.apart);
  else {
    lines.push(words.differ(differs.index, differs.entries));
    lines.push(isBroken ? words.broken : words.repairable);
  }
  for (const { name, lacks } of logs) if (lacks !== null) lines.push(words.lacks(name, ...lacks));
  return lines;
}
