import { Log } from '../../../src/core/raft/log.js';
import type { HeadlinePhrase } from '../../../src/i18n/format-headlines.js';
import { isQuorum, termIn } from '../paper-rules.js';
import { matchesVoterCount } from '../quorum-counts.js';
import type { Scene } from '../scene.js';

type Commit = Extract<HeadlinePhrase, { text: 'counted-copies' }>['values'];

export const countsCopies = (scene: Scene, { node, share, to }: Commit) =>
  scene
    .configurations(node)
    .some((voters) => matchesVoterCount(scene, share, voters, scene.holders(node, to)));

/** A majority has really stored the entry, whatever the leader has counted. */
export function commitsOwnEntry(scene: Scene, commit: Commit): boolean {
  const { configurations, history, after, is, was } = scene;
  const { node, to } = commit;
  const term = was(node).leadership === null ? is(node).currentTerm : was(node).currentTerm;
  const hasEntry = (log: Log): boolean => to <= log.start || termIn(log, to) === term;
  const holders = after.servers
    .map(({ id }) => id)
    .filter((id) => [is(id).log, ...history.logsOf(id)].some(hasEntry));
  return (
    hasEntry(is(node).log) &&
    countsCopies(scene, commit) &&
    configurations(node).some((voters) => isQuorum(voters, holders))
  );
}
