import type { RaftServer } from '../../../core/server/raft-server.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { hasFixedMembers } from '../../../core/raft/node.js';
import { linkName, rulesOf, type World } from '../../../core/simulation/world.js';
import type { ReplicationWords } from '../../../i18n/en/replication.js';
import type { Words } from '../../../i18n/en/words.js';
import { findCutOffServers } from '../../../teaching/annotations/cut-off-servers.js';
import {
  displayedConfiguration,
  membershipRoleOf,
} from '../../../teaching/explain/members/displayed-configuration.js';
import { visibleTallies } from '../../../teaching/annotations/server-annotations.js';
import { partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import { formatShortTally } from '../stage/labels/tally-variants.js';
import { plannedPartitionGroupsOf, type AppState } from '../../store/state/app-state.js';
import { hidesVoteCount } from './records.js';
import { useReplicationWords } from './words.js';
import { isPendingRequest } from '../../../core/simulation/exchange.js';

export interface TrackProps {
  readonly world: World;
  readonly server: RaftServer;
  readonly owner: RaftServer | null;
}

interface LinkNote {
  /** A word for anything unusual about the link or the server. */
  readonly note: string | null;
  readonly cut: string | null;
}

export function useLinkNote(props: TrackProps): LinkNote {
  const words = useReplicationWords();
  const pageWords = useWords();
  const { world, server } = props;
  const group = useAppState(({ tool }) =>
    plannedPartitionGroupsOf(tool)?.findIndex((one) => one.includes(server.id)),
  );
  const cut = describeCut(props, words, pageWords);
  const votes = useAppState((state) => describeVotes(state, server, pageWords));
  const notes = [cut ?? describeStatus(world, server, pageWords), votes].filter(Boolean);
  const note = group === undefined ? notes.join(words.separator) : words.group(group + 1);
  return { note: note || null, cut };
}

/** Returns a running candidate's count, because this view has no ballots. */
function describeVotes(state: AppState, { id, status }: RaftServer, words: Words): string | null {
  const { moment } = state;
  const isHidden = hidesVoteCount(state) || partsHiddenByLesson(state).includes('elections');
  if (status !== 'up' || isHidden) return null;
  const tally = visibleTallies(moment.world, null, moment).find(({ node }) => node === id);
  return tally ? formatShortTally(tally, rulesOf(moment.world, id), words) : null;
}

/** The link between a server and the owner of the records. */
export function TrackLine({ world, server, owner, note, cut }: TrackProps & LinkNote): Markup {
  const { raftarium } = useApp();
  const words = useReplicationWords();
  const { id } = server;
  const ignoresLinks = useAppState(({ tool }) => tool?.ignoresLinks === true);
  const isSelected = useAppState(
    ({ selection }) =>
      selection?.kind === 'link' && id !== owner?.id && [selection.from, selection.to].includes(id),
  );
  const isSending = useAppState(
    ({ moment }) =>
      id === owner?.id &&
      moment.world.exchanges.some(
        (one) =>
          one.from === id &&
          isPendingRequest(one) &&
          one.path === '/append_entries' &&
          one.request.entries.length > 0,
      ),
  );
  const [from, to] = world.servers
    .map((one) => one.id)
    .filter((one) => one === id || one === owner?.id);
  const content = note && <small>{note}</small>;
  const shared = {
    className: 'track-line',
    'data-linked': to && '',
    'data-sending': isSending || undefined,
    'data-cut': cut ?? undefined,
    'data-menu-anchor': isSelected || undefined,
  };
  if (from === undefined || to === undefined || ignoresLinks)
    return (
      <span {...shared}>
        {content}
        {isSending && (
          <svg viewBox="0 0 8 8" aria-hidden="true">
            <path d="M0,0L8,4L0,8Z" />
          </svg>
        )}
      </span>
    );
  return (
    <button
      type="button"
      {...shared}
      aria-label={[words.link(from, to), note ?? []].flat().join(words.separator)}
      onClick={() => raftarium.select({ kind: 'link', from, to })}
    >
      {content}
    </button>
  );
}

function describeCut(
  { world, server: { id }, owner }: TrackProps,
  words: ReplicationWords,
  { log }: Words,
): string | null {
  if (owner === null) return findCutOffServers(world).includes(id) ? log.cutOff : null;
  const [requests, replies] = [linkName(owner.id, id), linkName(id, owner.id)].map((link) =>
    world.cuts.includes(link),
  );
  if (requests) return replies ? words.cut : `← ${words.cut}`;
  return replies ? `${words.cut} →` : null;
}

function describeStatus(
  world: World,
  { id, status }: RaftServer,
  { stage, logAnnotations }: Words,
): string | null {
  if (status === 'paused') return stage.frozen;
  if (world.servers.every(({ node }) => hasFixedMembers(node))) return null;
  const role = membershipRoleOf(displayedConfiguration(world), id);
  return role === 'voter' ? null : logAnnotations.parts[role];
}
