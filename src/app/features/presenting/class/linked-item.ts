import type { ValidationProblem } from '../../../../core/history/validation-problem.js';
import { parseLogSheetHash } from '../../../../formats/parse-logs-link.js';
import { decodeRunLink } from '../../../../formats/run-link.js';
import { findLogLimitViolation } from '../../../../teaching/log-questions/reader/log-limits.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import { LOG_ANSWER_NAMES, type LogSheet } from '../../../../teaching/log-questions/log-sheet.js';
import { formatLogSheetHash } from '../../../urls/log-sheet-hash.js';
import { LOGS_HASH_PREFIX } from '../../../urls/page-urls.js';
import type { LinkedItem } from './class-items.js';

/** What a pasted link contains. At most one field is set, and none for a built-in item. */
export interface LinkedContent {
  readonly document?: ScenarioDocument;
  readonly logSheet?: LogSheet;
  readonly problems?: readonly ValidationProblem[];
}

/** Returns the item for a link to a run, a teacher's lesson or logs; null for any other text. */
export function linkedItemOf(link: string, title: string): LinkedItem | null {
  const [, kind, text = ''] = /#(run|logs)=(.+)/s.exec(link.trim()) ?? [];
  return kind === 'run' || kind === 'logs' ? { kind, title: title.trim(), text } : null;
}

export async function readLinkedItem({ kind, text }: LinkedItem): Promise<LinkedContent> {
  if (kind === 'run') {
    const result = await decodeRunLink(text);
    return result.ok ? { document: result.value } : { problems: result.problems };
  }
  const logSheet = parseLogSheetHash(`${LOGS_HASH_PREFIX}${text}`);
  const isValid = findLogLimitViolation(logSheet.question) === null;
  return isValid ? { logSheet } : { problems: [{ kind: 'damaged' }] };
}

export function withAnswersHidden(item: LinkedItem, logSheet: LogSheet): LinkedItem {
  const hash = formatLogSheetHash({ ...logSheet, hidden: LOG_ANSWER_NAMES });
  return { ...item, text: hash.slice(LOGS_HASH_PREFIX.length) };
}
