import type { TraceVerdict } from '../../external/judge/judge-trace.js';
import { compareEtcdLogs, type EtcdLogComparison } from '../etcd/compare-logs.js';
import type { Language } from '../../i18n/languages.js';
import { diskLogComparisonWords } from '../../i18n/catalogs/disk-log-comparison.js';

interface EtcdDataReport {
  readonly outcome: TraceVerdict['outcome'];
  readonly lines: readonly string[];
  readonly json: EtcdLogComparison;
}

/** Compares the logs in the data directories of etcd members. */
export function judgeEtcdDataFolders(
  folders: readonly string[],
  language: Language,
  withValues = false,
): EtcdDataReport {
  const json = compareEtcdLogs(folders, withValues);
  const isComplete = isFullyRead(json) && json.hasOverlap && findUncompared(json).length === 0;
  const isWrong = !json.isOneCluster || json.isBroken;
  const outcome = isWrong ? 'wrong' : isComplete ? 'right' : 'undecided';
  return { outcome, lines: formatComparison(json, language), json };
}

/** The names of the members that have entries, but share no index with another member. */
const findUncompared = ({ logs }: EtcdLogComparison): readonly string[] =>
  logs.flatMap((log) => {
    const sharesIndex = logs.some(
      (other) =>
        other !== log && Math.max(log.first, other.first) <= Math.min(log.last, other.last),
    );
    return log.first <= log.last && !sharesIndex ? log.name : [];
  });

const isFullyRead = ({ logs, unreadable }: EtcdLogComparison) =>
  unreadable.length === 0 && !logs.some(({ isCorrupt }) => isCorrupt);

function formatComparison(comparison: EtcdLogComparison, language: Language): readonly string[] {
  const { logs, unreadable, hasOverlap, isOneCluster, isBroken, differs } = comparison;
  const words = diskLogComparisonWords[language];
  const lines = logs.map(({ name, term, first, last }) => words.member(name, term, first, last));
  for (const { name, isDamaged } of logs) if (isDamaged) lines.push(words.damaged(name));
  for (const folder of unreadable) lines.push(words.unreadable(folder));
  if (!isOneCluster) return [...lines, words.otherClusters];
  if (logs.length === 1 && unreadable.length === 0) return [...lines, words.alone];
  const from = Math.max(...logs.map(({ first }) => first));
  const to = Math.min(...logs.map(({ last }) => last));
  const agree = isFullyRead(comparison) ? words.agree : words.agreeAsRead;
  if (!hasOverlap) lines.push(words.notCompared);
  else if (differs === null) lines.push(from <= to ? agree(from, to) : words.apart);
  else {
    lines.push(words.differ(differs.index, differs.entries));
    lines.push(isBroken ? words.broken : words.repairable);
  }
  if (hasOverlap) lines.push(...findUncompared(comparison).map(words.uncompared));
  for (const { name, lacks } of logs) if (lacks !== null) lines.push(words.lacks(name, ...lacks));
  return lines;
}
