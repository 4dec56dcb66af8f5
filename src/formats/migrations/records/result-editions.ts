/* Lines from release 0.2.0 do not say that their lesson states its ids. Only the ID that the editor gave it shows that. */
import type { LessonResult } from '../../lesson-result.js';

/** The editor's IDs have the time in seconds, from 2026 on, and four random characters, all in base 36. */
const EDITOR_LESSON_ID = /^lesson-[t-w][0-9a-z]{9}$/;

export function withEditorIdsStated(result: LessonResult): LessonResult {
  const { about, version, title, edition } = result;
  const isFromEditor = title !== undefined && version === '1' && EDITOR_LESSON_ID.test(about);
  return isFromEditor && edition === undefined ? { ...result, hasStatedIds: true } : result;
}
