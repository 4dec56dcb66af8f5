import { useEffect, useRef } from 'react';
import { hasFixedMembers } from '../../../core/raft/node.js';
import { votesAndLogAnnotationsWords } from '../../../i18n/catalogs/votes-and-log-annotations.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import type { ReplicationWords } from '../../../i18n/en/replication.js';
import type { Words } from '../../../i18n/en/words.js';
import { findCutOffServers } from '../../../teaching/annotations/cut-off-servers.js';
import {
  displayedConfiguration,
  membershipRoleOf,
} from '../../../teaching/explain/members/displayed-configuration.js';
import { plannedPartitionGroupsOf } from '../../store/state/app-state.js';
import { useApp, useAppState, useWords, useWorldIgnoringTimers } from '../../ui/app-context.js';
import { nodeAriaLabel } from '../../ui/formatting.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { RecordCells, type ShownRecords } from './record-cells.js';
import { TrackMessages } from './track-messages.js';
import { useReplicationWords } from './words.js';

interface Props {
  readonly records: ShownRecords;
  readonly discussed: Exchange | undefined;
}

/** The layer over the logs' rows. It makes each name a button, and adds the tracks and the records. */
export function ServerRows({ records, discussed }: Props): Markup {
  const world = useWorldIgnoringTimers();
  // The tracks then name each server's group.
  const isPartitioning = useAppState(({ tool }) => tool?.name === 'partition');
  const layer = useRef<HTMLDivElement>(null);
  const discussedRow = world.servers.findIndex(({ id }) => id === discussed?.to);
  // Many rows scroll on a low screen. `scrollIntoView` would also scroll the page around an embed.
  useEffect(() => {
    const [list, row] = [layer.current?.parentElement, layer.current?.children[discussedRow]];
    if (!list || !row || list.scrollHeight <= list.clientHeight) return;
    const top = discussedRow * row.clientHeight;
    list.scrollTop = Math.min(
      top,
      Math.max(list.scrollTop, top + 1.5 * row.clientHeight - list.clientHeight),
    );
  }, [discussedRow]);
  return (
    <div className="server-rows" ref={layer}>
      {world.servers.map((server) => (
        <div key={server.id} className="server-row">
          <ServerButton server={server} />
          <div className="message-track">
            <TrackLine world={world} server={server} owner={records.owner} />
            {!isPartitioning && (
              <TrackMessages
                server={server.id}
                owner={records.owner?.id}
                discussed={discussed?.id}
              />
            )}
          </div>
          <RecordCells server={server} {...records} />
        </div>
      ))}
    </div>
  );
}

function ServerButton({ server }: { readonly server: RaftServer }): Markup {
  const { raftarium } = useApp();
  const words = useWords();
  const { id } = server;
  const isSelected = useAppState(
    ({ selection }) => selection?.kind === 'node' && selection.id === id,
  );
  function press(): void {
    if (!raftarium.store.getState().tool?.onNodePress?.(id)) raftarium.select({ kind: 'node', id });
  }
  return (
    <button
      type="button"
      className="server-button"
      data-node={id}
      aria-label={nodeAriaLabel(server, words)}
      aria-pressed={isSelected}
      onClick={press}
    />
  );
}

interface TrackProps {
  readonly world: World;
  readonly server: RaftServer;
  readonly owner: RaftServer | null;
}

/** The link between a server and the owner of the records, with a word for anything unusual. */
function TrackLine({ world, server, owner }: TrackProps): Markup {
  const { raftarium } = useApp();
  const words = useReplicationWords();
  const pageWords = useWords();
  const { id } = server;
  const group = useAppState(({ tool }) =>
    plannedPartitionGroupsOf(tool)?.findIndex((one) => one.includes(id)),
  );
  const ignoresLinks = useAppState(({ tool }) => tool?.ignoresLinks === true);
  const isSelected = useAppState(
    ({ selection }) =>
      selection?.kind === 'link' && id !== owner?.id && [selection.from, selection.to].includes(id),
  );
  const cut = describeCut({ world, server, owner }, words, pageWords);
  const note =
    group === undefined
      ? (cut ?? describeStatus(world, server, pageWords))
      : words.group(group + 1);
  const [from, to] = world.servers
    .map((one) => one.id)
    .filter((one) => one === id || one === owner?.id);
  const content = note && <small>{note}</small>;
  const shared = {
    className: 'track-line',
    'data-linked': to && '',
    'data-cut': cut ?? undefined,
    'data-menu-anchor': isSelected || undefined,
  };
  if (from === undefined || to === undefined || ignoresLinks)
    return <span {...shared}>{content}</span>;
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
  { stage, language }: Words,
): string | null {
  if (status === 'paused') return stage.events.frozen;
  if (world.servers.every(({ node }) => hasFixedMembers(node))) return null;
  const role = membershipRoleOf(displayedConfiguration(world), id);
  return role === 'voter' ? null : votesAndLogAnnotationsWords[language].parts[role];
}
