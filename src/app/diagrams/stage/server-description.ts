import { isFieldKnown, roleOrStatusOf, type RaftServer } from '../../../core/server/raft-server.js';
import type { Words } from '../../../i18n/en/words.js';
import type { PagePart } from '../../../teaching/scenarios/hidden-page-parts.js';
import { partsHiddenByLesson, showsCrown } from '../../store/modes/lesson-view.js';
import type { AppState } from '../../store/state/app-state.js';
import { roleNameOf } from '../../ui/formatting.js';
import { latestWriteLabel } from './latest-write.js';

/** What a server's disc shows besides its name. */
export interface DiscContent {
  readonly hasRole: boolean;
  /** True if a leader wears its crown, which it can do before the other roles are shown. */
  readonly hasCrown: boolean;
  readonly hasTerm: boolean;
  /** The latest write, which stands in for a hidden log. It is empty if none is drawn. */
  readonly write: string;
}

export function discContentOf({ node }: RaftServer, state: AppState): DiscContent {
  const shows = (part: PagePart): boolean => !partsHiddenByLesson(state).includes(part);
  return {
    hasRole: shows('elections'),
    hasCrown: showsCrown(state),
    hasTerm: shows('terms'),
    write: shows('log') ? '' : latestWriteLabel(node, state.moment),
  };
}

/** Describes a server as its disc and its caption show it, for example "S1, Leader, term 2, x=3". */
export function describeServer(
  server: RaftServer,
  { hasRole, hasCrown, hasTerm, write }: DiscContent,
  words: Words,
  details = '',
  role = roleNameOf(server, words),
): string {
  const { stage } = words;
  const { id, node, status } = server;
  // Screen readers do not pronounce a question mark.
  const value = write.endsWith('?') ? stage.withQuestionMark(write.slice(0, -1)) : write;
  const note = status === 'paused' ? stage.frozen : details;
  const isRoleDrawn =
    hasRole || status === 'down' || (hasCrown && roleOrStatusOf(server) === 'leader');
  return stage.nodeLabel(
    id,
    isRoleDrawn ? role : '',
    hasTerm && isFieldKnown(server, 'currentTerm') ? node.currentTerm : null,
    value,
    hasRole ? note : '',
  );
}
