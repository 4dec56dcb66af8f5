/*
 * The subject is what the text on the screen is about. The cluster and the logs give it words and room first.
 * Everything else keeps its shape and colour, but has no words.
 *
 * The subject comes from the highlight, and from the names in the text. It uses no text that is still hidden, so it
 * cannot give away the answer to a question.
 */
import type { NodeId } from '../../../core/raft/node.js';
import type { Words } from '../../../i18n/en/words.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import type { AppState } from '../../store/state/app-state.js';
import { logSubjectOf, type LogSubject } from './log-subject.js';
import { shownTextOf } from './shown-text.js';

/** The subject's messages are in `message-subject.ts`, because the animation loop reads them without React. */
export interface Subject extends LogSubject {
  readonly servers: readonly NodeId[];
  /** True if the text is about a client, which then stays in the picture after it has given up. */
  readonly hasClient: boolean;
}

const CLIENT = /\bclient\b|客户端/i;

export function subjectOf(state: AppState, words: Words): Subject {
  const highlight = visibleHighlight(state);
  const text = shownTextOf(state, words);
  return {
    servers: highlight?.highlightedServers ?? [],
    hasClient: CLIENT.test(text),
    ...logSubjectOf(text, highlight, state),
  };
}
