import { shortCommand } from '../../../i18n/short-command-formats.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { describeClientStatus } from '../stage/clients/client-labels.js';
import { useDrawnClients } from '../stage/clients/use-visible-clients.js';
import { useSubject } from '../subject/use-subject.js';
import { useReplicationWords } from './words.js';

/** The newest client of the selected or highlighted server, or else of any server. Its menu can retry the request. */
export function LatestClient(): Markup {
  const { raftarium } = useApp();
  const words = useReplicationWords();
  const statusWords = useWords().clientStatus;
  const clients = useDrawnClients(useSubject());
  const ofMenu = useAppState(({ selection }) =>
    selection?.kind === 'clients' ? selection.node : null,
  );
  const preferred = useAppState(({ selection, highlight }) =>
    selection?.kind === 'node' ? selection.id : highlight?.highlightedServers[0],
  );
  const client = clients.findLast(({ node }) => node === (ofMenu ?? preferred)) ?? clients.at(-1);
  if (client === undefined) return null;
  return (
    <button
      type="button"
      className="latest-client plain"
      data-menu-anchor={ofMenu !== null || undefined}
      onClick={() => raftarium.select({ kind: 'clients', node: client.node })}
    >
      <span className="truncated">
        {words.client(client.node)} <code>{shortCommand(client.command)}</code>{' '}
        {describeClientStatus(client, statusWords)}
      </span>
    </button>
  );
}
